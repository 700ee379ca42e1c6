package io.faultline.planning.environment;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.simulation.DesignBlueprint;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Small inventories for tests.
public final class TestInventories {

    public static final long GB = 1L << 30;
    public static final Scenario NO_ANSWERS = new Scenario("", Map.of(), Holdings.UNKNOWN, List.of());

    private TestInventories() {}

    public static InventoryHost host(String name, String cluster, long gigabytes) {
        return new InventoryHost(
                name, cluster, "", gigabytes * GB, "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz", 2, 64, 128, true);
    }

    public static InventoryVm vm(String name, String host, long gigabytes) {
        return vm(name, host, gigabytes * GB, InventoryVm.Status.RUNNING, InventoryVm.Settings.UNKNOWN);
    }

    public static InventoryVm vm(
            String name, String host, @Nullable Long memory, InventoryVm.Status status, InventoryVm.Settings settings) {
        var disks = new InventoryVm.Disks(100 * GB, 40 * GB, null, "");
        return new InventoryVm(name, host, "", status, memory, 2, disks, null, "Windows Server 2022", settings);
    }

    public static Inventory of(List<InventoryHost> hosts, List<InventoryVm> vms) {
        return new Inventory(InventorySource.RVTOOLS, List.of(), hosts, vms, List.of(), List.of());
    }

    /// Returns the cluster Prod with hosts of 256 GB and VMs of 8 GB, of which every tenth is an SQL server.
    public static Inventory cluster(int hosts, int vms) {
        return of(
                IntStream.range(0, hosts)
                        .mapToObj(host -> host("esx" + host + ".example.org", "Prod", 256))
                        .toList(),
                IntStream.range(0, vms)
                        .mapToObj(
                                vm -> vm((vm % 10 == 0 ? "SQL" : "App ") + vm, "esx" + vm % hosts + ".example.org", 8))
                        .toList());
    }

    /// Returns the environment of the largest cluster.
    ///
    /// @param scenario the keys of a scenario file after `format`
    public static Environment environment(Inventory inventory, String scenario) {
        return InventoryClusters.of(inventory)
                .environment(
                        EnvironmentOptions.DEFAULT,
                        Scenario.of("test.yaml", "format: faultline/scenario/1\n" + scenario));
    }

    /// Returns the blueprint that `import` writes.
    public static String blueprint(List<Environment> environments) {
        return DesignBlueprint.write(
                "Imported inventory",
                environments.stream().map(Environment::current).toList());
    }
}
