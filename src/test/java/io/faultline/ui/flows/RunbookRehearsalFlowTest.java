package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.workbench.AttemptEviction;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.support.TransactionTemplate;

/// Rehearses the patching of a cluster that exists only after the setup procedure.
@NullMarked
class RunbookRehearsalFlowTest extends AbstractBrowserlessFlow {

    private static final String SCENARIO = """
            format: faultline/scenario/1
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes}
            have: {windows: 2025, hostMemory: 256GB, vmCount: 2, vmMemory: 16GB, vmStorage: 40GB, hosts: 2,
              sharedStorage: yes, oneCluster: no, witness: no, azure: no}
            """;

    private static final String FIGURES = "2 of 2 running; no VM was interrupted.";

    private final ApplicationContext beans;
    private long owner;
    private WorkshopId workshop = new WorkshopId(0);

    RunbookRehearsalFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void aRehearsalSurvivesAReplayAndStartsOverAtItsProcedure() {
        SimulatedBrowser page = rehearsePatching();
        String path = page.path();
        awaitStatus(page.press("Finish"), "Rehearsal: Failed", "Not drained: HV01.");
        List<String> checks = skippedChecks(page);
        runChecks(page.press("Previous"), checks, "Suspend-ClusterNode");

        page.enterCommand("Suspend-ClusterNode HV01 -Drain -Wait; Restart-Computer HV01 -Force -Wait; Start-Sleep 300");
        awaitStatus(page, "Running");
        awaitStatus(page.press("Skip wait"), "Its changes have been made.");
        runChecks(page, checks, "Resume-ClusterNode");
        awaitStatus(page.press("Finish"), "Rehearsal: Failed", "HV01 is paused.");

        assertThat(runbookCard(page)).containsOnlyOnce("Rehearsal failed");
        page.follow("/workshops");
        removeFromMemory(new AttemptId(id(path)));
        awaitStatus(page.open(path), "Rehearsal: Failed", "HV01 is paused.");
        goToStep(page.press("Previous"), "Resume-ClusterNode");
        awaitStatus(page.enterCommand("Resume-ClusterNode HV01"), "Its changes have been made.");
        awaitStatus(page.press("Finish"), "Rehearsal: Failed", "Checks that were skipped");
        runChecks(page.press("Previous"), checks, "no such cmdlet");
        awaitStatus(page.press("Finish"), "Rehearsal: Passed", FIGURES);

        assertThat(runbookCard(page)).containsOnlyOnce("Rehearsal passed").contains(FIGURES);
        page.follow("/workshops");
        removeFromMemory(new AttemptId(id(path)));
        awaitStatus(page.open(path), "Rehearsal: Passed", FIGURES);
        assertThat(page.texts(".runbook-results").getFirst()).doesNotContain("No result");
        awaitStatus(page.press("Finish"), "Rehearsal: Passed", FIGURES);
        page.press("Start over")
                .press("Reset")
                .await(() -> assertThat(page.path()).isNotEqualTo(path));
        awaitStatus(page, "No result yet");
        awaitStatus(page.press("Finish"), "Rehearsal: Failed", "Not drained: HV01.");
        assertThat(runbookCard(page)).containsOnlyOnce("Rehearsal failed");

        page.follow("/workshops");
        asOwner(() -> beans.getBean(Facilitation.class)
                .editScenario(workshop, _ -> Scenario.of("office.yaml", SCENARIO.replace("hosts: 2", "hosts: 3"))));
        assertThat(runbookCard(page)).contains("Rehearsal failed", "The inputs have changed since.");

        page.follow("/workshops");
        asOwner(() -> beans.getBean(Facilitation.class)
                .editScenario(
                        workshop,
                        _ -> Scenario.of("office.yaml", SCENARIO.replace("needs: {", "needs: {noExternalSan: yes, "))));
        assertThat(runbookCard(page)).doesNotContain("Rehearsal");
    }

    @Test
    void theNextRecordCitesARehearsalAndEarlierRecordsStay() {
        SimulatedBrowser page = rehearsePatching();
        String sandbox = page.path();
        assertThat(record(page, 1)).doesNotContain("Rehearsals");
        awaitStatus(page.open(sandbox), "No result yet");
        awaitStatus(page.press("Finish"), "Rehearsal: Failed");

        assertThat(record(page, 2)).contains("Rehearsals", ": failed in the simulator on ", FIGURES);
        assertThat(page.follow("/workshops/" + workshop.value() + "/record/1").text())
                .doesNotContain("Rehearsals");
    }

