package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// The top bar of a lab has its position, progress and Submit, and a menu with what the mode allows.
class LabHeaderFlowTest extends BrowserlessFlow {
    private static final String LAB = "/?lab=patch-a-host-without-downtime";

    LabHeaderFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aGuidedLabCountsItsTasksAndKeepsTheRestInTheMenu() {
        SimulatedBrowser learner = open("Hedda Header", LAB);

        assertThat(learner.texts(".bar").getFirst())
                .matches("Faultline Course Unit 2 of 9 Patch .* 0 of \\d+ tasks Help Present Undo Submit Menu");
        assertThat(menu(learner))
                .contains("Guided · Practice attempt · Saved", "0 of 100 points", "What would it survive?", "Glossary")
                .contains("Manual", "Keyboard shortcuts", "dark theme", "Hedda Header", "Sign out")
                .doesNotContain("Compare tries", "Teach");
        assertThat(learner.press("Simulation notes").texts(".ledger-list li")).isNotEmpty();
    }

    @Test
    void theNavigationReturnsAfterALab() {
        SimulatedBrowser learner = open("Nina Navigator", LAB).follow("/");

        assertThat(learner.texts(".bar").getFirst())
                .contains("Course Incidents Advisor Help Manual", "Nina Navigator")
                .doesNotContain("Submit");
    }

    @Test
    void anExamCountsStepsAndOffersNoAids() {
        SimulatedBrowser learner =
                newLearner("Edda Exam").open(LAB + "&mode=exam").press("Start exam");
        learner.await(
                () -> assertThat(learner.texts(".lab-progress").getFirst()).matches("0 of \\d steps"));

        assertThat(menu(learner))
                .contains("Exam · Practice attempt", "Manual")
                .doesNotContain("points", "What would it survive?", "Simulation notes", "Glossary");
    }

    @Test
    void anIncidentHasNoNotesThatWouldNameItsCause() {
        SimulatedBrowser learner = open("Ines Incident", "/?lab=incidents-live-migration-standard");

        assertThat(learner.texts(".bar").getFirst()).contains("Incidents", "Check my fix");
        assertThat(menu(learner)).contains("Unaided").doesNotContain("What would it survive?", "Simulation notes");
    }

    @Test
    void onlyTheSandboxHasItsButtons() {
        SimulatedBrowser learner = newLearner("Sid Sandbox");

        assertThat(learner.open("/?free").text()).contains("Repair all", "Reset", "Open blueprint file…");
        assertThat(learner.open("/?intro").texts(".sandbox-tools")).isEmpty();
    }

    private SimulatedBrowser open(String name, String path) {
        SimulatedBrowser learner = newLearner(name).open(path);
        return learner.await(
                () -> assertThat(learner.texts(".lab-progress").getFirst()).isNotEmpty());
    }

    private static String menu(SimulatedBrowser learner) {
        return learner.press("Menu").texts(".bar-menu").getFirst();
    }
}
