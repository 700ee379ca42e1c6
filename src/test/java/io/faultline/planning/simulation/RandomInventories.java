package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.planning.environment.TestInventories.GB;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Draws small inventories with unequal hosts, awkward names and gaps, and fills a random scenario from each.
public final class RandomInventories {
    private static final List<String> HOST_NAMES = List.of(
            "HV02",
            "hv03.example.org",
            "DR01",
            "SPARE01",
            "CLU1",
            "BROKER1",
            "Azure",
            "10.0.0.7",
            "2019",
            "no",
            "null",
            "münchen-1",
            "主机",
            "Site1",
            "FS1",
            "x".repeat(64));
    private static final List<String> VM_NAMES = List.of(
            "VM01",
            "HV01",
            "CLU1",
            "BROKER1",
            "SQL 1",
            "O'Brien",
            "it’s",
            "a #1",
            "#2",
            "a: b",
            "{x}",
            "a, b",
            "$env",
            "-Name",
            "null",
            "~",
            "1e3",
            "007",
            "1KB",
            "Größe",
            "サーバー",
            "a;b",
            "(old)",
            "50%",
            "&a",
            "!b",
            "“q”",
            "Cluster Group",
            "y".repeat(70));
    private static final List<String> PROCESSORS = List.of(
            "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz",
            "Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz",
            "AMD EPYC 7543 32-Core Processor");

    private final SplittableRandom random;
    private final double gaps;

    private RandomInventories(long seed) {
        random = new SplittableRandom(~seed);
        gaps = random.nextInt(4) == 0 ? 0.2 : 0;
    }

    public static Scenario scenario(long seed) {
        return environment(seed).scenario();
    }

    public static Environment environment(long seed) {
        String answers = RandomScenarios.small(seed)
                .replace("format: faultline/scenario/1\n", "")
                .replaceAll("name: Group (\\d)", "$0, match: ['*$1*', '*a']");
        RandomInventories draw = new RandomInventories(seed);
        List<InventoryHost> hosts = draw.hosts();
        return TestInventories.environment(TestInventories.of(hosts, draw.vms(hosts)), answers);
    }

    private List<InventoryHost> hosts() {
        String cluster = random.nextInt(5) == 0 ? "" : "Prod #1";
        boolean twoSites = random.nextInt(5) == 0;
        int kinds = random.nextInt(3) == 0 ? random.nextInt(2, 4) : 1;
        List<String> names = new ArrayList<>(HOST_NAMES);
        List<InventoryHost> hosts = new ArrayList<>();
        for (int left = random.nextInt(12) == 0 ? 0 : random.nextInt(1, 7); left > 0; left--) {
            hosts.add(new InventoryHost(
                    names.remove(random.nextInt(names.size())),
                    cluster,
                    twoSites ? "Room " + left % 2 : "",
                    orGap((64L << random.nextInt(4)) * GB - random.nextInt(2) * (35L << 20)),
                    random.nextDouble() < gaps ? "" : PROCESSORS.get(random.nextInt(kinds)),
                    2,
                    orGap(8 << random.nextInt(4)),
                    null,
                    true));
        }
        return hosts;
    }

    private List<InventoryVm> vms(List<InventoryHost> hosts) {
        boolean measured = random.nextBoolean();
        int sizes = random.nextInt(4, 9);
        List<InventoryVm> vms = new ArrayList<>();
        for (int left = random.nextInt(1, 30); left > 0; left--) {
            InventoryHost host =
                    hosts.isEmpty() ? InventoryHost.named("", "") : hosts.get(random.nextInt(hosts.size()));
            vms.add(new InventoryVm(
                    VM_NAMES.get(random.nextInt(VM_NAMES.size())),
                    host.name(),
                    host.cluster(),
                    random.nextInt(8) == 0 ? InventoryVm.Status.POWERED_OFF : InventoryVm.Status.RUNNING,
                    orGap((1L << random.nextInt(sizes)) * GB),
                    2,
                    new InventoryVm.Disks(orGap(random.nextLong(0, 400) * GB), null, null, ""),
                    measured ? orGap(random.nextLong(0, 4) << random.nextInt(10, 21)) : null,
                    "",
                    InventoryVm.Settings.UNKNOWN));
        }
        return vms;
    }

    private <T> @Nullable T orGap(T value) {
        return random.nextDouble() < gaps ? null : value;
    }
}
