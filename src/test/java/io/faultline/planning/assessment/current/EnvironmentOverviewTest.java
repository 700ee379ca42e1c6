package io.faultline.planning.assessment.current;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.cluster;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.CapacitySnapshot;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import io.faultline.planning.simulation.sweep.TestEnvironments;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentOverviewTest {

    private static final String SAN = "sharedStorage: yes";

    @Test
    void theHeadlineThePictureAndTheFindingCountTheSameVms() {
        var overview = simulated(from(InventorySource.COLLECTOR, cluster(3, 66)), SAN);
        assertThat(overview.headline()).isEqualTo("Today, one host failure leaves 4 of 66 VMs offline.");
        assertThat(titles(overview))
                .containsExactly("Memory is 32 GB short", "No VM uses Hyper-V Replica", "CPUs are compatible");
        assertThat(overview.findings().getFirst().vms()).hasSize(4);
        assertThat(counts(overview.oneDown())).containsExactly(4, 31, 31);
        assertThat(counts(overview.allUp())).containsExactly(22, 22, 22);
        assertThat(overview.allUp().bars().getFirst().balance()).isEqualTo("216 GB free");
    }

    @Test
    void aVmwareInventoryIsJudgedUnderHyperVAndItsReplicationIsUnknown() {
        var overview = simulated(cluster(3, 9), SAN);
        assertThat(overview.headline())
                .isEqualTo("Under Hyper-V, the cluster recovers every VM after one host failure.");
        assertThat(overview.toString()).containsOnlyOnce("VMware");
        assertThat(overview.unknown()).containsExactly("replication");
        assertThat(overview.findings()).allMatch(finding -> finding.severity() == EnvironmentFinding.Severity.GOOD);
    }

    @ParameterizedTest
    @CsvSource({"3, true", "2, false"})
    void vmsThatNameMoreHostsThanAreListedQualifyTheCapacity(int named, boolean warns) {
        Inventory listed = cluster(2, 2);
        List<InventoryVm> vms = IntStream.range(0, named)
                .mapToObj(vm -> new InventoryVm(
                        "VM" + vm,
                        "other" + vm,
                        "Prod",
                        InventoryVm.Status.RUNNING,
                        4 * TestInventories.GB,
                        2,
                        listed.vms().getFirst().disks(),
                        null,
                        "",
                        InventoryVm.Settings.UNKNOWN))
                .toList();
        Inventory inventory = TestInventories.of(listed.hosts(), vms);
        Environment environment = TestEnvironments.environment(inventory, "have: {" + SAN + "}");
        String notice = "The VMs name 3 hosts, but the host table lists 2; today's capacity may be understated.";

        assertThat(environment.capacityNotice()).isEqualTo(warns ? Optional.of(notice) : Optional.empty());
        assertThat(environment.warnings().contains(notice)).isEqualTo(warns);
        assertThat(simulated(inventory, SAN).description().endsWith(notice)).isEqualTo(warns);
    }

    @Test
    void theMemoryFiguresAddUp() {
        var scenario = Scenario.of("test", """
                format: faultline/scenario/1
                needs: {}
                have: {hosts: 3, hostMemory: 503.9GB, vmMemory: 1195.46GB}""");
        var overview =
                OverviewBuilder.of(scenario, new Assessor(Advisor.shipped())).build(Optional.empty(), List.of());
        var memory = overview.oneDown().bars().getFirst();
        assertThat(memory.detail()).isEqualTo("1,195.5 GB needed, 991.8 GB after host reserves");
        assertThat(memory.balance()).isEqualTo("203.7 GB short");
        assertThat(overview.headline()).contains("203.7 GB short");
        assertThat(overview.allUp().bars().getFirst().balance()).isEqualTo("292.2 GB free");
    }

    @Test
    void recoveryIsNotClaimedWithUnknownStorage() {
        assertThat(simulated(cluster(3, 9), "").headline()).endsWith("there is enough memory for one host failure.");
    }

    @Test
    void onlyAStatedLackOfAWitnessIsAFinding() {
        var unknown = simulated(cluster(2, 4), SAN);
        assertThat(unknown.headline()).contains("enough memory");
        assertThat(unknown.unknown()).contains("witness");
        var without = simulated(cluster(2, 4), SAN + ", witness: no");
        assertThat(without.headline()).contains("can stop the cluster");
        assertThat(titles(without)).startsWith("There is no quorum witness");
        assertThat(counts(without.oneDown())).containsExactlyInAnyOrder(4, 0);
        assertThat(without.oneDown().note()).isEqualTo("Shown after a manual recovery.");
    }

    @Test
    void hostsAreStandaloneOnlyIfTheFileWouldNameTheirCluster() {
        var inventory = TestInventories.of(
                List.of(host("a", "", 64), host("b", "", 64)),
                List.of(vm("1", "a", 8), vm("2", "a", 8), vm("3", "b", 8)));
        var standalone = simulated(inventory, "");
        assertThat(standalone.headline()).contains("2 of 3 VMs offline");
        assertThat(titles(standalone)).containsExactly("The hosts are standalone", "CPUs are compatible");
        var export = simulated(from(InventorySource.HYPER_V_EXPORT, inventory), "");
        assertThat(export.headline()).contains("enough memory");
        assertThat(export.unknown()).contains("clustering");
    }

    @Test
    void aListWithoutHostsHasNoFindingsUntilTheHostsAreEntered() {
        var list =
                from(InventorySource.TABLE, TestInventories.of(List.of(), List.of(vm("1", "", 40), vm("2", "", 40))));
        var overview = simulated(list, "");
        assertThat(overview.headline()).startsWith("Add your hosts");
        assertThat(overview.findings()).isEmpty();
        assertThat(overview.oneDown().hosts()).isEmpty();
        assertThat(overview.oneDown().bars()).allMatch(bar -> bar.load().isEmpty());
        assertThat(simulated(list, "hosts: 2, hostMemory: 64GB").headline())
                .isEqualTo("Today, memory is 24 GB short when one host fails.");
    }

    @Test
    void goodNewsNamesTheRequirementThatTheRecordCallsNotMet() {
        String yaml =
                "needs: {plannedHostMaintenance: yes, unplannedHostFailure: %s}\nhave: {sharedStorage: yes, storageNetwork: 1Gbit/s, drainWindow: %s}";
        var slowDrain = judged(cluster(3, 9), yaml.formatted("yes", "1m"));

        assertThat(slowDrain.headline())
                .endsWith("every VM restarts after a host failure, but host maintenance is not met.");
        assertThat(titles(slowDrain)).startsWith("Not met: Host maintenance");
        assertThat(judged(cluster(3, 9), yaml.formatted("{rto: 5s}", "1m")).headline())
                .endsWith(", but 2 requirements are not met.");
        assertThat(judged(cluster(3, 9), yaml.formatted("yes", "1h")).headline())
                .endsWith("after one host failure.");
        assertThat(titles(judged(cluster(3, 66), yaml.formatted("yes", "1h"))))
                .as("A reason is listed once")
                .noneMatch(title -> title.startsWith("Not met"));
    }

    @Test
    void aVerdictThatAssumesNoReplicationSaysSoAsInTheRecord() {
        String yaml = "needs: {siteDisaster: {rpo: 15m}}\nhave: {sharedStorage: yes%s}";

        assertThat(titles(judged(cluster(3, 9), yaml.formatted("")))).contains("Not met (assumed): Site failure");
        assertThat(titles(judged(cluster(3, 9), yaml.formatted(", secondSite: no"))))
                .contains("Not met: Site failure");
    }

    @Test
    void aRequirementThatOnlyThePolicyFailsIsExplainedOnce() {
        var overview = judged(
                cluster(4, 66),
                "needs: {unplannedHostFailure: yes}\npolicy: {spareHosts: 2}\nhave: {sharedStorage: yes, witness: yes}");
        assertThat(overview.headline()).endsWith(", but 1 requirement is not met.");
        assertThat(overview.findings())
                .filteredOn(finding -> finding.severity() == EnvironmentFinding.Severity.PROBLEM)
                .singleElement()
                .satisfies(finding -> assertThat(finding.detail()).contains("N+2"));
    }

    @Test
    void aStandaloneHostRecoversFromItsReplicasAtTheSecondSite() {
        var settings = new InventoryVm.Settings(false, null, null, List.of(), List.of(), "dr", 300);
        var replicated = vm("app", "a", GB, InventoryVm.Status.RUNNING, settings);
        var hosts = List.of(host("a", "", 64));
        var overview = simulated(TestInventories.of(hosts, List.of(replicated)), "secondSite: yes");

        assertThat(overview.headline()).endsWith("a host failure needs a manual failover.");
        assertThat(titles(overview)).contains("Host failover is manual").doesNotContain("There is only one host");
        assertThat(overview.failure().orElseThrow().summary()).startsWith("1 VM returns");
        assertThat(simulated(TestInventories.of(hosts, List.of(replicated, vm("other", "a", 1))), "secondSite: yes")
                        .headline())
                .endsWith("leaves 1 of 2 VMs offline.");
    }

    @Test
    void aStandaloneHostOnReplicatedVolumesNeedsARecoveryThatIsNotSimulated() {
        var inventory = TestInventories.of(List.of(host("a", "", 64)), List.of(vm("app", "a", 1)));
        var overview = simulated(inventory, "secondSite: yes, " + ScenarioField.COPIED_DISKS.key() + ": yes");

        assertThat(overview.headline()).endsWith("needs a manual failover.");
        assertThat(overview.failure().orElseThrow().summary())
                .startsWith("1 VM needs a recovery that is not simulated");
    }

    @Test
    void overcommittedMemoryComesFirst() {
        var overview = simulated(cluster(3, 99), SAN);
        assertThat(overview.headline()).endsWith("48 GB short even with all hosts up.");
        assertThat(overview.findings().getFirst().vms()).hasSize(3);
    }

    @Test
    void restrictionsReplicasAndProcessorsNameTheirVms() {
        var older = new InventoryHost("c", "C", "", 64 * GB, "Intel(R) Xeon(R) CPU E5-2680 v4", 2, 28, 56, true);
        var settings = new InventoryVm.Settings(true, 0, true, List.of(), List.of(), "dr", 300);
        var overview = simulated(
                TestInventories.of(
                        List.of(host("a", "C", 64), host("b", "C", 64), older),
                        List.of(
                                vm("manual", "a", GB, InventoryVm.Status.RUNNING, settings),
                                vm("new", "b", 1),
                                vm("old", "c", 1))),
                SAN);
        assertThat(overview.findings())
                .extracting(
                        finding -> finding.title() + new TreeSet<>(finding.vms().keySet()))
                .contains(
                        "1 VM cannot fail over[manual]",
                        "No replica for 2 VMs[new, old]",
                        "CPU generations are mixed[new]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "azure: no | Add your hosts",
                "hosts: 3, sharedStorage: yes | Add the memory of the hosts",
                "hosts: 1 | no VM restarts automatically",
                "hosts: 2, oneCluster: yes, witness: no | can stop the cluster",
                "hosts: 3, hostMemory: 108GB, vmMemory: 250GB | 50 GB short when one host fails",
                "hosts: 3, hostMemory: 108GB, vmMemory: 120GB, growthPercent: 100 | enough memory",
                "hosts: 3, hostMemory: 108GB, vmMemory: 120GB, oneCluster: yes, sharedStorage: yes | recovers every VM"
            })
    void aTypedEnvironmentIsJudgedByWhatItStates(String have, String headline) {
        var scenario = Scenario.of("test", "format: faultline/scenario/1\nneeds: {}\nhave: {" + have + "}");
        var overview =
                OverviewBuilder.of(scenario, new Assessor(Advisor.shipped())).build(Optional.empty(), List.of());
        assertThat(overview.headline()).contains(headline);
        assertThat(overview.allUp().hosts()).allMatch(host -> host.vms().isEmpty());
    }

    private static Inventory from(InventorySource source, Inventory inventory) {
        return new Inventory(source, List.of(), inventory.hosts(), inventory.vms(), List.of(), List.of());
    }

    private static EnvironmentOverview simulated(Inventory inventory, String have) {
        Environment environment = TestEnvironments.environment(inventory, "have: {" + have + "}");
        var sweep = new FailureSweep(AnalysisSubject.current(environment));
        return OverviewBuilder.of(environment, Optional.empty(), new Assessor(Advisor.shipped()))
                .build(
                        Optional.empty(),
                        sweep.failures().stream().map(sweep::run).toList());
    }

    private static EnvironmentOverview judged(Inventory inventory, String yaml) {
        Environment environment = TestEnvironments.environment(inventory, yaml);
        var subject = AnalysisSubject.current(environment);
        var sweep = new FailureSweep(subject);
        return OverviewBuilder.of(environment, Optional.empty(), new Assessor(Advisor.shipped()))
                .build(
                        Optional.of(subject.assessed()),
                        sweep.failures().stream().map(sweep::run).toList());
    }

    private static List<String> titles(EnvironmentOverview overview) {
        return overview.findings().stream().map(EnvironmentFinding::title).toList();
    }

    private static List<Integer> counts(CapacitySnapshot snapshot) {
        return snapshot.hosts().stream().map(host -> host.vms().orElseThrow()).toList();
    }
}
