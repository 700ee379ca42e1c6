package io.faultline.planning.environment;

import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;

/// Environments with the sizes and names of a real inventory: unequal hosts, and long and awkward VM names.
public final class LargeEnvironments {
    private static final List<String> NAMES = List.of(
            "SQLPRD%04d",
            "web-frontend-%04d.shop.example.org",
            "Müller's Buchhaltung %04d",
            "APP%04d",
            "Citrix VDA \"Gold\" %04d (restored 2026-03-14, do not delete) copy",
            "東京-ファイル-%04d",
            "dc%04d");
    private static final int[] VM_GIGABYTES = {2, 4, 4, 8, 8, 8, 16, 16, 32, 64};
    private static final long[] HOST_GIGABYTES = {768, 1_024, 1_536};
    private static final int VOLUMES = 30;

    private LargeEnvironments() {}

    public static String vmName(int index) {
        return String.format(Locale.ROOT, NAMES.get(index % NAMES.size()), index);
    }

    public static String hostName(int index) {
        return String.format(Locale.ROOT, "fra-esx-prod-%02d", index + 1);
    }

    /// VMs are dealt to the hosts in turn.
    public static String blueprint(int hosts, int vms) {
        var random = new Random(34);
        int scale = Math.ceilDiv(vms, 32 * hosts);
        List<InventoryHost> members = IntStream.range(0, hosts)
                .mapToObj(host -> TestInventories.host(hostName(host), "Prod", scale * HOST_GIGABYTES[host % 3]))
                .toList();
        List<InventoryVm> guests = IntStream.range(0, vms)
                .mapToObj(vm -> vm(vm, hostName(vm % hosts), random))
                .toList();
        return TestInventories.blueprint(List.of(InventoryClusters.of(TestInventories.of(members, guests))
                .environment(EnvironmentOptions.DEFAULT, TestInventories.NO_ANSWERS)));
    }

    private static InventoryVm vm(int index, String host, Random random) {
        long disk = (40 + random.nextInt(500)) * TestInventories.GB;
        String volume = String.format(Locale.ROOT, "DS_FRA_Tier1_LUN%02d", random.nextInt(VOLUMES));
        return new InventoryVm(
                vmName(index),
                host,
                "",
                InventoryVm.Status.RUNNING,
                VM_GIGABYTES[random.nextInt(VM_GIGABYTES.length)] * TestInventories.GB,
                2,
                new InventoryVm.Disks(disk, disk / 2, null, volume),
                null,
                "Windows Server 2022",
                InventoryVm.Settings.UNKNOWN);
    }
}
