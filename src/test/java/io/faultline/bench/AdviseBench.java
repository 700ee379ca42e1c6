package io.faultline.bench;

import io.faultline.advisor.ReviewRun;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// The time of a what-if answer and of a review, and how an assessment and its simulation grow with the scenario.
final class AdviseBench {
    static final String SCENARIO = "src/test/resources/advisor/payroll.yaml";

    private AdviseBench() {}

    static void run(Options options) throws IOException, InterruptedException {
        if (options.has("--visible-failure")) {
            AdviseComparison.run(options);
            return;
        }
        WhatIfBench.run(options);
        if (options.has("--what-if")) {
            return;
        }
        AdviseComparison.run(options);
        double[] run = FreshJvm.medians(ReviewRun.class, SCENARIO);
        Table table = new Table("review, µs", "assessment of all designs, ms");
        table.row(run[0], run[1] / 1e3);
        table.print();
        growth("10 x the workloads", List.of(8, 400, 20), List.of(8, 400, 200));
        growth("10 x the VMs and hosts", List.of(6, 750, 0), List.of(60, 7_500, 0));
    }

    /// @param small hosts per site, VMs and workloads
    private static void growth(String what, List<Integer> small, List<Integer> large)
            throws IOException, InterruptedException {
        List<String> figures = List.of("assessment, ms", "assessment, MB", "simulation, ms", "simulation, MB");
        Table table = new Table(Stream.concat(Stream.of("hosts, VMs, workloads"), figures.stream())
                .toArray(String[]::new));
        double[] before = FreshJvm.medians(1, AdviseScaleRun.class, small.toArray());
        double[] after = FreshJvm.medians(1, AdviseScaleRun.class, large.toArray());
        table.row(small, before[0], before[1], before[2], before[3]);
        table.row(large, after[0], after[1], after[2], after[3]);
        table.print();
        for (int i = 0; i < figures.size(); i++) {
            Goal.report(what + ": " + figures.get(i), after[i] / before[i]);
        }
    }
}
