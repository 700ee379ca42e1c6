package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookRun;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The record and the summary explain a design that reuses many hosts for few VMs.
@NullMarked
@Tag("long")
class ReusedHostsReportTest {
    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String SAVING = "Using only %d of the 7 reused hosts would save %d core licenses.";
    private static final String LOCAL = "needs: {unplannedHostFailure: yes}\nhave: {sharedStorage: yes}";
    private static final String REPLICA = """
            needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 2h}}
            have: {sharedStorage: yes, secondSite: yes}""";

    @Test
    void onlyTheHostsThatTheVmsNeedAreRebuiltAndLicensed() {
        Environment environment = cluster(30, LOCAL);
        var designs = ASSESSOR.assess(environment.scenario()).allDesigns();
        DesignResult fewer = designs.getFirst();

        assertThat(report(environment))
                .contains(
                        "Use and license only 3 of the 7 hosts",
                        "3 reused ESXi hosts",
                        "rebuild 3 of the 7 ESXi hosts");
        assertThat(designs.get(1).label()).endsWith(", all hosts");
        var sweep = new FailureSweep(AnalysisSubject.proposed(environment, fewer));
        assertThat(sweep.failures())
                .filteredOn(failure -> failure.kind() == SingleFailure.Kind.HOST)
                .hasSize(3)
                .allMatch(failure -> sweep.run(failure).notReturning() == 0);
        assertThat(RunbookRun.complete(environment.scenario(), fewer, ProductLimits.shipped())
                        .procedures())
                .flatMap(RunbookProcedure::steps)
                .isNotEmpty()
                .noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
    }

    @Test
    void hostsThatAreKeptNeededOrLicensedAllStay() {
        String keep = LOCAL + "\ntarget: keep";
        assertThat(conditions(cluster(3, keep))).startsWith(SAVING.formatted(3, 256));
        assertThat(report(cluster(3, keep))).contains("compare Windows Server Standard");
        assertThat(conditions(cluster(30, keep))).startsWith(SAVING.formatted(3, 256));
        assertThat(conditions(cluster(130, LOCAL))).noneMatch(text -> text.contains("would save"));
        assertThat(conditions(cluster(3, LOCAL.replace("have: {", "have: {datacenterEdition: yes, "))))
                .noneMatch(text -> text.contains("would save"));
    }

    @Test
    void aSurplusOfLessThanHalfIsLeftOutUnlessTheHostsAreKept() {
        assertThat(conditions(cluster(70, LOCAL))).startsWith("Use and license only 4 of the 7 hosts.");
        assertThat(conditions(cluster(70, LOCAL + "\ntarget: keep"))).startsWith(SAVING.formatted(4, 192));
    }

    @Test
    void everyOptionUsesFewerHostsOrSaysWhatItWouldSave() {
        assertThat(ASSESSOR.assess(cluster(30, REPLICA).scenario()).allDesigns())
                .map(design ->
                        design.label() + ": " + design.design().topology().primaryHosts() + " hosts"
                                + design.conditions().stream()
                                        .map(DesignCondition::text)
                                        .filter(text -> text.contains("would save"))
                                        .map(text -> ". " + text)
                                        .collect(Collectors.joining()))
                .containsExactly(
                        "Cluster with Replica: 3 hosts",
                        "Cluster with Replica, all hosts: 7 hosts. " + SAVING.formatted(3, 256),
                        "Stretch cluster: 7 hosts. " + SAVING.formatted(2, 320));
    }

    @ParameterizedTest
    @CsvSource({"1TB, 3", "9TB, 6", "14TB, 0"})
    void aPoolKeepsTheHostsThatItsDrivesNeed(String disks, int needed) {
        Scenario scenario = TestReports.scenario("""
                needs: {unplannedHostFailure: yes, noExternalSan: yes}
                have: {windows: 2025, datacenterEdition: no, hosts: 7, hostCores: 20, hostMemory: 256GB, vmMemory: 100GB,
                  vcpus: 30, capacityDrives: 4, capacityDriveSize: 2TB, storageNetwork: 25Gbit/s, vmStorage: %s}
                """.formatted(disks));
        assertThat(ASSESSOR.assess(scenario).recommended().conditions())
                .map(DesignCondition::text)
                .filteredOn(text -> text.contains("would save"))
                .isEqualTo(needed == 0 ? List.of() : List.of(SAVING.formatted(needed, 20 * (7 - needed))));
    }

    @Test
    void theMemoryLimitNamesItsCause() {
        var design = summary(cluster(3, LOCAL));
        var weakPoints = new WeakPoints(design, ASSESSOR.thresholds(design).finish());
        assertThat(weakPoints.inputs().map(weakPoints::cause))
                .anySatisfy(note ->
                        assertThat(note).contains("Just above this size", "496 GB of memory remains for 497 GB"));
    }

    @Test
    void anUncheckedLoadIsNotCalledThePeak() {
        assertThat(report(measured("other", InventoryVm.Status.RUNNING)))
                .contains("The hosts' CPU usage describes only today")
                .doesNotContain("taken as the peak");
        assertThat(report(measured("esx1", InventoryVm.Status.RUNNING)))
                .contains("taken as the peak")
                .doesNotContain("describes only today");
    }

    @Test
    void theExpectedDataLossOfReplicaIsExplained() {
        assertThat(report(cluster(3, REPLICA))).contains("Expected RPO of Hyper-V Replica: the calculated worst case");
        assertThat(report(cluster(3, LOCAL))).doesNotContain("Expected RPO");
    }

    @Test
    void storageNamesItsPurpose() {
        assertThat(PurchaseSummary.of(summary(cluster(3, LOCAL)), false)).containsIgnoringCase("conversion storage");
        assertThat(conditions(measured("esx1", InventoryVm.Status.POWERED_OFF)))
                .anyMatch(text -> text.endsWith("for the running VMs."));
        assertThat(conditions(measured("esx1", InventoryVm.Status.RUNNING)))
                .noneMatch(text -> text.endsWith("for the running VMs."));
    }

    private static Environment cluster(int vms, String scenario) {
        return TestInventories.environment(TestInventories.cluster(7, vms), scenario);
    }

    private static Environment measured(String host, InventoryVm.Status status) {
        var hosts = IntStream.range(0, 2)
                .mapToObj(index ->
                        new InventoryHost("esx" + index, "", "", 256 * TestInventories.GB, "", 2, 20, 40, true, 15))
                .toList();
        var vms = List.of(
                TestInventories.vm("App", host, 8),
                TestInventories.vm("Web", host, 8 * TestInventories.GB, status, InventoryVm.Settings.UNKNOWN));
        return TestInventories.environment(TestInventories.of(hosts, vms), REPLICA);
    }

    private static DesignResult summary(Environment environment) {
        return AssessmentSummary.of(ASSESSOR.assess(environment.scenario()).allDesigns())
                .designs()
                .getFirst();
    }

    private static List<String> conditions(Environment environment) {
        return summary(environment).conditions().stream()
                .map(DesignCondition::text)
                .toList();
    }

    private static String report(Environment environment) {
        var figures = SizingFigures.of(environment, ASSESSOR);
        var findings = TestReports.findings(environment, figures, List.of(), List.of());
        var notes = new DecisionNotes("", Optional.empty(), "", "", "", Optional.empty(), List.of(), List.of());
        return ReportMarkdown.write(TestReports.of(environment.scenario(), Optional.of(findings), notes));
    }
}
