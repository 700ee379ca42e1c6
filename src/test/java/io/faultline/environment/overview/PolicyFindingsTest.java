package io.faultline.environment.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.environment.TestInventories;
import io.faultline.environment.analysis.TestEnvironments;
import io.faultline.inventory.Inventory;
import io.faultline.inventory.InventoryVm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PolicyFindingsTest {

    @Test
    void headroomFollowsThePolicyAndItsExceptions() {
        Inventory cluster = TestInventories.cluster(3, 54);
        String below = "Memory headroom is below policy";
        String covered = "Memory covers one host failure";

        assertThat(titles(cluster, "policy: {headroomPercent: 20}"))
                .contains(below)
                .doesNotContain(covered);
        assertThat(titles(cluster, "policy: {headroomPercent: 10}"))
                .contains(covered)
                .doesNotContain(below);
        assertThat(titles(cluster, "policy: {headroomPercent: 20}\noff: [DME-007]"))
                .doesNotContain(below);
        assertThat(titles(cluster, "policy: {headroomPercent: 90}\nhave: {peakCpuCores: 20}"))
                .contains("CPU headroom is below policy");
    }

    @Test
    void anExceptionLiftsAPlanningLimitButNoPhysicalShortage() {
        Inventory cluster = TestInventories.cluster(3, 66);
        String policy = "policy: {vcpusPerCore: 1}";

        assertThat(titles(cluster, policy)).contains("CPUs are oversubscribed");
        assertThat(titles(cluster, policy + "\noff: [DCU-001, DME-002]"))
                .contains("Memory is 32 GB short")
                .doesNotContain("CPUs are oversubscribed");
    }

    @Test
    void aGuestThatIsOffIsNotCounted() {
        List<InventoryVm> vms = Stream.of(InventoryVm.Status.RUNNING, InventoryVm.Status.POWERED_OFF)
                .map(status -> new InventoryVm(
                        status.name(),
                        "esx1",
                        "",
                        status,
                        8L << 30,
                        2,
                        new InventoryVm.Disks(1L << 36, null, null, ""),
                        null,
                        "Microsoft Windows Server 2003 (32-bit)",
                        InventoryVm.Settings.UNKNOWN))
                .toList();

        assertThat(titles(TestInventories.of(List.of(TestInventories.host("esx1", "Prod", 256)), vms), "have: {}"))
                .contains("1 unsupported guest");
    }

    private static List<String> titles(Inventory inventory, String yaml) {
        var facts = EnvironmentFacts.of(
                TestEnvironments.environment(inventory, yaml), Optional.empty(), ProductLimits.shipped());
        return EnvironmentOverview.of(facts, List.of()).findings().stream()
                .map(EnvironmentFinding::title)
                .toList();
    }
}
