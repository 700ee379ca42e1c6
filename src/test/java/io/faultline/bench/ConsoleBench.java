package io.faultline.bench;

import io.faultline.console.Moment;
import io.faultline.console.ScriptRun;
import io.faultline.console.Shell;
import io.faultline.console.Variables;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Sizes;
import io.faultline.testing.VmPlan;
import java.util.Arrays;
import java.util.List;

/// What the console costs: Tab in a large fabric beside a small one, and a line beside the reading of its text.
final class ConsoleBench {
    private static final int ROUNDS = 45;
    /// A line runs through so much code that the JVM needs seconds to compile it.
    private static final int ROUNDS_OF_A_LINE = 400;

    private static final int TIMES = 100;
    private static final List<String> BEGUN = List.of(
            "Get-VM vm01",
            "Get-VM vm07999",
            "Stop-VM -Name ",
            "Get-Cl",
            "Move-ClusterGroup vm2 h",
            "Get-VM | Where-Object st");
    private static final String LINE =
            "Get-ClusterNode | Where-Object { $_.State -eq 'Up' -and $_.Name -like 'x*' } | Select-Object Name, State";

    private ConsoleBench() {}

    static void run() {
        FabricState small = fabric(4, 10);
        FabricState large = fabric(64, 8_000);
        Table tabs = new Table("Tab behind", "10 VMs, µs", "8,000 VMs, µs", "ratio");
        double few = 0;
        double many = 0;
        for (String text : BEGUN) {
            double[] tab = inTurns(
                    ROUNDS,
                    () -> Shell.complete(small, text, text.length()),
                    () -> Shell.complete(large, text, text.length()));
            tabs.row(text, tab[0] / 1e3, tab[1] / 1e3, tab[1] / tab[0]);
            few += tab[0];
            many += tab[1];
        }
        tabs.row("total", few / 1e3, many / 1e3, many / few);
        tabs.print();

        double[] line = inTurns(
                ROUNDS_OF_A_LINE,
                () -> Shell.remembers(LINE + " = 1"),
                () -> new ScriptRun(new Variables(), LINE).next(new Moment(small, SimTime.ZERO, List.of())));
        Table table = new Table("reading a line, µs", "interpreting it, µs", "ratio");
        table.row(line[0] / 1e3, line[1] / 1e3, line[1] / line[0]);
        table.print();
    }

    /// What a pass of each costs, in ns: others who use the machine bend both alike.
    private static double[] inTurns(int rounds, Runnable one, Runnable other) {
        double[] ones = new double[rounds];
        double[] others = new double[rounds];
        for (int i = 0; i < rounds; i++) {
            ones[i] = timed(one);
            others[i] = timed(other);
        }
        return new double[] {median(ones), median(others)};
    }

    private static double timed(Runnable work) {
        long begun = System.nanoTime();
        for (int n = 0; n < TIMES; n++) {
            work.run();
        }
        return (double) (System.nanoTime() - begun) / TIMES;
    }

    /// Of the warm ones.
    private static double median(double[] rounds) {
        double[] warm = Arrays.copyOfRange(rounds, rounds.length / 3, rounds.length);
        Arrays.sort(warm);
        return warm[warm.length / 2];
    }

    private static FabricState fabric(int nodes, int vms) {
        VmPlan[] plans = new VmPlan[vms];
        Arrays.setAll(plans, i -> VmPlan.vm("VM%05d".formatted(i)).on("HV%02d".formatted(1 + i % nodes)));
        return Fabrics.cluster(nodes, WindowsVersion.WS2022, Sizes.gib(1_024), plans);
    }
}
