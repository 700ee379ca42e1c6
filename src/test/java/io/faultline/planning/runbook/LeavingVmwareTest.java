package io.faultline.planning.runbook;

import static io.faultline.planning.environment.TestInventories.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.inventory.InventoryVolume.Kind;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Standalone ESXi hosts that share a datastore, from the import to the runbook.
@NullMarked
class LeavingVmwareTest {

    private static final String NEEDS = "needs: {unplannedHostFailure: yes, plannedHostMaintenance: yes}\n";

    private static Environment environment(String datastore, String answers) {
        return environment(datastore, answers, "esx", 40);
    }

    private static Environment environment(String datastore, String answers, String prefix, int vmGigabytes) {
        List<InventoryHost> hosts = List.of(
                new InventoryHost(prefix + 0, "", "", 128 * GB, "Intel Xeon Gold 6130", 2, 32, 64, true),
                new InventoryHost(prefix + 1, "", "", 128 * GB, "Intel Xeon Gold 6330", 2, 32, 64, true));
        List<InventoryVm> vms = IntStream.range(0, 4)
                .mapToObj(index -> new InventoryVm(
                        "App" + index,
                        prefix + index % 2,
                        "",
                        InventoryVm.Status.RUNNING,
                        vmGigabytes * GB,
                        2,
                        new InventoryVm.Disks(50 * GB, null, null, datastore),
                        null,
                        "",
                        InventoryVm.Settings.UNKNOWN))
                .toList();
        List<InventoryVolume> volumes = List.of(
                new InventoryVolume("array", "", 4096 * GB, null, Kind.SHARED),
                new InventoryVolume("boot", "", 900 * GB, null, Kind.LOCAL));
        return TestInventories.environment(
                new Inventory(InventorySource.LIVE_OPTICS, List.of(), hosts, vms, volumes, List.of()), answers);
    }

    private static String runbook(String answers) {
        Runbook runbook = ExampleRunbook.run(environment("array", answers).scenario());
        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        return RunbookMarkdown.write(runbook);
    }

    @ParameterizedTest
    @CsvSource({"array, YES", "'', YES", "boot, UNKNOWN"})
    void aDatastoreOfSeveralHostsIsSharedStorage(String datastore, Told expected) {
        Environment environment = environment(datastore, NEEDS);

        assertThat(environment.cluster().have().sharedStorage()).isEqualTo(expected);
        assertThat(environment.assumptions().toString().contains("on local disks"))
                .isEqualTo(expected == Told.UNKNOWN);
    }

    @Test
    void theArrayHasItsNameFromTheDesignToday() {
        assertThat(DesignBlueprint.write(
                        "Today", List.of(environment("array", NEEDS).current())))
                .contains("SAN1")
                .doesNotContain("File server");
    }

    @Test
    @Tag("long")
    void reusedHostsNeedTemporaryOnesAndEachVmStopsOnce() {
        assertThat(runbook(NEEDS + "target: {strategy: extend, hosts: 3}"))
                .containsSubsequence(
                        "Provide temporary ESXi hosts for 160 GB",
                        "Rebuild the ESXi hosts",
                        "Before its first start on Hyper-V, enable processor compatibility mode",
                        "No VM is placed on HV03",
                        "Check processor compatibility mode")
                .doesNotContain("Enable processor compatibility mode on");
    }

    @Test
    @Tag("long")
    void hostsNamedByAddressGetPlaceholdersAndUnlistedHostsAreOnlyChecked() {
        String answers = """
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 4h}}
                have: {secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s,
                       roundTrip: 30ms, writes: 1MB/s, azure: no}
                target: {strategy: extend, hosts: 3}
                """;
        Runbook runbook =
                ExampleRunbook.run(environment("array", answers, "10.0.0.5", 40).scenario());

        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        assertThat(RunbookMarkdown.write(runbook))
                .containsSubsequence(
                        "Replica Brokers: HV01, HV02, HV03, DR01",
                        "HV01 is 10.0.0.50, HV02 is 10.0.0.51.",
                        "Rebuild the ESXi hosts",
                        "Check the hosts at the second site")
                .doesNotContain("'10.0.0.5", "ESXi hosts at the second site");
    }

    @Test
    void convertedVmsStartWhereLoadBalancingLeavesThem() {
        Scenario scenario = environment("array", NEEDS + "target: {strategy: extend, hosts: 3}", "esx", 55)
                .scenario();
        RunbookPlan plan =
                RunbookPlan.of(scenario, SharedAssessments.of(scenario).recommended());
        assertThat(plan.notes()).anyMatch(note -> note.startsWith("VM load balancing can move"));

        scenario = environment("array", NEEDS + "target: {strategy: extend, hosts: 4}", "esx", 55)
                .scenario();
        DesignResult design = SharedAssessments.of(scenario).recommended();
        assertThat(design.design().vms()).extracting(DesignVm::host).containsExactlyInAnyOrder(0, 1, 2, 3);
        assertThat(RunbookPlan.of(scenario, design).notes())
                .noneMatch(note -> note.contains("load balancing") || note.contains("valid computer name"));
    }

    @Test
    @Tag("long")
    void aRehearsalStartsWithThePlacementOfTheFailureResults() {
        // Each node is nearly 80% full, so load balancing moves other VMs while one node is drained.
        Scenario scenario = TestInventories.environment(
                        TestInventories.cluster(4, 104),
                        NEEDS + "have: {sharedStorage: yes}\ntarget: {strategy: extend, hosts: 6}")
                .scenario();
        DesignResult result = SharedAssessments.of(scenario).recommended();
        Runbook runbook = RunbookRun.complete(scenario, result, ProductLimits.shipped());

        assertThat(new ScriptedRehearsal(runbook, runbook.procedures().getFirst()).owners(104))
                .isEqualTo(result.design().vms().stream()
                        .map(vm -> result.design().hosts().get(vm.host()).name())
                        .toList());
    }

    @Test
    @Tag("long")
    void replacedHostsNeedNoTemporaryOnes() {
        assertThat(runbook(NEEDS + "target: replace"))
                .doesNotContain("temporary ESXi hosts")
                .containsSubsequence("RestartNeeded", "then run this step again", "Test-Cluster -Node")
                .containsSubsequence("remove VMware Tools", "generation 2 for UEFI", "integration services");
    }

    @ParameterizedTest
    @CsvSource({"wsptstdc01, true", "wsptstapp01, false"})
    void aFailoverStartsLikelyDomainControllersFirst(String name, boolean named) {
        Inventory inventory = TestInventories.of(
                TestInventories.cluster(2, 1).hosts(),
                List.of(
                        TestInventories.vm("erp", "esx0.example.org", 8),
                        TestInventories.vm(name, "esx0.example.org", 8)));
        Scenario scenario = TestInventories.environment(inventory, """
                needs: {siteDisaster: {rpo: 15m, rto: 4h}}
                have: {secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s,
                       roundTrip: 30ms, writes: 1MB/s, azure: no}
                workloads: [{name: Urgent, match: [erp], needs: {siteDisaster: {rpo: 15m, rto: 1h}}}]
                """).scenario();
        String text = RunbookMarkdown.write(ExampleRunbook.run(scenario));

        assertThat(text.contains("start before all tiers: " + name)).isEqualTo(named);
        assertThat(text)
                .containsSubsequence(
                        "## 1. Failover to",
                        "$vmNames = " + PowerShellText.array(named ? List.of(name, "erp") : List.of("erp", name)),
                        "Start-VMFailover",
                        "## 2.");
    }
}
