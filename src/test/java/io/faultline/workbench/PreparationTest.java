package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.coordination.gate.TestGates;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A bench that opens with a past.
class PreparationTest {
    private static final Prepared HALF = new Prepared(
            "Payroll, run 4",
            "hosts: [HV01, HV02]\nvms: [{ name: SQL01, on: HV01, disk: 10GB, replication: HV02 }]\n",
            List.of(
                    new Prepared.Line(SimTime.ofSeconds(400), "Invoke-Fault -PowerLoss HV01"),
                    new Prepared.Line(SimTime.ofSeconds(700), "Start-VMFailover SQL01 -ComputerName HV02"),
                    new Prepared.Line(SimTime.ofSeconds(700), "Start-VM SQL01 -ComputerName HV02")),
            SimTime.ofSeconds(710));

    @Test
    void itStandsWhereItWasToldToAndGoesOnFromThere() {
        try (TestBench bench = TestBench.inMemory()) {
            AttemptId id = new Sandboxes(bench.attempts, bench.around, TestGates.timedBy(bench.around.wall()::nanos))
                    .open(bench.person("Ann"), HALF);
            bench.restart();
            BenchView view = view(bench, id);
            assertThat(view.now()).isEqualTo(HALF.until());
            assertThat(view.pace().running()).isFalse();
            assertThat(running(view.state())).isEqualTo("SQL01@HV02 booting");
            assertThat(view.newConsole())
                    .extracting(ConsoleEntry::typed)
                    .isEqualTo(HALF.lines().stream().map(Prepared.Line::text).toList());
            bench.attempt(id).change(Pace::started);
            bench.pass(Duration.ofSeconds(36));
            assertThat(running(view(bench, id).state())).isEqualTo("SQL01@HV02");
        }
    }

    private static BenchView view(TestBench bench, AttemptId id) {
        List<BenchView> seen = new java.util.ArrayList<>();
        bench.attempt(id).subscribe(true, seen::add).close();
        return seen.getLast();
    }

    private static String running(FabricState state) {
        return String.join(
                ", ",
                state.vms().stream()
                        .filter(vm -> vm.isRunning())
                        .map(vm -> vm.id() + (vm.heartbeatOk() ? "" : " booting"))
                        .toList());
    }
}
