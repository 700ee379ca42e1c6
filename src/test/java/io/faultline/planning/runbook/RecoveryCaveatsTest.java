package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.result.Assessment;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RecoveryCaveatsTest {

    private static Scenario scenario(String link, String workloads) {
        var inventory = TestInventories.of(
                List.of(TestInventories.host("hv1", "Prod", 256), TestInventories.host("hv2", "Prod", 256)),
                Stream.of("EXCH1", "DC1", "DC2", "DC1-WEB", "FS1")
                        .map(name -> TestInventories.vm(name, "hv1", 8))
                        .toList());
        return TestInventories.environment(inventory, """
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 1h, rto: 4h}}
                have: {windows: 2022, sharedStorage: yes, witness: no, azure: no, secondSite: yes, secondSiteHosts: 2,
                  secondSiteHostMemory: 256GB, writes: 0.1MB/s, roundTrip: 30ms, betweenSites: %s}
                workloads: [%s]
                """.formatted(link, workloads))
                .scenario();
    }

    private static Assessment assess(Scenario scenario) {
        return SharedAssessments.of(scenario);
    }

    private static String runbook(Assessment assessment) {
        RunbookPlan plan = RunbookPlan.of(assessment.scenario(), assessment.recommended());
        return plan.notes()
                + plan.procedures().stream()
                        .flatMap(procedure -> procedure.steps().stream())
                        .map(StepPlan::script)
                        .collect(Collectors.joining("\n"));
    }

    private static String signedPart(Assessment assessment) {
        String text = ReportMarkdown.write(TestReports.write(
                assessment.scenario(),
                List.of(assessment.recommended()),
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                DecisionNotes.NONE));
        return text.substring(0, text.indexOf("Approved for the customer"));
    }

    @Test
    void untypedVmsALongCopyAndTheWitnessPlaceholderAreStated() {
        Assessment assessment = assess(scenario("10Mbit/s", ""));

        assertThat(signedPart(assessment))
                .contains("Does Exchange Server run on EXCH1?", "Does Active Directory run on DC1 and DC2?", "Met if 1")
                .containsPattern("Not checked: .*Workload types");
        assertThat(AdviceSummary.write(assessment)).contains("Initial replication takes up to");
        assertThat(runbook(assessment))
                .contains(
                        "Does Exchange Server run on EXCH1?",
                        "placeholder \\\\YOUR-SERVER\\Witness",
                        "$share = '\\\\YOUR-SERVER\\Witness'")
                .doesNotContain("FS1\\Witness", "-Minutes 4320 -Since");
    }

    @Test
    void typedVmsAndAShortCopyNeedNoWarning() {
        Assessment assessment = assess(
                scenario(
                        "1Gbit/s",
                        "{name: Mail, kind: exchange, match: ['EXCH*']}, {name: Files, kind: fileServer, match: ['DC*', 'FS*']}"));

        assertThat(signedPart(assessment))
                .doesNotContain("create a group", "Workload types", "Initial replication takes");
        assertThat(runbook(assessment)).contains("-Minutes 4320 -Since").doesNotContain("create a group");
    }
}