    private String record(SimulatedBrowser page, int version) {
        runbookCard(page);
        page.press("Record the decision")
                .fill("Rationale", "It fits.")
                .press("Record")
                .await(() -> assertThat(page.path()).endsWith("/record/" + version));
        return page.text();
    }

    @Test
    void aResultOutlivesItsProcedureAndNamesChangedInputs() {
        SimulatedBrowser page = rehearsePatching();
        long sandbox = id(page.path());
        awaitStatus(page.press("Finish"), "Rehearsal: Failed");
        beans.getBean(JdbcClient.class)
                .sql("update workshop_sandbox set rehearsal = replace(rehearsal, 'Patch a host', 'Patch HV01')"
                        + " where attempt_id = ?")
                .param(sandbox)
                .update();

        assertThat(runbookCard(page))
                .contains("Patch HV01", "Rehearsal failed", FIGURES)
                .doesNotContain("have changed");
        page.follow("/workshops");
        asOwner(() -> beans.getBean(Facilitation.class)
                .editScenario(
                        workshop,
                        _ -> Scenario.of("office.yaml", SCENARIO.replace("Failure: yes", "Failure: {rto: 1h}"))));
        assertThat(runbookCard(page)).contains("Rehearsal failed", "The inputs have changed since.");
    }

    @Test
    void aResultOfAnEarlierReleaseStaysAlsoIfItCannotBeCheckedAgain() {
        SimulatedBrowser page = rehearsePatching();
        String path = page.path();
        beans.getBean(JdbcClient.class).sql("""
                        update workshop_sandbox set rehearsal = null, rehearsal_passed = true,
                        runbook = regexp_replace(runbook, '"fingerprint":-?[0-9]+', '"fingerprint":1')
                        where attempt_id = ?""").param(id(path)).update();

        awaitStatus(page.open(path), "Rehearsal: Passed", "earlier version");
        awaitStatus(page.press("Finish"), "Rehearsal: Passed", "The simulator has changed");
        assertThat(runbookCard(page)).containsOnlyOnce("Rehearsal passed").contains("earlier version");
    }

    @Test
    void aRehearsalHasNoSandboxToolsAndClaimsOnlyTheCommandsOfItsUser() {
        SimulatedBrowser page = rehearsePatching();

        assertThat(page.text()).doesNotContain("Repair all", "Open blueprint file");
        page.press("Why")
                .await(() -> assertThat(page.texts(".why-tab").toString())
                        .contains("because the rehearsal was prepared with")
                        .doesNotContain("you ran"));
        page.enterCommand("Suspend-ClusterNode HV01")
                .await(() -> assertThat(page.texts(".why-tab").toString()).containsOnlyOnce("because you ran"));
    }

