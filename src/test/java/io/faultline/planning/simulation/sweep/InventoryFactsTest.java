package io.faultline.planning.simulation.sweep;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.Origin;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Settings;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an inventory states reaches the verdicts and the simulation of the current state and of proposals.
class InventoryFactsTest {

    private static final String NEED = "needs: { unplannedHostFailure: { rto: 10m } }\n";
    private static final String ANSWERS = NEED + "have: { windows: 2022, sharedStorage: yes, witness: yes }\n";
    private static final List<InventoryHost> HOSTS = List.of(host("a", "Prod", 64), host("b", "Prod", 64));

    @ParameterizedTest
    @CsvSource({"8, MET, 0", "32, NOT_MET, 1"})
    void aFailoverNeedsTheStartupMemory(long startup, VerdictState verdict, long lost) {
        var dynamic = new InventoryVm(
                "web",
                "a",
                "",
                Status.RUNNING,
                4 * GB,
                2,
                InventoryVm.Disks.UNKNOWN,
                null,
                "",
                Settings.UNKNOWN,
                "",
                new InventoryVm.DynamicMemory(startup * GB, GB, 64 * GB),
                null,
                null);
        AnalysisSubject current = current(TestInventories.of(HOSTS, List.of(dynamic, vm("db", "b", 40))), ANSWERS);

        assertThat(current.assessed().state()).isEqualTo(verdict);
        assertThat(hostFailure(current).notReturning()).isEqualTo(lost);
    }

    @ParameterizedTest
    @CsvSource({"25, MET, 50% load, with the assumed boot time.", "75, NOT_MET, 150% load, are not confirmed."})
    void theCpuLoadMustFitWithOneHostDown(int usage, VerdictState verdict, String load, String summary) {
        List<InventoryHost> hosts = Stream.of("a", "b")
                .map(name -> new InventoryHost(name, "Prod", "", 64 * GB, "Ice Lake", 1, 16, 32, true, usage))
                .toList();
        AnalysisSubject current = current(TestInventories.of(hosts, List.of(vm("web", "a", 4))), ANSWERS);

        assertThat(current.assessed().state()).isEqualTo(verdict);
        assertThat(hostFailure(current).summary()).endsWith(summary);
        assertThat(SizingFigures.of(current.environment(), new Assessor(Advisor.shipped())))
                .anyMatch(figure -> figure.value().orElse("").endsWith(load));
    }

    @Test
    void vsanIsAPoolAndNoArray() {
        AnalysisSubject current =
                current(onVolume(InventoryVolume.Kind.POOLED, HOSTS), NEED + "have: { witness: yes }");

        assertThat(new FailureSweep(current).failures()).noneMatch(one -> one.kind() == SingleFailure.Kind.STORAGE);
        assertThat(hostFailure(current).notReturning()).isZero();
        assertThat(proposal(current).storage().kind()).isEqualTo(StorageLayout.Kind.POOL);
    }

    @Test
    void aProposalKeepsTheClusterItsVolumesAndItsNodeWeights() {
        var silent = new InventoryHost("c", "Prod", "", 64 * GB, "Ice Lake", 1, 16, 32, false);
        AnalysisSubject current = current(
                onVolume(InventoryVolume.Kind.SHARED, List.of(HOSTS.getFirst(), HOSTS.getLast(), silent)),
                NEED + "have: { witness: yes }");
        InfrastructureDesign design = proposal(current);

        assertThat(DesignBlueprint.fabric(design).text())
                .contains("name: Prod", "{ name: ds1, size: 900GB }", "nodeWeight: 0", "processorCount: 6");
        assertThat(current.environment().questions()).doesNotContain(ScenarioField.SHARED_STORAGE);
        assertThat(design.values().origin(ScenarioField.SHARED_STORAGE)).contains(Origin.READ);
        assertThat(design.values().origin(ScenarioField.WITNESS)).contains(Origin.GIVEN);
        assertThat(design.values().origin(ScenarioField.GUEST_BOOT)).contains(Origin.ASSUMED);
    }

    @Test
    void aStoppedVmNeedsOnlyDiskSpaceAndOneOutOfScopeNothing() {
        Inventory inventory = TestInventories.of(
                HOSTS,
                List.of(
                        vm("web", "a", 4),
                        vm("old1", "a", 8),
                        vm("off", "a", GB, Status.POWERED_OFF, Settings.UNKNOWN),
                        vm("old2", "a", GB, Status.POWERED_OFF, Settings.UNKNOWN)));
        AnalysisSubject current = current(inventory, ANSWERS + "outOfScope: ['OLD*']");
        InfrastructureDesign design = proposal(current);

        assertThat(current.vmCount()).isEqualTo(2);
        assertThat(current.environment().current().storage().totalBytes()).isEqualTo(400 * GB);
        assertThat(design.storage().totalBytes()).isEqualTo(200 * GB);
        assertThat(design.get(ScenarioField.VM_MEMORY)).isEqualTo(4 * GB);
        assertThat(current.environment().omitted())
                .extracting(one -> one.name() + ": " + one.reason())
                .containsExactly("old1: Out of scope", "off: Powered off", "old2: Out of scope");
    }

    @Test
    void theListedHostStaysKnownWhenTheSimulationNeedsAnother() {
        Environment environment = TestInventories.environment(
                TestInventories.of(HOSTS, List.of(vm("x", "b", 40), vm("y", "b", 40), vm("z", "b", 40))), NEED);

        assertThat(environment.vms()).extracting(DesignVm::host).containsExactly(1, 0, 1);
        assertThat(environment.placedVms()).extracting(PlacedVm::listedHost).containsExactly(1, 1, 1);
    }

    private static Inventory onVolume(InventoryVolume.Kind kind, List<InventoryHost> hosts) {
        var web = new InventoryVm(
                "web",
                "a",
                "",
                Status.RUNNING,
                GB,
                6,
                new InventoryVm.Disks(100 * GB, null, null, "ds1"),
                null,
                "",
                Settings.UNKNOWN);
        return new Inventory(
                InventorySource.RVTOOLS,
                List.of(),
                hosts,
                List.of(web),
                List.of(new InventoryVolume("ds1", "", 900 * GB, null, kind)),
                List.of());
    }

    private static AnalysisSubject current(Inventory inventory, String answers) {
        return AnalysisSubject.current(TestInventories.environment(inventory, answers));
    }

    private static InfrastructureDesign proposal(AnalysisSubject current) {
        return SharedAssessments.of(current.environment().scenario())
                .recommended()
                .design();
    }

    private static FailureResult hostFailure(AnalysisSubject subject) {
        return new FailureSweep(subject).run(new SingleFailure(SingleFailure.Kind.HOST, "a"));
    }
}
