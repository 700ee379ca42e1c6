package io.faultline.bench;

import com.sun.management.ThreadMXBean;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.Proof;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Assesses and simulates a scenario of a given size. Prints the medians of CPU time in milliseconds and of allocated
/// megabytes: `assessmentTime assessmentMemory simulationTime simulationMemory`.
final class AdviseScaleRun {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int TIMES = 3;
    private static final List<String> KINDS = List.of("sqlServer", "fileServer", "web", "desktops", "other");

    private AdviseScaleRun() {}

    /// Takes the numbers of hosts per site, VMs and workloads.
    public static void main(String[] args) {
        Scenario scenario = scenario(Integer.parseInt(args[0]), Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        Assessor assessor = new Assessor(Advisor.shipped().warm());
        // Every size warms up on the same work, so that the compiler does not favor the larger one.
        for (int i = 0; i < 10; i++) {
            simulate(assessor.assess(scenario(8, 200, 20)).recommended());
        }
        DesignResult design = assessor.assess(scenario).recommended();
        System.out.println(measure(() -> assessor.assess(scenario)) + " " + measure(() -> simulate(design)));
    }

    private static void simulate(DesignResult design) {
        new Proof(design, ProductLimits.shipped(), 1, Proof.SEED).run();
    }

    private static String measure(Runnable work) {
        double[] millis = new double[TIMES];
        double[] megabytes = new double[TIMES];
        for (int i = 0; i < TIMES; i++) {
            long time = THREADS.getCurrentThreadCpuTime();
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            work.run();
            millis[i] = (THREADS.getCurrentThreadCpuTime() - time) / 1e6;
            megabytes[i] = (THREADS.getCurrentThreadAllocatedBytes() - bytes) / 1e6;
        }
        Arrays.sort(millis);
        Arrays.sort(megabytes);
        return millis[TIMES / 2] + " " + megabytes[TIMES / 2];
    }

    private static Scenario scenario(int hosts, int vms, int workloads) {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, """
                format: faultline/scenario/1
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 2h } }
                have: { windows: 2022, hosts: %1$d, hostMemory: 2TB, processors: [Ice Lake], sharedStorage: yes, witness: yes,
                  domain: yes, secondSite: yes, secondSiteHosts: %1$d, secondSiteHostMemory: 2TB, betweenSites: 10Gbit/s,
                  roundTrip: 20ms, azure: no, vmCount: %2$d, vmMemory: %3$dGB, writes: %4$dKB/s }
                """, hosts, vms, 8L * vms, 50L * vms));
        text.append(workloads == 0 ? "" : "workloads:\n");
        for (int i = 0; i < workloads; i++) {
            text.append(String.format(
                    Locale.ROOT,
                    "  - { name: Workload %d, kind: %s, vms: %d, needs: { siteDisaster: { rpo: %dm } } }\n",
                    i + 1,
                    KINDS.get(i % KINDS.size()),
                    vms / workloads,
                    6 + i));
        }
        return Scenario.of("bench.yaml", text.toString());
    }
}
