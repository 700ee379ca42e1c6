package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.Assignments;
import io.faultline.course.Gradebook;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.incident.RootCause;
import io.faultline.lab.reader.IncidentLabs;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Plays incidents from the ticket to the debrief.
class IncidentPageFlowTest extends AbstractBrowserlessFlow {
    private static final Map<String, Object> FASTEST = Map.of("pace", 60);
    private static final Map<String, Object> PAUSE = Map.of("playing", false);
    private static final String SERIES = "incidents-all-standard";
    private final ApplicationContext beans;
    private final long seed;
    private final Incident incident;

    IncidentPageFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
        Lab series = beans.getBean(Labs.class).lab(SERIES);
        seed = LongStream.range(1, 10_000)
                .filter(candidate ->
                        series.incident().orElseThrow().causeIds(candidate).contains("local-iso"))
                .findFirst()
                .orElseThrow();
        incident = IncidentLabs.forSeed(series, seed).incident().orElseThrow();
    }

    @Test
    void aFailedCheckKeepsTheCauseHiddenAndAPassedOneOpensTheDebrief() {
        SimulatedBrowser learner = practice("Sol Solver");
        RootCause cause = incident.rootCauses().getFirst();
        String page = learner.path();
        assertThat(learner.open(page.replace("bench", "result")).path()).isEqualTo(page);
        awaitText(learner.open(page + "?at=1"), "Drain failed");

        awaitText(learner.press("Menu").press("Check my fix"), "acceptance tests passed");
        assertThat(learner.text())
                .contains("Unaided", "Resolved when", "Select an event")
                .doesNotContain(".iso", "DVD", "points", cause.title());
        learner.press("Keep working")
                .send("time-controls", "fl-pace", FASTEST)
                .enterCommand(cause.evidence().getFirst().query().command());
        run(learner, incident.solution());
        awaitText(learner.press("Check my fix"), "Solved unaided.");

        assertThat(learner.text())
                .contains(
                        cause.title(),
                        cause.prevention(),
                        cause.evidence().getFirst().text(),
                        "Start next incident");
        assertThat(learner.texts(".incident-meter").getFirst()).startsWith("1 of");
        String replay = learner.attributes(".debrief .links a", "href").get(1);
        awaitText(learner.open(replay), "in the history");
        assertThat(learner.attributes(".past-text a", "aria-current").getFirst())
                .isEqualTo("true");
        assertThat(learner.text()).contains("with the fault in place", "Paused, drain failed");
        awaitText(learner.open(page), "View debrief");
        assertThat(learner.texts("button")).doesNotContain("Check my fix", "Show solution");
    }

    @Test
    void hintsAppearOneByOneAndEndUnaided() {
        SimulatedBrowser learner = practice("Hal Helped").send("time-controls", "fl-pace", FASTEST);
        var evidence = incident.rootCauses().getFirst().evidence().getFirst();
        assertThat(learner.texts(".hint-note")).containsExactly("With a hint, the solution is no longer unaided.");
        assertThat(learner.press("Hint").press("Cancel").texts(".hint-read")).isEmpty();

        awaitText(learner.press("Hint").press("Show hint"), evidence.look().orElseThrow());
        assertThat(learner.text()).doesNotContain("Get-VMDvdDrive", "points");
        awaitText(learner.press("Hint"), "Hint: which command");
        assertThat(learner.text()).contains("Get-VMDvdDrive").doesNotContain(evidence.text());
        awaitText(learner.press("Hint"), "Hint: what to notice");
        awaitText(learner.press("Hint"), "No more hints.");
        assertThat(learner.text()).contains("Hint: how to repair it");
        awaitText(learner.open(learner.path()), evidence.text());

        run(learner, incident.solution());
        awaitText(learner.press("Check my fix"), "Solved with help.");
        assertThat(learner.text()).contains("4 hints were used.");
        assertThat(learner.texts(".evidence mark")).containsExactly(evidence.marker());
        assertThat(learner.texts(".incident-meter").getFirst()).startsWith("0 of");
        assertThat(learner.open("/incidents").texts(".incident-history .st")).containsExactly("Solved with help");
    }

    @Test
    void undoTakesBackDamageAndEndsUnaided() {
        SimulatedBrowser learner = practice("Udo Undone");
        String first = learner.path();
        learner.enterCommand("Get-VM -ComputerName (Get-ClusterNode).Name | Stop-VM -TurnOff -Force");
        learner.await(
                () -> assertThat(learner.attributes(".undo", "aria-disabled")).containsExactly("false"));

        learner.press("Undo")
                .await(() ->
                        assertThat(learner.attributes(".undo", "aria-disabled")).containsExactly("true"));
        assertThat(learner.open(first).path()).as("the hidden try forwards").isNotEqualTo(first);
        run(learner.send("time-controls", "fl-pace", FASTEST), incident.solution());

        awaitText(learner.press("Check my fix"), "Solved with help.");
        assertThat(learner.text()).contains("Undo was used.").doesNotContain("hint was used");
        assertThat(learner.open("/incidents").texts(".incident-history .st")).containsExactly("Solved with help");
    }

    @Test
    void untidyWorkSolvesTheIncidentButIsNotSubmittedByItself() {
        SimulatedBrowser learner = practice("Una Untidy").send("time-controls", "fl-pace", FASTEST);
        learner.enterCommand("Get-VM *DC* -ComputerName (Get-ClusterNode).Name | Checkpoint-VM");
        run(learner, incident.solution());

        awaitText(learner.press("Check my fix"), "Remove what you left behind");
        awaitText(learner.press("Submit as is"), "Solved unaided.");

        assertThat(learner.text()).contains("Points were deducted for what was left behind.");
        assertThat(learner.texts(".incident-meter").getFirst()).startsWith("1 of");
    }

    @Test
    void enablingEveryFirewallRuleIsNoSolution() {
        SimulatedBrowser learner = practice("Opal Open").send("time-controls", "fl-pace", FASTEST);
        learner.enterCommand("Get-NetFirewallRule -CimSession (Get-ClusterNode).Name | Enable-NetFirewallRule");
        run(learner, incident.solution());

        awaitText(learner.press("Check my fix"), "firewall rules enabled that Hyper-V does not need");
        awaitText(learner.press("Submit as is"), "Not solved: the fix works, but it caused damage.");
    }

    @Test
    void aPassedCheckAsksBeforeItDiscardsARunningCommand() {
        SimulatedBrowser learner = practice("Bo Busy").send("time-controls", "fl-pace", FASTEST);
        run(learner, incident.solution());
        learner.send("time-controls", "fl-play", PAUSE)
                .enterCommand("'now' + 'waiting'; Move-ClusterVirtualMachineRole (Get-ClusterGroup *DC*).Name");
        awaitText(learner, "nowwaiting");

        awaitText(learner.press("Check my fix"), "Submitting discards them");
        assertThat(learner.text()).contains("3 of 3 acceptance tests passed", "look ahead", "still shows the present");
        assertThat(learner.press("Keep working").path()).startsWith("/bench/");
        awaitText(learner.press("Check my fix"), "Submitting discards them");
        awaitText(learner.press("Submit as is"), "Solved unaided.");
    }

    @Test
    void aFailedCheckNamesARunningCommandFirst() {
        SimulatedBrowser learner = practice("Early Bird")
                .send("time-controls", "fl-pace", FASTEST)
                .send("time-controls", "fl-play", PAUSE);
        learner.enterCommand("'now' + 'waiting'; Move-ClusterVirtualMachineRole (Get-ClusterGroup *DC*).Name");
        awaitText(awaitText(learner, "nowwaiting").press("Check my fix"), "Let it finish");

        assertThat(learner.text()).containsSubsequence("Let it finish", "Results if you submit now");
    }

    @Test
    void aViolationInPracticePointsToUndoAndTheIncidentCanBeSubmittedAsIs() {
        SimulatedBrowser learner = practice("Vic Violator").send("time-controls", "fl-pace", FASTEST);
        run(
                learner,
                List.of(
                        "Repair-Fault -PowerLoss "
                                + learner.texts(".incident-status td").getFirst(),
                        "Get-VM -ComputerName (Get-ClusterNode).Name | Stop-VM -TurnOff -Force"));
        assertThat(learner.press("Menu").texts(".bar-menu").getFirst()).contains("With help");

        awaitText(learner.press("Check my fix"), "select Undo until you are back before the violation");
        awaitText(learner.press("Submit as is"), "Not solved");

        assertThat(learner.text()).contains("Violated", "nothing to repair on 1 visit", "3 commands in");
    }

    @Test
    void aViolationInAnAssignmentCannotBeUndone() {
        // Every cause of this series leaves the cluster and its VMs running.
        assign("incidents-unit-live-migration", Mode.CHALLENGE);
        SimulatedBrowser learner = startAssignment("Val Violator").send("time-controls", "fl-pace", FASTEST);
        run(learner, List.of("Get-VM -ComputerName (Get-ClusterNode).Name | Stop-VM -TurnOff -Force"));

        awaitText(learner.press("Check my fix"), "A violation cannot be undone");

        assertThat(learner.text()).doesNotContain("select Undo");
        assertThat(learner.texts("button")).doesNotContain("Undo");
    }

    @Test
    void givingUpAnAssignmentNamesItsCostAndLinksToTheGrade() {
        // Every cause of this series has a related lab.
        assign("incidents-storage-spaces-direct-standard", Mode.CHALLENGE);
        SimulatedBrowser learner = startAssignment("Gil Graded");
        assertThat(learner.texts(".hint-note").getFirst()).startsWith("Costs 10% of the points");
        awaitText(learner.press("Hint").press("Show hint for 10%"), "Hint: where to look");

        assertThat(learner.press("Show solution").text()).contains("earns 0 points", "20% of the points");
        awaitText(learner.press("Give up and show solution"), "Root cause");
        assertThat(learner.text()).contains("Related lab:");

        String grade = learner.path() + "/grade";
        assertThat(learner.attributes(".debrief a", "href")).contains(grade);
        awaitText(learner.open(grade), "0 of 100 points");
        assertThat(learner.text()).doesNotContain("Variant", "same for every attempt", "undone tasks");
    }

    @Test
    void anExamGivesOnlyAReceiptUntilItIsReleased() {
        AssignmentId exam = assign(Mode.EXAM);
        SimulatedBrowser learner = startAssignment("Eva Exam");
        assertThat(learner.texts(".incident-actions button")).containsExactly("Submit");
        assertThat(learner.texts("button")).doesNotContain("Hint");

        awaitText(learner.press("Submit").press("Submit incident"), "Your incident is submitted.");
        String result = learner.path();
        awaitText(learner.open(result + "/grade"), "Receipt");
        assertThat(learner.text()).doesNotContain("Root cause", "Acceptance tests");
        awaitText(learner.open(result.replace("result", "bench") + "?at=1"), "View receipt");

        // This thread has the learner's session.
        CompletableFuture.supplyAsync(() ->
                        asInstructor(beans, () -> beans.getBean(Gradebook.class).release(exam)))
                .join();
        awaitText(learner.open(result), "Root cause");
    }

    private SimulatedBrowser practice(String name) {
        SimulatedBrowser learner = newLearner(name);
        AttemptId id = learner.onView(
                Object.class,
                _ -> beans.getBean(Workbench.class).open(new Task.OfLab(SERIES), Terms.of(Mode.CHALLENGE, seed)));
        return awaitText(learner.open("/bench/" + id), "Drain failed");
    }

    private AssignmentId assign(Mode mode) {
        return assign(SERIES, mode);
    }

    private AssignmentId assign(String series, Mode mode) {
        var plan = new AssignmentPlan(
                series,
                "Week 1",
                mode,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE);
        var result = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan));
        return ((AssignmentResult.Done) result).assignment().id();
    }

    private SimulatedBrowser startAssignment(String name) {
        SimulatedBrowser learner = newLearner(name);
        learner.press(
                learner.attributes(".your-assignments button", "aria-label").getFirst());
        if (!learner.path().startsWith("/bench/")) {
            learner.press("Start exam");
        }
        return learner.await(
                () -> assertThat(learner.texts(".incident-status td")).isNotEmpty());
    }

    private static void run(SimulatedBrowser learner, List<String> commands) {
        commands.forEach(learner::enterCommand);
        awaitText(learner.enterCommand("'all' + 'done'"), "alldone");
    }

    private static SimulatedBrowser awaitText(SimulatedBrowser browser, String text) {
        return browser.await(() -> assertThat(browser.text()).contains(text));
    }
}
