package io.faultline.bench;

import io.faultline.cli.Main;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// All 22 single-host failures of a cluster with 685 VMs against one `simulate` of one of them, each as a whole fresh
/// process. The goal is a ratio of at most 5.
final class FailureSweepBench {
    private static final int HOSTS = 22;
    private static final int VMS = 685;
    private static final long GB = TestInventories.GB;

    /// A median of 8 GB and a few large VMs, as in real inventories.
    private static final int[] VM_GIGABYTES = {2, 2, 4, 4, 4, 4, 4, 4, 6, 8, 8, 8, 8, 8, 8, 8, 12, 16, 16, 16};

    private FailureSweepBench() {}

    static void run(Options options) throws IOException, InterruptedException {
        Environment environment = environment();
        Path script = Files.createTempFile("faultline-sweep", ".yaml");
        try {
            Files.writeString(
                    script,
                    "blueprint:\n"
                            + TestInventories.blueprint(List.of(environment)).indent(2)
                            + "script:\n  - at 10s Invoke-Fault -PowerLoss "
                            + environment.hosts().getFirst().name() + "\n  - +5m\n");
            int times = options.number("--times", FreshJvm.TIMES);
            double[] simulate = new double[times];
            double[] sweep = new double[times];
            for (int round = 0; round < times; round++) {
                simulate[round] = seconds(Main.class, "simulate", script);
                sweep[round] = seconds(SweepRun.class);
            }
            var table = new Table("22 hosts, 685 VMs", "median, seconds");
            table.row("simulate, one host failure", median(simulate));
            table.row("sweep, all host failures", median(sweep));
            table.print();
            Goal.report("22 host failures to one cold simulate", median(sweep) / median(simulate));
        } finally {
            Files.delete(script);
        }
    }

    private static double seconds(Class<?> main, Object... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        FreshJvm.output(List.of(), System.getProperty("java.class.path"), main, arguments);
        return (System.nanoTime() - start) / 1e9;
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    private static Environment environment() {
        var random = new Random(VMS);
        List<InventoryHost> hosts = IntStream.range(0, HOSTS)
                .mapToObj(host -> TestInventories.host("esx" + host, "Prod", host % 3 == 0 ? 512 : 384))
                .toList();
        List<InventoryVm> vms = new ArrayList<>();
        for (int vm = 0; vm < VMS; vm++) {
            long gigabytes = vm % 50 == 0 ? 32L << (vm / 50 % 3) : VM_GIGABYTES[random.nextInt(VM_GIGABYTES.length)];
            long disk = (40 + random.nextInt(500)) * GB;
            vms.add(new InventoryVm(
                    "Server " + vm,
                    hosts.get(vm % HOSTS).name(),
                    "Prod",
                    InventoryVm.Status.RUNNING,
                    gigabytes * GB,
                    4,
                    new InventoryVm.Disks(disk, disk / 2, null, "Datastore" + vm % 30),
                    null,
                    "Windows Server 2022",
                    InventoryVm.Settings.UNKNOWN));
        }
        return TestInventories.environment(TestInventories.of(hosts, vms), "needs: {}");
    }

    /// Resolves the inventory, fails every host, and prints how many VMs returned.
    static final class SweepRun {
        private SweepRun() {}

        public static void main(String[] arguments) {
            var sweep = new FailureSweep(AnalysisSubject.current(environment()));
            long returned = sweep.failures().stream()
                    .filter(failure -> failure.kind() == SingleFailure.Kind.HOST)
                    .flatMap(failure -> sweep.run(failure).interrupted().stream())
                    .filter(VmOutcome::isRecovered)
                    .count();
            if (returned != VMS) {
                throw new IllegalStateException("Each VM should return once, but " + returned + " did.");
            }
            System.out.println(returned);
        }
    }
}
