package io.faultline.planning.report;

import static io.faultline.planning.report.DecisionReportTest.bullets;
import static io.faultline.planning.report.DecisionReportTest.report;
import static io.faultline.planning.report.DecisionReportTest.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.testing.SharedAssessments;
import io.faultline.testing.TestOutcomes;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SummaryPagesTest {

    private static final String TWO_SITES = """
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rpo: 0s}, siteDisaster: {rpo: 15m, rto: 1h}}
            have: {hosts: 4, hostMemory: 256GB, vmCount: 20, vmMemory: 200GB, sharedStorage: yes, clusterNetworks: 1,
              witness: yes, secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 256GB, azure: no,
              betweenSites: 100Mbit/s, writes: 5MB/s, buy: nothing}
            """;
    private static final Report REPORT = report(TWO_SITES);

    private static EnvironmentFindings findings(Inventory inventory, FailureResult... failures) {
        Environment environment = TestInventories.environment(
                inventory, "needs: {unplannedHostFailure: {rto: 10m}}\nhave: {sharedStorage: yes, witness: yes}");
        return new EnvironmentFindings(
                environment,
                Optional.of(inventory),
                List.of(),
                List.of(),
                List.of(failures),
                EnvironmentFindings.ONE_CLUSTER,
                PolicyCompliance.NONE);
    }

    private static Report recordOf(EnvironmentFindings findings) {
        return TestReports.of(
                findings.environment().scenario(), Optional.of(findings), DecisionNotes.NONE.withVersion(3));
    }

    private static FailureResult hostFailure(VmOutcome.Target target) {
        var outcome = TestOutcomes.vm("A", "", Optional.of(Duration.ofMinutes(5)), Duration.ZERO, "esx2", target, "");
        return new FailureResult(new SingleFailure(SingleFailure.Kind.HOST, "esx1"), List.of(outcome), List.of(), "");
    }

    @Test
    void everyTechnologyHasAReasonAndAssumedTimesAreNamed() {
        assertThat(ReportMarkdown.write(REPORT)).contains("### Ranking by the rules\n\n- Cluster with Replica: ");
        assertThat(bullets(REPORT, "Reasons").stream().limit(3))
                .hasSize(3)
                .allMatch(line -> line.matches("Use .+ \\(.+\\)\\. .+ \\(\\w+-\\d+\\)"))
                .anyMatch(line -> line.startsWith("Use Hyper-V Replica (site failure). "));
        assertThat(REPORT.summary().toString())
                .contains("VM boot 45 s, failover decision 15 min")
                .doesNotContain("shortened", "…");
    }

    @Test
    void theRisksAreThoseOfTheDesign() {
        assertThat(bullets(REPORT, "Risks"))
                .extracting(risk -> risk.substring(0, risk.indexOf(':')))
                .containsExactly(
                        "Single SAN",
                        "Single heartbeat network",
                        "Standalone hosts at the second site",
                        "Replication is no backup");
        assertThat(DecisionReportTest.conditionsAndPrerequisites(REPORT))
                .anyMatch(text -> text.startsWith("Someone starts the recovery from a site failure"));
        Report pooled = report("""
                needs: {unplannedHostFailure: yes, noExternalSan: yes}
                have: {hosts: 4, localDrives: yes, witness: yes, clusterNetworks: 2}
                """);
        assertThat(bullets(pooled, "Risks")).singleElement().asString().startsWith("Single site");
    }

    @Test
    void theWorseOfTheCalculatedAndTheSimulatedTimeIsShown() {
        RequirementVerdict site = SharedAssessments.of(TestReports.scenario(TWO_SITES))
                .recommended()
                .requirements()
                .getLast();
        Optional<Duration> minute = Optional.of(Duration.ofMinutes(1));

        assertThat(worstCase(site.with(TestOutcomes.runs(20, 0, minute, minute)), List.of()))
                .isEqualTo("RPO about 8 min, RTO about 17 min");
        assertThat(worstCase(
                        site.with(TestOutcomes.runs(20, 0, Optional.of(Duration.ofMinutes(50)), minute)), List.of()))
                .endsWith(", RTO about 50 min");
        assertThat(worstCase(site.with(TestOutcomes.runs(20, 1, Optional.empty(), minute)), List.of()))
                .isEqualTo("VMs did not recover");
    }

    @Test
    void theVersionTheFilesAndEveryImportWarningReachTheRecord() {
        Inventory plain = TestInventories.cluster(3, 6);
        List<String> notes = IntStream.range(0, 40)
                .mapToObj(row -> "Row " + row + " has an unreadable size.")
                .toList();
        Report report = recordOf(findings(new Inventory(
                plain.source(),
                List.of(),
                plain.hosts(),
                plain.vms(),
                List.of(),
                Stream.concat(notes.stream(), Stream.of("Storage is the capacity of the virtual disks."))
                        .toList(),
                List.of("lyon.xlsx", "turin.xlsx"),
                LocalDate.of(2026, 11, 5))));

        assertThat(report.subject()).contains("version 3");
        assertThat(REPORT.subject()).contains("unversioned");
        assertThat(report.summary().toString())
                .contains("collected on 5 November 2026.", "40 import warnings", "with 3 hosts and 6 VMs");
        assertThat(report.details().toString()).contains("Files: lyon.xlsx, turin.xlsx.");
        assertThat(bullets(report, "Import warnings")).isEqualTo(notes);
        assertThat(report.details().toString()).doesNotContain("Notes on the files");
        assertThat(report.fullDetails().toString()).contains("Notes on the files");
    }

    @Test
    void hostsHaveTheVmsOfTheFileAndAssumedHostsAreCalledSo() {
        Report assumed = recordOf(findings(TestInventories.of(List.of(), List.of(TestInventories.vm("A", "", 8)))));
        Report overcommitted = recordOf(findings(TestInventories.of(
                List.of(TestInventories.host("esx1", "Prod", 64), TestInventories.host("esx2", "Prod", 256)),
                List.of(TestInventories.vm("A", "esx1", 48), TestInventories.vm("B", "esx1", 48)))));

        assertThat(assumed.summary().toString()).contains("assumed host");
        assertThat(rows(assumed, "Assumed hosts").getFirst().cells()).contains("1 (1 assumed)");
        assertThat(rows(overcommitted, "Hosts and their VMs"))
                .extracting(row -> row.cells().get(4))
                .containsExactly("2", "0");
    }

    @Test
    void aMissInTheFailureResultsIsTheFirstRisk() {
        Report report = recordOf(findings(TestInventories.cluster(3, 6), hostFailure(VmOutcome.Target.MISSED)));

        assertThat(bullets(report, "Risks").getFirst())
                .startsWith("Host failure")
                .contains(MissCause.NO_MEMORY.remedy());
        assertThat(rows(report, "Results").getFirst().cells()).contains("RTO about 6 min", "Not met");
        assertThat(recordOf(findings(TestInventories.cluster(3, 6), hostFailure(VmOutcome.Target.MET)))
                        .summary()
                        .toString())
                .doesNotContain("Some VMs missed");
    }

    @Test
    void newHardwareHasItsTotalAndItsAllowances() {
        Environment environment = TestInventories.environment(TestInventories.cluster(3, 6), """
                needs: {unplannedHostFailure: {rto: 10m}}
                target: {strategy: replace, hosts: 3, hostCores: 32, hostMemory: 128GB}
                have: {growthPercent: 20}
                policy: {headroomPercent: 10}
                prices: {currency: CHF, host: 100}
                """);
        Report report = recordOf(TestReports.findings(environment, List.of(), List.of(), List.of()));

        assertThat(report.summary().getFirst().toString())
                .contains("No total. Not priced: ", "Sizes include 20% growth.");
        assertThat(report.details().toString()).contains("GB growth (20%) + ", "GB headroom (10% free) = ");
        assertThat(ReportMarkdown.write(report)).doesNotContain("same hardware", "licenses for the ESXi hosts");
        assertThat(REPORT.details().toString()).contains("Growth included: none. No headroom was added.");
    }

    private static String worstCase(RequirementVerdict verdict, List<VmOutcome> swept) {
        return VerdictText.worstCase(verdict.withSweep(FailureResult.worstFor(
                verdict,
                List.of(new FailureResult(
                        new SingleFailure(
                                verdict.need() == Need.SITE_DISASTER
                                        ? SingleFailure.Kind.SITE
                                        : SingleFailure.Kind.HOST,
                                "HV01"),
                        swept,
                        List.of(),
                        "")))));
    }
}
