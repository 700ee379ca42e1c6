package io.faultline.ui.demo;

import io.faultline.advisor.Scenario;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.Participation;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates a workshop on an invented cluster that lacks a witness, spare memory and disaster recovery.
final class SampleWorkshopSeeder {
    private static final long GIB = 1L << 30;
    private static final String CLUSTER = "SAMPLE-CLUSTER";
    private static final String PROCESSOR = "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz";

    private static final List<VmGroup> VM_GROUPS = List.of(
            new VmGroup("SQL", 4, 64, 8, 600, 1_500),
            new VmGroup("APP", 12, 32, 4, 150, 300),
            new VmGroup("WEB", 8, 16, 2, 80, 100),
            new VmGroup("FILE", 2, 16, 4, 1_000, 700),
            new VmGroup("DC", 2, 8, 2, 60, 50));

    private static final String REQUIREMENTS = """
            format: faultline/scenario/1
            needs:
              plannedHostMaintenance: yes
              unplannedHostFailure: { rpo: 0s, rto: 10m }
              siteDisaster: { rpo: 1h, rto: 4h }
            have:
              { windows: 2025, datacenterEdition: yes, domain: yes, sharedStorage: yes, witness: no,
                clusterNetworks: 2, peakCpuCores: 60, guestBoot: 45s, decision: 15m, azure: no, copiedDisks: no,
                secondSite: yes, secondSiteHosts: 3, secondSiteHostMemory: 512GB, secondSiteHostCores: 64,
                secondSiteWindows: 2025, secondSiteStorage: 20TB, betweenSites: 500Mbit/s, roundTrip: 12ms }
            workloads:
              - name: Databases
                kind: sqlServer
                match: ['SAMPLE-SQL*']
                needs: { siteDisaster: { rpo: 15m, rto: 1h } }
            """;

    private final Facilitation facilitation;
    private final Participation participation;
    private final Workshops workshops;

    SampleWorkshopSeeder(Facilitation facilitation, Participation participation, Workshops workshops) {
        this.facilitation = facilitation;
        this.participation = participation;
        this.workshops = workshops;
    }

    /// Creates the workshop, with the caller as its facilitator.
    WorkshopId seed() {
        WorkshopId id = facilitation.create("Sample workshop");
        facilitation.importInventory(id, inventory());
        facilitation.editScenario(id, _ -> Scenario.of("the sample requirements", REQUIREMENTS));
        String invitation =
                workshops.find(id, BrowserToken.NONE).orElseThrow().invitation().orElseThrow();
        participation.join(invitation, "Sample participant 01", BrowserToken.create());
        participation.join(invitation, "Sample participant 02", BrowserToken.create());
        facilitation.addAction(id, "Choose a location for the witness", "Sample participant 01", Optional.empty());
        return id;
    }

    private static Inventory inventory() {
        List<InventoryHost> hosts = Stream.of("SAMPLE-HV01", "SAMPLE-HV02", "SAMPLE-HV03", "SAMPLE-HV04")
                .map(name -> new InventoryHost(name, CLUSTER, "", 256 * GIB, PROCESSOR, 2, 64, 128, true))
                .toList();
        List<InventoryVm> vms = new ArrayList<>();
        for (VmGroup group : VM_GROUPS) {
            for (int number = 1; number <= group.count(); number++) {
                vms.add(group.createVm(number, hosts.get(vms.size() % hosts.size())));
            }
        }
        var volume = new InventoryVolume("Volume1", CLUSTER, 12 * 1024 * GIB, null);
        return new Inventory(InventorySource.TABLE, List.of(), hosts, vms, List.of(volume), List.of());
    }

    private record VmGroup(String role, int count, int memoryGib, int processors, int diskGib, int writeKibPerSecond) {

        InventoryVm createVm(int number, InventoryHost host) {
            long diskBytes = diskGib * GIB;
            return new InventoryVm(
                    String.format(Locale.ROOT, "SAMPLE-%s%02d", role, number),
                    host.name(),
                    CLUSTER,
                    InventoryVm.Status.RUNNING,
                    memoryGib * GIB,
                    processors,
                    new InventoryVm.Disks(diskBytes, diskBytes / 2, diskBytes, ""),
                    writeKibPerSecond * 1024L,
                    "Windows Server 2022",
                    new InventoryVm.Settings(true, null, null, List.of(), List.of(), "", null));
        }
    }
}
