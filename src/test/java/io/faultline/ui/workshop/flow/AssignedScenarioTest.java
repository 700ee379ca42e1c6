package io.faultline.ui.workshop.flow;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkLimits;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AdvisorView;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.BusyRetry;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.RestrictedException;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A scenario goes from the Advisor to a class, and comes back as a learner's record.
class AssignedScenarioTest extends FlowFixture {

    private static final Scenario SCENARIO = scenario("""
            needs: { unplannedHostFailure: { rto: 10m } }
            have: { windows: 2025, datacenterEdition: yes, hosts: 3, hostMemory: 256GB, vmCount: 2, vmMemory: 16GB,
              vmStorage: 40GB, sharedStorage: yes, oneCluster: yes, witness: yes }""");
    private static final String HAND_IN = "Use this record as the answer to “Night shift”";

    private final ApplicationContext beans;

    AssignedScenarioTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void anInstructorAssignsTheEditedScenario() {
        SimulatedBrowser browser = advisor("edit", FlowStep.REQUIREMENTS);
        assertThat(browser.text()).doesNotContain("Assign to a class");
        browser.onView(
                FlowFrame.class,
                _ -> asInstructor(
                        beans,
                        () -> UI.getCurrent()
                                .navigate(
                                        AdvisorView.class,
                                        QueryParameters.fromString("edit&s=" + ScenarioLink.of(SCENARIO)))));

        assertThat(enterHardware(browser).fill("Number of VMs", "7").texts("a")).contains("Assign to a class");
        assertThat(browser.attributes("a", "href"))
                .contains("/give?s=" + ScenarioLink.of(SCENARIO.with("vmCount", "7")));
    }

    @Test
    void theExamIsShownOnEveryStepAndARecordWithOwnWordsIsHandedIn() {
        SimulatedBrowser learner = startExam(false);
        for (FlowStep step : FlowStep.values()) {
            assertThat(goTo(learner, step).text())
                    .as(step.title())
                    .containsOnlyOnce("Back to “Night shift”")
                    .doesNotContain("Assign to a class");
        }

        awaitText(learner.press("Record the decision"), HAND_IN, "Back to “Night shift”");
        assertThat(learner.press(HAND_IN).text()).contains("0 of the 200 required");
        learner.fill("Rationale", "Nobody is there at night. ".repeat(10)).press(HAND_IN);
        awaitText(learner, "The record is saved as your answer.");
    }

    @Test
    void aWorkshopShowsTheExam() {
        SimulatedBrowser learner = startExam(true)
                .open("/workshops")
                .fill("Workshop name", "Notes")
                .press("Create workshop");
        assertThat(learner.text()).containsOnlyOnce("Back to “Night shift”");
        assertThat(goTo(learner, FlowStep.REQUIREMENTS).text()).containsOnlyOnce("Back to “Night shift”");
    }

    @Test
    void aClosedBookExamRefusesReplaysAndRehearsals() {
        SimulatedBrowser learner = awaitSimulation(startExam(false)).press("Failure details");
        assertThatThrownBy(() -> learner.press("Replay run 1 in the sandbox")).isInstanceOf(RestrictedException.class);

        openRunbook(learner);
        assertThatThrownBy(() -> learner.press("Rehearse: Failover after a host failure"))
                .isInstanceOf(RestrictedException.class);
    }

    @Test
    void anOpenBookExamAllowsARehearsal() {
        SimulatedBrowser learner = openRunbook(startExam(true)).press("Rehearse: Failover after a host failure");

        learner.await(() -> assertThat(learner.path()).startsWith("/bench/"));
    }

    @Test
    void anExamIsAssessedWhileOthersAreToldThatTheServerIsBusy() {
        WorkGate gate = beans.getBean(WorkGate.class).withLimits(WorkKind.CALCULATION, WorkLimits.of(9, 0, 0));
        SimulatedBrowser visitor;
        try {
            visitor = awaitText(
                    newBrowser().open("/advisor?s=" + ScenarioLink.of(SCENARIO)), ServerBusyException.MESSAGE);
            awaitText(goTo(startExam(false), FlowStep.DECISION).press("Record the decision"), HAND_IN);
        } finally {
            gate.withLimits(WorkKind.CALCULATION, WorkKind.CALCULATION.limits());
        }
        awaitText(retry(visitor), "Failure details");
    }

    @Test
    void aRefusedReplayOpensItsSandboxByItself() {
        SimulatedBrowser learner = awaitSimulation(startExam(true)).press("Failure details");
        WorkGate gate = beans.getBean(WorkGate.class).withLimits(WorkKind.SANDBOX, WorkLimits.of(0, 0, 0));
        try {
            awaitText(learner.press("Replay run 1 in the sandbox"), ServerBusyException.MESSAGE);
        } finally {
            gate.withLimits(WorkKind.SANDBOX, WorkKind.SANDBOX.limits());
        }
        retry(learner).await(() -> assertThat(learner.path()).startsWith("/bench/"));
    }

    private static SimulatedBrowser retry(SimulatedBrowser browser) {
        UI ui = browser.onView(FlowFrame.class, _ -> UI.getCurrent());
        Later.show(ui, CompletableFuture.completedFuture(ui), BusyRetry::runPending);
        return browser;
    }

    private SimulatedBrowser openRunbook(SimulatedBrowser learner) {
        return awaitText(
                goTo(learner, FlowStep.DECISION)
                        .press("Invite")
                        .fill("Workshop name", "Mine")
                        .press("Create workshop")
                        .press("Close"),
                "Rehearse");
    }

    /// Returns a learner who has followed the exam's link to the Advisor.
    private SimulatedBrowser startExam(boolean openBook) {
        Lab lab = DecisionLab.of(SCENARIO, "Night shift", "Decide.", DecisionLab.rubric("9 Says why"));
        var plan = new AssignmentPlan(
                lab.id(),
                "",
                Mode.EXAM,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        var settings = new ExamSettings(Optional.of(60), false, false, !openBook, !openBook);
        var refusal = asInstructor(beans, () -> {
            beans.getBean(Labs.class).keep(lab);
            var created =
                    (AssignmentResult.Done) beans.getBean(Assignments.class).create(classId(), plan);
            return beans.getBean(Exams.class).configure(created.assignment().id(), settings);
        });
        assertThat(refusal).isEmpty();

        SimulatedBrowser learner = newLearner("Zoë");
        learner.press(learner.attributes(".your-assignments button", "aria-label")
                        .getFirst())
                .press("Start exam");
        awaitText(learner, "Open in the advisor");
        return awaitDesigns(
                learner.open(learner.attributes(".ask-advisor", "href").getFirst()));
    }
}
