package io.faultline.planning.assessment.current;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.CapacityBar;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.TestEnvironments;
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
    void anExceptionHidesTheFindingButNotTheShortage() {
        Inventory cluster = TestInventories.cluster(3, 66);
        String policy = "policy: {vcpusPerCore: 1}";

        assertThat(titles(cluster, policy)).contains("CPUs are oversubscribed", "Memory is 32 GB short");
        String exceptions = policy + "\noff: [DCU-001, DME-002]";
        assertThat(titles(cluster, exceptions)).doesNotContain("CPUs are oversubscribed", "Memory is 32 GB short");
        assertThat(overview(cluster, exceptions).headline()).startsWith("It is not confirmed");
        assertThat(overview(cluster, exceptions).oneDown().bars())
                .extracting(CapacityBar::balance)
                .startsWith("32 GB short", "Ratio rule disabled");
    }

    @Test
    void aGuestThatIsOffCountsAsInTheConversionWork() {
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
                .contains("2 unsupported guests");
    }

    private static List<String> titles(Inventory inventory, String yaml) {
        return overview(inventory, yaml).findings().stream()
                .map(EnvironmentFinding::title)
                .toList();
    }

    private static EnvironmentOverview overview(Inventory inventory, String yaml) {
        return OverviewBuilder.of(
                        TestEnvironments.environment(inventory, yaml),
                        Optional.empty(),
                        new Assessor(Advisor.shipped()))
                .build(Optional.empty(), List.of());
    }
}
