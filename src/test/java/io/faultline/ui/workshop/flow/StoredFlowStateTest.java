package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.flows.SimulatedBrowser;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class StoredFlowStateTest extends FlowFixture {

    StoredFlowStateTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void participantsFollowTheFacilitatorButNotTheReverse() {
        SimulatedBrowser facilitator = workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines = participant(facilitator, "Ines", FlowStep.OPTIONS);
        act(facilitator, state -> state.select(1));
        ines.await(() -> assertThat(state(ines).selectedIndex()).isEqualTo(1));

        act(ines, state -> state.select(0));
        assertThat(state(ines).selectedIndex()).isZero();
        awaitDesigns(facilitator.open(facilitator.path()));
        assertThat(state(facilitator).selectedIndex()).isEqualTo(1);

        act(facilitator, state -> state.selectFailure("site"));
        ines.await(() -> assertThat(state(ines).failure()).isEqualTo("site"));
        assertThat(state(ines).selectedIndex()).isEqualTo(1);
    }

    @Test
    void theTabsOfEarlierLinksOpenTheMatchingStep() {
        SimulatedBrowser browser = workshop(Founding.HOST_FAILURE.scenario(), FlowStep.TODAY);
        String base = browser.path().replace("today", "");
        Map.of(
                        "inventory",
                        "Today",
                        "scope",
                        "Today",
                        "requirements",
                        "Requirements",
                        "target",
                        "Requirements",
                        "designs",
                        "Options",
                        "decision",
                        "Decision",
                        "runbook",
                        "Decision",
                        "people",
                        "Decision")
                .forEach((tab, step) -> {
                    int current = browser.open(base + tab)
                            .attributes(".flow-header a", "aria-current")
                            .indexOf("step");
                    assertThat(browser.texts(".flow-header a").get(current))
                            .as(tab)
                            .endsWith(step);
                });
    }

    @Test
    void anEditKeepsWhatAnotherWindowHasJustSaved() {
        Scenario initial = Founding.HOST_FAILURE.scenario();
        act(workshop(initial, FlowStep.REQUIREMENTS), state -> {
            state.context().orElseThrow().editScenario(scenario -> scenario.with("hosts", "7"));
            assertThat(state.inputs().given()).as("not yet notified").isEqualTo(initial);

            state.edit(scenario -> scenario.with("vmCount", "33"));
            assertThat(state.inputs().given())
                    .isEqualTo(initial.with("hosts", "7").with("vmCount", "33"));
        });
    }

    @Test
    void aSelectionSurvivesResizingAndIsReportedWhenItsDesignIsGone() {
        SimulatedBrowser browser =
                act(workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS), state -> state.select(1));
        DesignKey before = DesignKey.of(state(browser).selectedDesign().orElseThrow());

        awaitDesigns(act(browser, state -> state.edit(scenario -> scenario.with("hosts", "6"))));
        assertThat(DesignKey.of(state(browser).selectedDesign().orElseThrow()))
                .isNotEqualTo(before)
                .returns(before.technologies(), DesignKey::technologies);

        awaitDesigns(act(browser, state -> state.edit(_ -> Founding.STORAGE_MOVE.scenario())));
        assertThat(browser.text()).contains("no longer proposed");
        assertThat(browser.press("Use the recommended design").text()).doesNotContain("no longer proposed");
    }

    @Test
    void aParticipantCannotEditAndSeesNothingOnceRevoked() {
        SimulatedBrowser facilitator = workshop(Founding.HOST_FAILURE.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines =
                participant(facilitator, "Ines", FlowStep.OPTIONS).press("People");
        act(
                ines,
                state -> assertThat(state.edit(scenario -> scenario.withName("Mine")))
                        .isPresent());
        assertThat(ines.text()).contains("Joined").doesNotContain("Invitation", "Workshop settings");
        assertThat(newBrowser().open(facilitator.path()).text()).contains("You do not have access");

        act(facilitator, state -> state.change(context -> context.facilitation().revokeAccess(context.id())));
        ines.await(() ->
                assertThat(ines.text()).contains("You do not have access").doesNotContain("Alder Foods", "Joined"));
    }

    @Test
    void theNameIsSavedOnChangeUnlessItIsEmpty() {
        SimulatedBrowser browser = workshop(Founding.HOST_FAILURE.scenario(), FlowStep.TODAY)
                .press("Workshop settings")
                .fill("Workshop name", "Birch")
                .fill("Workshop name", "");

        assertThat(browser.open(browser.path()).texts(".flow-name")).containsExactly("Birch");
    }

    @Test
    void aWorkshopWithoutASelectionOpensOnItsDecidedDesign() {
        act(workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS), state -> {
            String label = state.designs().orElseThrow().labels().get(1);
            state.change(context -> context.facilitation()
                    .decide(
                            context.id(),
                            state.inputs().revision(),
                            label,
                            DecisionNotes.NONE,
                            _ -> state.selection().orElseThrow().select(1).report(DecisionNotes.NONE)));
            assertThat(state.selectedIndex()).isEqualTo(1);

            state.select(0);
            assertThat(state.selectedIndex()).isZero();
        });
    }
}
