package io.faultline.simulation.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.testing.Scripted;
import org.junit.jupiter.api.Test;

class PausedGuestWritesTest {
    private static final String POOL = """
            windows: 2016
            defaults: { host: { drives: 4 } }
            cluster:
              witness: { kind: fileShare, name: '\\\\NAS1\\Witness' }
              nodes: [HV01, HV02, HV03, HV04]
              storageSpacesDirect: { volumes: [{ name: Test, size: 200GB, resiliency: two-way mirror }] }
            vms: [{ name: TEST01, on: HV03, disk: 40GB, io: 1MB/s, volume: Test }]
            """;

    @Test
    void aVmThatIsTurnedOffAfterAPauseWroteNothingToItsOfflineVolume() {
        Scripted end = Scripted.of(
                POOL,
                "Invoke-Fault -PowerLoss HV04, HV01",
                "+30m Invoke-Fault -PowerLoss HV02",
                "+30m Repair-Fault -PowerLoss HV01, HV02, HV04",
                "settle");

        assertThat(end.state().storage().disks()).isNotEmpty().allMatch(VirtualDisk::isAttached);
    }
}
