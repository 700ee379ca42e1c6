package io.faultline.planning.environment;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.NO_ANSWERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.hardware.PoolBreakdown;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The inventory import and the drive calculator use the limits of the rule folder.
@NullMarked
class CustomLimitsTest {

    private static ProductLimits limits(String key, String value) {
        return ProductLimits.shipped()
                .overriddenBy(
                        "limits.yaml",
                        "format: faultline/limits/1\nlimits:\n  " + key + ": { value: " + value + ", chosen: Ours. }");
    }

    private static Environment environment(Inventory inventory, String key, String value) {
        return InventoryClusters.of(inventory, limits(key, value))
                .environment(new EnvironmentOptions("", false), NO_ANSWERS);
    }

    private static Inventory withoutHosts(int vms, int gigabytes) {
        return TestInventories.of(
                List.of(),
                IntStream.range(0, vms)
                        .mapToObj(number -> TestInventories.vm("app" + number, "", gigabytes))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"8, 64", "48, 128"})
    void assumedHostsHaveRoomForTheReserve(int reserve, int memory) {
        Environment environment = environment(withoutHosts(2, 16), "hostMemoryReserve", reserve + "GB");

        assertThat(environment.assumptions()).anyMatch(text -> text.contains("keeps " + reserve + " GB"));
        assertThat(environment.hosts()).allMatch(host -> host.memoryBytes() == memory * GB);
    }

    @Test
    void theCurrentDesignHasTheBootTime() {
        assertThat(environment(withoutHosts(2, 16), "guestBoot", "3m").current().get(ScenarioField.GUEST_BOOT))
                .isEqualTo(Duration.ofMinutes(3));
    }

    @ParameterizedTest
    @CsvSource({"clusterNodes, 64, 21", "clusterNodes, 16, 16", "hostMemory, 1TB, 10"})
    void theNumberOfAssumedHostsFollowsTheLimits(String key, String value, int hosts) {
        assertThat(environment(withoutHosts(60, 128), key, value).hosts()).hasSize(hosts);
    }

    @ParameterizedTest
    @CsvSource({"65, 32, true", "65, 64, false", "64, 32, false"})
    void aDivisionWarnsOfAnotherNodeLimit(int hosts, String limit, boolean warns) {
        List<String> warnings = environment(TestInventories.cluster(hosts, hosts), "clusterNodes", limit)
                .warnings();

        assertThat(warnings.stream().anyMatch(text -> text.contains("rule folder's limit")))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({
        "8, 8, true, false",
        "8, 9, false, false",
        "16, 17, false, false",
        "20, 16, true, false",
        "20, 17, false, true"
    })
    void drivesAreCalculatedUpToTheServerLimit(String limit, String hosts, boolean calculated, boolean warns) {
        Scenario drives =
                NO_ANSWERS.with("hosts", hosts).with("capacityDrives", "4").with("capacityDriveSize", "4TB");

        assertThat(PoolBreakdown.of(drives, limits("s2dMaximumNodes", limit))
                        .filter(pool -> pool.rows().containsKey("As dual parity"))
                        .isPresent())
                .isEqualTo(calculated);
        assertThat(PoolBreakdown.findLimitWarning(drives, limits("s2dMaximumNodes", limit))
                        .isPresent())
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({
        "vmMemory, 8GB, 4 GB",
        "vmMemory, 12GB, 12 GB",
        "vmDisk, 60GB, 60 GiB",
        "vmDisk, 90GB, 90 GiB",
        "vmAverageWrites, 300KB/s, 300 KB/s"
    })
    void aVmWithoutFiguresHasThePlanningValues(String key, String value, String assumed) {
        var vm = new InventoryVm(
                "app",
                "",
                "",
                InventoryVm.Status.RUNNING,
                null,
                2,
                InventoryVm.Disks.UNKNOWN,
                null,
                "",
                InventoryVm.Settings.UNKNOWN);

        assertThat(environment(TestInventories.of(List.of(), List.of(vm)), key, value)
                        .assumptions())
                .anyMatch(text -> text.contains(" " + assumed));
    }
}
