package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.BUY;
import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Removing one key from a scenario that is Not met never gives a Met that does not name the key.
@Tag("long")
class OmittedKeyPropertyTest {

    private static final String HOST = SoundScenario.HOST_FAILURE;
    private static final String SITE = "siteDisaster: { rpo: 15m, rto: 1h }";
    private static final String DRAIN = "plannedHostMaintenance: yes";
    private static final String BACKUP = "siteDisaster: { rpo: 48h, rto: 24h }";
    private static final String NO_SITE = "secondSiteHostMemory: 16GB, restoreHosts: yes, backupInterval: 24h, ";

    /// Values that a sound scenario cannot meet, with `#` for any number from 50 to 99.
    private record Shortage(String needs, String have) {}

    private static final List<Shortage> SHORTAGES = List.of(
            new Shortage(HOST, "vcpus: #0"),
            new Shortage(HOST, "peakCpuCores: 1#"),
            new Shortage(HOST, "vcpus: 3#, hostCoreReserve: 8"),
            new Shortage(HOST, "vmMemory: 16#GB"),
            new Shortage(HOST, "vmMemory: 900GB, largestVm: 5#GB"),
            new Shortage(HOST, "growthPercent: #, growthYears: 4"),
            new Shortage(HOST, "hostMemoryReserve: 4#GB"),
            new Shortage(HOST, "guestBoot: #m"),
            new Shortage(HOST, "vmCount: 2#, concurrentVmStarts: 1"),
            new Shortage(HOST, SoundScenario.POOL + ", vmStorage: #TB"),
            new Shortage(HOST, SoundScenario.POOL + ", usableCapacity: #TB"),
            new Shortage(HOST, SoundScenario.POOL + ", writes: #00MB/s"),
            new Shortage("storageMoveWithoutDowntime: yes", SoundScenario.POOL + ", secondVolume: yes, vmStorage: #TB"),
            new Shortage(
                    "unplannedHostFailure: { rpo: 15m, rto: 1h }",
                    "oneCluster: no, sharedStorage: no, capacityDrives: 2, capacityDriveSize: 2TB, vmStorage: #TB"),
            new Shortage(DRAIN, "drainWindow: #s"),
            new Shortage(DRAIN, "memoryWrites: #00MB/s"),
            new Shortage(DRAIN, "storageNetwork: #0Mbit/s"),
            new Shortage(SITE, "writes: 2#MB/s, averageWrites: 1#MB/s"),
            new Shortage(SITE, "writes: 2#MB/s, averageWrites: 20MB/s, peakDuration: #m"),
            new Shortage(SITE, "vmStorage: #TB, largestDisk: 2TB, secondSiteStorage: 20TB"),
            new Shortage(SITE, "vcpus: 2#, secondSiteHostCores: 8"),
            new Shortage(SITE, "secondSiteHostMemory: #GB"),
            new Shortage(SITE, "secondSiteWindows: 2016"),
            new Shortage(SITE, "decision: 1#m"),
            new Shortage(BACKUP, NO_SITE + "restoreRate: #MB/s, restoreTime: 8h"),
            new Shortage(BACKUP, NO_SITE + "backupLink: #Mbit/s, restoreTime: 8h"));

    @Test
    void aVerdictThatBecomesMetNamesTheRemovedKey() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> unnamed = new ArrayList<>();
        int becameMet = 0;
        for (int round = 0; round < Sweep.of(1, 2); round++) {
            for (Shortage shortage : SHORTAGES) {
                String have = shortage.have().replace("#", String.valueOf(random.nextInt(50, 100)));
                Scenario scenario = SoundScenario.of(shortage.needs(), have + ", buy: nothing");
                assertThat(ASSESSOR.assess(scenario).recommended().state())
                        .as(have)
                        .isEqualTo(VerdictState.NOT_MET);
                for (ScenarioField<?> field : ScenarioField.all()) {
                    // The keys of the shortage are always removed, and a sample of the others.
                    boolean drawn = have.contains(field.key() + ":") || random.nextInt(Sweep.of(10, 1)) == 0;
                    if (!drawn || !scenario.have().has(field) || field.equals(BUY)) {
                        continue;
                    }
                    DesignResult design = ASSESSOR.assess(
                                    scenario.withHoldings(scenario.have().without(field)))
                            .recommended();
                    if (design.state() == VerdictState.MET) {
                        becameMet++;
                        if (!design.requirements()
                                .getFirst()
                                .missingFields(design.design().values())
                                .contains(field)) {
                            unnamed.add(field + " from " + shortage.needs() + " with " + have);
                        }
                    }
                }
            }
        }

        assertThat(unnamed).isEmpty();
        assertThat(becameMet).isGreaterThan(20);
    }
}
