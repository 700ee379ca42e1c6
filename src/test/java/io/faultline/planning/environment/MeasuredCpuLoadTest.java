package io.faultline.planning.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.inventory.InventoryHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// A design is sized for the CPU load that its VMs can cause.
@NullMarked
class MeasuredCpuLoadTest {
    @Test
    void theLoadOfAHostCountsUpToTheVcpusOnIt() {
        assertThat(peak("esx1", 50)).contains(4);
        assertThat(peak("ESX1.example.com", 5)).contains(1);
        assertThat(peak("unlisted", 50)).isEmpty();
    }

    private static Optional<Integer> peak(String host, int percent) {
        var hosts = Stream.of("esx1", "esx2")
                .map(name -> new InventoryHost(name, "", "", 256 * TestInventories.GB, "", 2, 20, 40, true, percent))
                .toList();
        var vms = List.of(TestInventories.vm("App", host, 8), TestInventories.vm("Web", host, 8));
        return TestInventories.environment(TestInventories.of(hosts, vms), "needs: {unplannedHostFailure: yes}")
                .scenario()
                .have()
                .get(ScenarioField.PEAK_CPU_CORES);
    }
}
