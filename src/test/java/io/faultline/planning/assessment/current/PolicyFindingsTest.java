package io.faultline.planning.assessment.current;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void aViolationComesFirstInTheHeadline() {
        String policy = "policy: {spareHosts: 2}\nhave: {sharedStorage: yes, witness: yes}";
        EnvironmentOverview tight = overview(TestInventories.cluster(4, 66), policy);
        EnvironmentOverview ample = overview(TestInventories.cluster(4, 12), policy);

        assertThat(tight.headline()).isEqualTo(tight.compliance().violation().orElseThrow() + " " + ample.headline());
        assertThat(ample.compliance().violation()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "50, 20, ''",
        "85, 0, ''",
        "85, 20, Storage headroom is below policy",
        "95, 0, Storage has little headroom",
        "110, 0, Storage is overprovisioned"
    })
    void sharedVolumesAreComparedWithTheirDisks(int provisionedPercent, int headroom, String finding) {
        var environment = TestEnvironments.environment(
                TestInventories.cluster(3, 9),
                headroom == 0 ? "have: {}" : "policy: {headroomPercent: " + headroom + "}");
        long disks = environment.current().get(ScenarioField.VM_STORAGE);
        var overview = OverviewBuilder.of(
                        environment, Optional.of(100 * disks / provisionedPercent), new Assessor(Advisor.shipped()))
                .build(Optional.empty(), List.of());
        assertThat(overview.findings())
                .extracting(EnvironmentFinding::title)
                .filteredOn(title -> title.startsWith("Storage"))
                .isEqualTo(finding.isEmpty() ? List.of() : List.of(finding));
    }

    @Test
    void aPoolBelowThePolicysHeadroomLimitsTheHeadline() {
        assertThat(pool("9TB").findings().getFirst().title()).isEqualTo("Storage headroom is below policy");
        assertThat(pool("9TB").headline()).endsWith(", but storage is short.");
        assertThat(pool("2TB").headline()).endsWith("one host failure.");
    }

    private static EnvironmentOverview pool(String disks) {
        var scenario = Scenario.of("test", """
                format: faultline/scenario/1
                needs: {}
                policy: {headroomPercent: 40}
                have: {hosts: 3, hostMemory: 256GB, vmMemory: 96GB, oneCluster: yes, sharedStorage: no,
                       localDrives: yes, capacityDrives: 4, capacityDriveSize: 4TB, vmStorage: %s}
                """.formatted(disks));
        return OverviewBuilder.of(scenario, new Assessor(Advisor.shipped())).build(Optional.empty(), List.of());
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
