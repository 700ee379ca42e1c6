package io.faultline.planning.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.planning.assessment.current.CurrentCompliance;
import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.search.Assessor;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Limits that depend on single volumes and VMs of an inventory.
@NullMarked
class InventoryComplianceTest {
    private static final long GB = 1L << 30;
    private static final Assessor RULES = new Assessor(Advisor.shipped());

    private static InventoryVm vm(String name, long gigabytes, String volume, boolean clustered, int priority) {
        return vm(name, gigabytes, volume, clustered, priority, InventoryVm.Status.RUNNING);
    }

    private static InventoryVm vm(
            String name, long gigabytes, String volume, boolean clustered, int priority, InventoryVm.Status status) {
        return new InventoryVm(
                name,
                "hv1",
                "Prod",
                status,
                8 * GB,
                2,
                new InventoryVm.Disks(gigabytes * GB, null, gigabytes * GB, volume),
                null,
                "",
                new InventoryVm.Settings(clustered, priority, null, List.of(), List.of(), "", null));
    }

    /// Returns three hosts with the volumes V1 and V2 of 1,000 GB each.
    private static Environment environment(String policy, InventoryVm... vms) {
        return environment(policy, Map.of(), vms);
    }

    /// @param types of the volumes in a pool; none for shared storage
    private static Environment environment(String policy, Map<String, Resiliency> types, InventoryVm... vms) {
        var inventory = new Inventory(
                InventorySource.COLLECTOR,
                List.of(new InventoryCluster("Prod", Holdings.UNKNOWN, !types.isEmpty(), Map.of(), "")),
                IntStream.range(0, 3)
                        .mapToObj(host -> TestInventories.host("hv" + host, "Prod", 256))
                        .toList(),
                List.of(vms),
                Stream.of("V1", "V2")
                        .map(name -> new InventoryVolume(
                                name,
                                "Prod",
                                1_000 * GB,
                                types.get(name),
                                types.isEmpty() ? InventoryVolume.Kind.SHARED : InventoryVolume.Kind.POOLED))
                        .toList(),
                List.of());
        return TestInventories.environment(
                inventory,
                "needs: { unplannedHostFailure: yes }\nhave: { windows: 2025, witness: yes }\npolicy: { " + policy
                        + " }");
    }

    private static ComplianceRow today(Environment environment, String key) {
        return CurrentCompliance.of(environment, Optional.of(2_000 * GB), RULES)
                .find(key)
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"800, COMPLIES, 20% free on V1, false", "801, VIOLATES, 19% free on V1, true"})
    void theFullestVolumeDecidesAndADesignExtendsIt(
            long gigabytes, ComplianceState state, String actual, boolean extended) {
        Environment environment =
                environment("headroomPercent: 20", vm("a", gigabytes, "V1", true, 2000), vm("b", 10, "V2", true, 2000));

        ComplianceRow row = today(environment, "storageHeadroom");
        assertThat(row).extracting(ComplianceRow::state, ComplianceRow::actual).containsExactly(state, actual);
        assertThat(row.detail()).contains("V1");

        DesignResult design = RULES.assess(environment.scenario()).recommended();
        assertThat(design.compliance().find("storageHeadroom").orElseThrow().state())
                .isEqualTo(ComplianceState.COMPLIES);
        assertThat(design.design().volumes().stream()
                        .map(DesignVolume::sizeBytes)
                        .anyMatch(size -> size > 1_000 * GB))
                .isEqualTo(extended);
    }

    @ParameterizedTest
    @CsvSource({"true, 2000, COMPLIES", "true, 1000, COMPLIES", "true, 0, VIOLATES", "false, 2000, VIOLATES"})
    void spareHostsAreOfNoUseToAVmThatIsNotRestarted(boolean clustered, int priority, ComplianceState state) {
        Environment environment =
                environment("spareHosts: 1", vm("a", 10, "V1", true, 2000), vm("b", 10, "V2", clustered, priority));

        assertThat(today(environment, "spareHosts").state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"REPLICA, 700, COMPLIES", "REPLICA, 701, VIOLATES", "POWERED_OFF, 701, VIOLATES"})
    void vmsThatDoNotRunFillAVolumeToo(InventoryVm.Status status, long gigabytes, ComplianceState state) {
        Environment environment = environment(
                "headroomPercent: 20", vm("a", 100, "V1", true, 2000), vm("b", gigabytes, "V1", true, 2000, status));

        assertThat(today(environment, "storageHeadroom").state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"RVTOOLS, 600, COMPLIES", "RVTOOLS, 601, VIOLATES", "TABLE, 601, COMPLIES"})
    void anotherVsphereClusterFillsASharedDatastoreToo(InventorySource source, long gigabytes, ComplianceState state) {
        var inventory = new Inventory(
                source,
                List.of(),
                List.of(
                        TestInventories.host("hv0", "Prod", 256),
                        TestInventories.host("hv1", "Prod", 256),
                        TestInventories.host("hv2", "Test", 256)),
                List.of(
                        vm("a", 100, "V1", true, 2000),
                        vm("b", 100, "V1", true, 2000),
                        vm("c", gigabytes, "V1", true, 2000).withCluster("Test")),
                List.of(new InventoryVolume("V1", "", 1_000 * GB, null, InventoryVolume.Kind.SHARED)),
                List.of());
        Environment prod = TestInventories.environment(inventory, "needs: {}\npolicy: { headroomPercent: 20 }");

        assertThat(CurrentCompliance.of(prod, Optional.of(1_000 * GB), RULES)
                        .find("storageHeadroom")
                        .orElseThrow()
                        .state())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"'threeWayMirror, twoWayMirror', COMPLIES", "threeWayMirror, VIOLATES", "twoWayMirror, VIOLATES"})
    void eachVolumeOfAPoolHasItsOwnResiliencyAndSize(String allowed, ComplianceState state) {
        Environment environment = environment(
                "headroomPercent: 20, resiliencyTypes: [" + allowed + "]",
                Map.of("V1", Resiliency.THREE_WAY_MIRROR, "V2", Resiliency.TWO_WAY_MIRROR),
                vm("a", 990, "V1", true, 2000),
                vm("b", 10, "V2", true, 2000));

        assertThat(today(environment, "resiliencyTypes").state()).isEqualTo(state);
        assertThat(today(environment, "storageHeadroom").state()).isEqualTo(ComplianceState.VIOLATES);
    }
}
