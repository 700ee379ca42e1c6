package io.faultline.planning.runbook;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Scenarios with an inventory of the clusters Prod and Recovery.
final class TwoSiteScenarios {

    static final String REPLICATED = """
            needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {windows: 2022, secondSiteWindows: 2022, sharedStorage: yes, azure: no, roundTrip: 30ms,
              betweenSites: 1Gbit/s, writes: 1MB/s}
            """;
    static final String JOINED = """
            needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 0s, rto: 10m}}
            have: {windows: 2022, secondSiteWindows: 2022, sharedStorage: yes, azure: no, roundTrip: 2ms,
              decision: 30m, datacenterEdition: yes, betweenSites: 10Gbit/s, writes: 1MB/s}
            """;

    private static final List<String> TARGETS = List.of(
            "", "target: replace", "target: {storage: s2d}", "target: {strategy: extend, hosts: 4}", "target: keep");

    private TwoSiteScenarios() {}

    static Scenario random(long seed) {
        var random = new SplittableRandom(seed);
        return of(
                random.nextInt(3) == 0 ? InventorySource.RVTOOLS : InventorySource.COLLECTOR,
                random.nextInt(2, 4),
                random.nextInt(4),
                (random.nextInt(3) == 0 ? JOINED : REPLICATED) + TARGETS.get(Math.floorMod(seed, TARGETS.size())));
    }

    static Scenario of(InventorySource source, int hostsPerSite, int replicas, String answers) {
        List<InventoryHost> hosts = new ArrayList<>();
        for (int index = 0; index < hostsPerSite; index++) {
            hosts.add(TestInventories.host("hv" + index, "Prod", 256));
            hosts.add(TestInventories.host("dr" + index, "Recovery", 256));
        }
        List<InventoryVm> vms = new ArrayList<>();
        for (int index = 0; index < 5; index++) {
            boolean replicated = index < replicas && !source.isVmware();
            var settings = new InventoryVm.Settings(
                    true,
                    index == 1 ? 3000 : 2000,
                    null,
                    List.of(),
                    List.of(),
                    replicated ? "dr0" : "",
                    replicated ? 300 : null);
            vms.add(TestInventories.vm(
                    "App" + index, "hv" + index % hostsPerSite, 8L << 30, InventoryVm.Status.RUNNING, settings));
        }
        return InventoryClusters.of(new Inventory(source, List.of(), hosts, vms, List.of(), List.of()))
                .environment(
                        new EnvironmentOptions("Prod", false, "Recovery"),
                        Scenario.of("test.yaml", "format: faultline/scenario/1\n" + answers))
                .scenario();
    }
}
