package io.faultline.planning.runbook;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.testing.SharedAssessments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// One small design of each kind. Its runbook is run once for all tests.
enum ExampleRunbook {
    SAN("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 2m}}
            have: {%s, hosts: 2, sharedStorage: yes, oneCluster: yes, witness: no, guestBoot: 45s, compatibilityMode: no,
              processors: [{maker: amd, generation: Rome}, {maker: amd, generation: Milan}]}
            """),
    NEW_SAN("""
            needs: {unplannedHostFailure: yes}
            have: {%s, hosts: 2, sharedStorage: yes, oneCluster: no, witness: no, azure: no}
            """),
    NEW_POOL("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes, noExternalSan: yes}
            have: {%s, hosts: 3, localDrives: yes, sharedStorage: no, oneCluster: no}
            """),
    NEW_NESTED("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes}
            have: {%s}
            target: {hosts: 2, storage: s2d, resiliency: nestedMirrorAcceleratedParity}
            """),
    ADDED_NODE("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes}
            have: {%s, hosts: 2, sharedStorage: yes, oneCluster: yes}
            target: {strategy: extend, hosts: 3}
            """),
    STANDALONE("""
            needs: {plannedHostMaintenance: yes}
            have: {%s, hosts: 2, sharedStorage: no, localDrives: no, oneCluster: no, authentication: CredSSP}
            """),
    WORKGROUP("""
            needs: {siteDisaster: {rpo: 15m, rto: 1h}}
            have: {%s, hosts: 1, domain: no, sharedStorage: no, secondSite: yes, secondSiteHosts: 1, roundTrip: 30ms,
              secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s, azure: no}
            """),
    LOCAL_REPLICA("""
            needs: {unplannedHostFailure: {rpo: 15m, rto: 1h}}
            have: {%s, hosts: 2, sharedStorage: no, localDrives: no, oneCluster: no}
            """),
    TWO_SITES("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 3m}, siteDisaster: {rpo: 15m, rto: 1h},
              plannedSiteMove: {rto: 4h}}
            workloads: [{name: SQL, kind: sqlServer, vms: 2, memory: 16GB}]
            have: {%s, hosts: 3, sharedStorage: yes, oneCluster: yes, secondSite: yes, secondSiteHosts: 2, azure: no,
              secondSiteHostMemory: 256GB, betweenSites: 500Mbit/s, roundTrip: 20ms, recoveryPoints: 4, domain: yes,
              processors: [{maker: intel, generation: Ice Lake}, {maker: intel, generation: Skylake}]}
            """),
    MIXED_PROCESSORS("""
            needs: {unplannedHostFailure: yes}
            have: {%s, hosts: 2, sharedStorage: yes, oneCluster: yes,
              processors: [{maker: intel, generation: Ice Lake}, {maker: intel, generation: Skylake}]}
            """),
    STRETCH("""
            needs: {siteDisaster: {rpo: 0s, rto: 10m}}
            have: {%s, hosts: 3, sharedStorage: yes, stretched: yes, copiedDisks: yes, secondSite: yes,
              secondSiteHosts: 2, roundTrip: 2ms, betweenSites: 10Gbit/s}
            """),
    CAMPUS("""
            needs: {siteDisaster: {rpo: 0s, rto: 10m}, noExternalSan: yes}
            have: {%s, hosts: 2, sharedStorage: no, localDrives: yes, capacityMedia: SSD, secondSite: yes,
              secondSiteHosts: 2, secondSiteHostMemory: 256GB, roundTrip: 0ms, betweenSites: 25Gbit/s}
            """),
    AZURE("""
            needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 1h}}
            workloads: [{name: Gold, match: ['SQL*']}]
            have: {windows: 2022, sharedStorage: yes, secondSite: no, azure: yes, toAzure: 1Gbit/s, writes: 2MB/s}
            """),
    TWO_CLUSTERS("""
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: {rpo: 10m, rto: 1h}}
            workloads: [{name: "Gold ``` <b> it’s", match: ['SQL*']}]
            have: {windows: 2022, secondSiteWindows: 2022, sharedStorage: yes, witness: yes, azure: no,
              roundTrip: 30ms, betweenSites: 1Gbit/s, writes: 2MB/s}
            """);

    /// The VMs of the examples that have an inventory.
    static final List<String> NAMES = List.of(
            "SQL[12]",
            "SQL1",
            "SQL*",
            "*",
            "web?",
            "web1",
            "$(throw 'x')",
            "a`nb",
            "O'Brien",
            "it’s ‘x‚ y‛",
            "“q” \"r\"",
            "```",
            "~~~ ````",
            "a@b",
            "x/y\\z: <i>|",
            "-Name",
            "Größe %s");

    private static final String SIZES = "windows: 2025, datacenterEdition: yes, hostMemory: 256GB, vmCount: 6, "
            + "vmMemory: 48GB, vmStorage: 300GB, writes: 1MB/s, storageNetwork: 25Gbit/s";
    private static final Map<ExampleRunbook, Runbook> RESULTS = new ConcurrentHashMap<>();

    private final String answers;

    ExampleRunbook(String answers) {
        this.answers = answers;
    }

    Scenario scenario() {
        return this == AZURE || this == TWO_CLUSTERS
                ? TestInventories.environment(inventory(), answers).scenario()
                : Scenario.of("test.yaml", "format: faultline/scenario/1\n" + answers.replace("%s", SIZES));
    }

    Runbook runbook() {
        return RESULTS.computeIfAbsent(this, _ -> run(scenario()));
    }

    static Runbook run(Scenario scenario) {
        return RunbookRun.complete(scenario, SharedAssessments.of(scenario).recommended(), ProductLimits.shipped());
    }

    /// One VM each has a suspended replica, no automatic start, one possible owner, and no clustered role.
    private Inventory inventory() {
        List<InventoryHost> hosts = new ArrayList<>(
                List.of(TestInventories.host("hv0", "Prod", 256), TestInventories.host("hv1", "Prod", 256)));
        if (this == TWO_CLUSTERS) {
            Stream.of("dr0", "dr1", "dr2").forEach(name -> hosts.add(TestInventories.host(name, "Recovery", 64)));
        }
        List<InventoryVm> vms = new ArrayList<>();
        for (String name :
                Stream.concat(NAMES.stream(), Stream.of("n".repeat(70))).toList()) {
            int index = vms.size();
            boolean replicated = this == TWO_CLUSTERS && index == 0;
            var settings = new InventoryVm.Settings(
                    index != 3,
                    index == 1 ? 0 : 2000,
                    null,
                    index == 2 ? List.of("hv0") : List.of(),
                    List.of(),
                    replicated ? "dr0" : "",
                    replicated ? 900 : null);
            vms.add(new InventoryVm(
                    name,
                    "hv" + index % 2,
                    "Prod",
                    InventoryVm.Status.RUNNING,
                    8L << 30,
                    2,
                    new InventoryVm.Disks(20L << 30, null, null, ""),
                    null,
                    "",
                    settings,
                    "",
                    null,
                    replicated ? new InventoryVm.Replication("Suspended", "Warning", null, "") : null,
                    null));
        }
        return new Inventory(InventorySource.COLLECTOR, List.of(), hosts, vms, List.of(), List.of());
    }
}