    /// Returns the numbers of the checks that the result names.
    private static List<String> skippedChecks(SimulatedBrowser page) {
        return Pattern.compile("Step (\\d+\\.\\d+)")
                .matcher(status(page).substring(status(page).indexOf("Checks that were skipped")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /// Runs the checks from the step on screen up to the step with a cmdlet, or else to the end.
    private static void runChecks(SimulatedBrowser page, List<String> checks, String cmdlet) {
        for (int step = 0;
                step < 30 && !page.texts(".runbook-step pre").toString().contains(cmdlet);
                step++) {
            if (checks.contains(stepNumber(page))) {
                runStep(page);
            }
            if (stepNumber(page).equals(checks.getLast())) {
                return;
            }
            page.press("Next");
        }
    }

    private static void runStep(SimulatedBrowser page) {
        page.press("Run step").await(() -> assertThat(status(page)).containsAnyOf("Running", ": Passed"));
        if (status(page).contains("Running")) {
            page.press("Skip wait");
        }
        awaitStatus(page, "Step " + stepNumber(page) + ": Passed");
    }

    private static String stepNumber(SimulatedBrowser page) {
        return String.join("", page.texts(".runbook-step h3")).split(" ", 2)[0];
    }

    private static String status(SimulatedBrowser page) {
        return String.join("", page.texts(".runbook-status"));
    }

    private String runbookCard(SimulatedBrowser page) {
        page.follow("/workshops/" + workshop.value() + "/decision")
                .await(() -> assertThat(page.text()).contains("Passed in simulation"));
        return page.texts(".runbook-card").getFirst();
    }

    @Test
    void aStepShowsWhyItFailedAlsoAfterAReload() {
        SimulatedBrowser page = rehearsePatching();
        awaitStatus(page.press("Run step"), "Passed");
        awaitStatus(page.press("Next").press("Run step"), ".2: Passed");
        goToStep(page, "Suspend-ClusterNode");
        awaitStatus(page.press("Run step"), "Answer the question", "Type YES");
        awaitStatus(page.enterCommand("no"), "Failed", "not confirmed");

        goToStep(page, "Restart-Computer");
        awaitStatus(page.press("Run step"), "Failed", "still running");
        awaitStatus(page.open(page.path()), "Failed", "still running");
    }

    @Test
    void aRehearsalOfAnEarlierReleaseKeepsAllItsSteps() {
        SimulatedBrowser page = rehearsePatching();
        String procedure = """
                {"title":"Old","purpose":"","targets":[],"steps":[{"number":"#.1","title":"List","location":"HV01",
                "instruction":"","script":"Get-VM -ComputerName HV0#","disruptive":false,"event":null,"expected":"",
                "status":"PASSED","observed":"","time":"PT1S"}]}""";
        beans.getBean(JdbcClient.class)
                .sql("update workshop_sandbox set runbook = ? where attempt_id = ?")
                .params(
                        "{\"title\":\"Runbook\",\"notes\":[],\"blueprint\":\"\",\"procedures\":["
                                + procedure.replace('#', '1') + "," + procedure.replace('#', '9') + "]}",
                        id(page.path()))
                .update();

        awaitStatus(page.open(page.path()), "No result yet");
        awaitStatus(page.press("Run step"), "Step 1.1: Passed");
        awaitStatus(page.press("Next").press("Run step"), "Step 9.1: Failed", "HV09");
        awaitStatus(page.press("Finish"), "Not checked", "earlier version");
    }

    private SimulatedBrowser rehearsePatching() {
        SimulatedBrowser page = newLearner("Ada")
                .open("/workshops")
                .fill("Workshop name", "Office")
                .press("Create workshop");
        workshop = new WorkshopId(id(page.path()));
        page.open("/workshops");
        owner = beans.getBean(JdbcClient.class)
                .sql("select owner_id from workshop where id = ?")
                .param(workshop.value())
                .query(Long.class)
                .single();
        asOwner(() ->
                beans.getBean(Facilitation.class).editScenario(workshop, _ -> Scenario.of("office.yaml", SCENARIO)));
        page.open("/workshops/" + workshop.value() + "/runbook")
                .await(() -> assertThat(page.text()).contains("Patch a host"))
                .press("Rehearse: Patch a host");
        awaitStatus(page, "No result yet");
        return page;
    }

    private void removeFromMemory(AttemptId sandbox) {
        // This is answered after the page that was left has unsubscribed.
        asOwner(() -> beans.getBean(Workbench.class).enter(sandbox).look().join());
        beans.getBean(TransactionTemplate.class)
                .executeWithoutResult(_ -> beans.getBean(AttemptEviction.class).evict(Set.of(sandbox)));
    }

    private void asOwner(Runnable call) {
        var contexts = beans.getBean(SecurityContextHolderStrategy.class);
        contexts.setContext(new SecurityContextImpl(new TestingAuthenticationToken(
                new Person(new PersonId(owner), "Ada", Role.LEARNER), "", "ROLE_LEARNER")));
        try {
            call.run();
        } finally {
            contexts.clearContext();
        }
    }

    private static long id(String path) {
        return Long.parseLong(path.replaceAll("\\D", ""));
    }

    private static void goToStep(SimulatedBrowser page, String cmdlet) {
        for (int step = 0;
                step < 30 && !page.texts(".runbook-step pre").toString().contains(cmdlet);
                step++) {
            page.press("Next");
        }
    }

    private static void awaitStatus(SimulatedBrowser page, String... texts) {
        page.await(() -> assertThat(status(page)).contains(texts));
    }
}
