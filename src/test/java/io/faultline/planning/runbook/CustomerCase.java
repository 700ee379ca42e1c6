package io.faultline.planning.runbook;

import io.faultline.advisor.Scenario;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/// Kinds of seeded scenarios that state all the hardware that the customer owns.
@NullMarked
enum CustomerCase {
    NEW_POOL("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}, noExternalSan: yes}
            have: {$workload}
            target: {strategy: replace, storage: s2d, hosts: $hosts}
            """),
    NEW_SAN_WITH_BACKUP("""
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 48h, rto: 96h}}
            have: {$workload, sharedStorage: no, secondSite: no}
            target: {strategy: replace, storage: shared, hosts: $hosts}
            """),
    SMALL_OFFICE("""
            needs: {unplannedHostFailure: {rpo: 15m, rto: 2h}}
            have: {$workload, sharedStorage: no}
            target: replace
            """),
    OWNED_DRIVES("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}, noExternalSan: yes}
            have: {$workload, $owned, hosts: $hosts, hostMemory: 256GB, oneCluster: no, sharedStorage: no,
              localDrives: yes, capacityDrives: 4, capacityDriveSize: 1TB, capacityMedia: ssd, decimalDriveSizes: yes,
              processors: [{maker: intel, generation: Ice Lake}]}
            """),
    FULL_CLUSTER("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 3m}}
            have: {$workload, $owned, hosts: 2, hostMemory: 96GB, oneCluster: yes, sharedStorage: yes, compatibilityMode: no,
              processors: [{maker: amd, generation: Rome}, {maker: amd, generation: Milan}]}
            """),
    ADDED_HOST("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}}
            have: {$workload, $owned, hosts: 2, hostMemory: 96GB, oneCluster: yes, sharedStorage: yes, buy: [hosts],
              processors: [{maker: intel, generation: Ice Lake}]}
            """),
    NEW_SECOND_SITE("""
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {$workload, $owned, hosts: $hosts, hostMemory: 256GB, oneCluster: yes, sharedStorage: yes, secondSite: no,
              initialReplicationWindow: 8h}
            """);

    private final String template;

    CustomerCase(String template) {
        this.template = template;
    }

    /// Returns a scenario; with seed 0, a cluster of any size has two nodes.
    Scenario scenario(int seed) {
        var random = new SplittableRandom(seed);
        String workload = "vmCount: " + random.nextInt(4, 9) + ", vcpus: 16, vmMemory: " + random.nextInt(100, 130)
                + "GB, vmStorage: " + random.nextInt(1_200, 5_000) + "GB, writes: " + random.nextInt(1, 5)
                + "MB/s, growthPercent: " + 10 * random.nextInt(4) + ", guestBoot: 45s, domain: yes";
        return Scenario.of(
                "test.yaml",
                "format: faultline/scenario/1\npolicy: {headroomPercent: 20, allowCloudServices: no}\n"
                        + template.replace("$workload", workload)
                                .replace("$hosts", String.valueOf(2 + seed % 3))
                                .replace(
                                        "$owned",
                                        "windows: 2022, datacenterEdition: yes, hostCores: 16, storageNetwork: 25Gbit/s, witness: no"));
    }
}
