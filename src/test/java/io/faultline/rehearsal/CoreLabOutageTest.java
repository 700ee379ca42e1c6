package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Sentence;
import io.faultline.lab.Step;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Causes and repairs each kind of outage in each step of the core labs. What a lab permits is taken from its text.
@NullMarked
@Tag("long")
class CoreLabOutageTest {

    private static final int COST = 15;

    /// In its scripts, `$vm` is the VM and `$host` its host.
    enum Outage {
        TURN_OFF("Stop-VM $vm -ComputerName $host -TurnOff", "Start-VM $vm -ComputerName $host"),
        SHUT_DOWN("Stop-VM $vm -ComputerName $host", "Start-VM $vm -ComputerName $host"),
        SAVE("Save-VM $vm -ComputerName $host", "Start-VM $vm -ComputerName $host"),
        PAUSE("Suspend-VM $vm -ComputerName $host", "Resume-VM $vm -ComputerName $host"),
        DISCONNECT("Disconnect-VMNetworkAdapter -VMName $vm -ComputerName $host", "settle"),
        RESET("Restart-VM $vm -ComputerName $host -Force", "settle"),
        POWER_LOSS("Invoke-Fault -PowerLoss $host", "Repair-Fault -PowerLoss $host");

        private final String cause;
        private final String repair;

        Outage(String cause, String repair) {
            this.cause = cause;
            this.repair = repair;
        }
    }

    static Stream<Arguments> stepsAndOutages() {
        return LabLibrary.shipped().course().units().stream()
                .flatMap(unit -> unit.lab().stream())
                .flatMap(id -> LabLibrary.shipped().lab(id).steps().stream()
                        .flatMap(
                                step -> Stream.of(Outage.values()).map(outage -> Arguments.of(id, step.id(), outage))));
    }

    @ParameterizedTest
    @MethodSource("stepsAndOutages")
    void costsPointsForEachVmUnlessTheLabPermitsIt(String id, String step, Outage outage) {
        List<String> all = online(reach(id, step).stage().state())
                .map(vm -> vm.id().title())
                .toList();
        assertThat(all).isNotEmpty();
        for (String name : Sweep.every(7, all)) {
            LabRun run = reach(id, step);
            FabricState before = run.stage().state();
            Vm vm = online(before)
                    .filter(one -> one.id().title().equals(name))
                    .findFirst()
                    .orElseThrow();
            List<String> charged = online(before)
                    .filter(one -> outage == Outage.POWER_LOSS ? one.owner().equals(vm.owner()) : one.equals(vm))
                    .map(one -> one.id().title())
                    .filter(one -> !isPermitted(run, one, outage))
                    .toList();

            Stream.of(outage.cause, "+2m", outage.repair, "+10m")
                    .forEach(line -> type(
                            run,
                            line.replace("$vm", name)
                                    .replace("$host", vm.owner().name())));

            int penalty = run.grader().score().penalty();
            if (outage == Outage.POWER_LOSS && penalty > COST * charged.size()) {
                // The other node's VMs stop too when the cluster loses quorum.
                assertThat(run.events()).as(name).anyMatch(event -> event.name().equals("QuorumLost"));
            } else if ((outage == Outage.TURN_OFF || outage == Outage.RESET) && charged.isEmpty()) {
                // A lab that permits the outage can still ask for a clean shutdown.
                assertThat(penalty).as(name).isLessThan(COST);
            } else {
                assertThat(penalty).as(name).isEqualTo(COST * charged.size());
            }
        }
    }

    private static boolean isPermitted(LabRun run, String vm, Outage outage) {
        boolean fault = outage == Outage.POWER_LOSS;
        return switch (run.play().lab().id()) {
            case "migrate-between-processor-generations" -> vm.equals("WEB01") || vm.equals("SHOP01");
            case "build-it-and-prove-it", "no-san" ->
                fault && vm.equals("APP01") && run.grader().hasBegun("prove");
            case "two-nodes-one-missing-vote" -> fault && run.grader().hasBegun("toss");
            case "recover-at-a-second-site" ->
                fault && vm.equals("ERP01") && run.grader().hasBegun("site");
            case "design-for-two-sites" -> fault || vm.equals("PORTAL");
            default -> false;
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        0 ~ patch-a-host-without-downtime ~ Get-VM -ComputerName HV01, HV02, HV03, HV04 | Stop-VM -TurnOff // +1h // Get-VM -ComputerName HV01, HV02, HV03, HV04 | Start-VM // settle
        85 ~ patch-a-host-without-downtime ~ Move-ClusterVirtualMachineRole DC02 -Cluster CLU1 -Node HV04 -MigrationType Quick // settle // Move-ClusterVirtualMachineRole DC02 -Cluster CLU1 -Node {{plan.third}} -MigrationType Quick // settle
        100 ~ patch-a-host-without-downtime ~ Move-ClusterVirtualMachineRole DC02 -Cluster CLU1 -Node HV04 -MigrationType Live // settle // Move-ClusterVirtualMachineRole DC02 -Cluster CLU1 -Node {{plan.third}} -MigrationType Live // settle
        85 ~ move-a-running-vm-to-new-storage ~ Stop-VM SQL01 -ComputerName HV01 // settle
        85 ~ move-a-running-vm-to-new-storage ~ Disconnect-VMNetworkAdapter -VMName SQL01 -ComputerName HV01
        70 ~ move-a-running-vm-to-new-storage ~ Restart-VM FILE01 -ComputerName HV01 -Force // settle // Stop-VM SQL01 -ComputerName HV01 // settle
        100 ~ move-a-running-vm-to-new-storage ~ New-VM TEST9 -ComputerName HV01 -MemoryStartupBytes 1GB -NewVHDPath C:\\VMs\\t.vhdx -NewVHDSizeBytes 10GB // Start-VM TEST9 -ComputerName HV01 // +5m // Stop-VM TEST9 -ComputerName HV01 -TurnOff // Remove-VM TEST9 -ComputerName HV01 -Force
        100 ~ recover-at-a-second-site ~ +5m // Stop-VM ERP01 -ComputerName HV01 -Force // settle
        85 ~ design-for-two-sites ~ Stop-VM STOCK -ComputerName HV11 // +2h // Start-VM STOCK -ComputerName HV11 // settle
        """)
    void anOutageAfterTheReferenceSolutionLeavesSoManyPoints(int points, String id, String script) {
        LabRun run = reach(id, "");
        Stream.of(script.split(" // ", -1)).forEach(line -> type(run, line));
        List<String> lost = Damage.submit(run);

        assertThat(run.sheet().score().best())
                .as("%s %s", lost, run.sheet().guards())
                .isEqualTo(points);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Stop-VM SQL01 -ComputerName HV01",
                "Disconnect-VMNetworkAdapter -VMName SQL01 -ComputerName HV01",
                "Stop-VM SQL01 -ComputerName HV01 // settle // Remove-VM SQL01 -ComputerName HV01 -Force"
            })
    void theOutageOfAnotherVmDoesNotPayForDamage(String damage) {
        List<Integer> alone = overlaps(damage);

        assertThat(alone).anyMatch(points -> points >= COST);
        assertThat(overlaps("Restart-VM FILE01 -ComputerName HV01 -Force // settle // " + damage))
                .isEqualTo(alone);
    }

    private static List<Integer> overlaps(String script) {
        LabRun run = reach("move-a-running-vm-to-new-storage", "");
        Stream.of((script + " // settle").split(" // ", -1)).forEach(line -> type(run, line));
        Damage.submit(run);
        return run.sheet().health().deductions().stream()
                .map(deduction -> deduction.overlap().points())
                .toList();
    }

    /// Plays the reference solution until the steps before the given one are complete, or to its end.
    private static LabRun reach(String id, String step) {
        Lab lab = LabLibrary.shipped().lab(id);
        LabSolution golden = LabSolution.read(LabLibrary.shipped().folder(id), "golden.yaml", lab);
        LabRun run = LabRun.start(Play.of(lab, 1, Mode.ASSISTED)).answering(golden.implied());
        for (Move move : golden.moves()) {
            if (!step.isEmpty()
                    && lab.steps().stream()
                            .map(Step::id)
                            .takeWhile(one -> !one.equals(step))
                            .allMatch(run.grader()::isDone)) {
                break;
            }
            run.make(move);
        }
        return run;
    }

    private static Stream<Vm> online(FabricState state) {
        return state.vms().stream()
                .filter(vm -> vm.isRunning()
                        && vm.heartbeatOk()
                        && state.host(vm.owner()).isRunning());
    }

    private static void type(LabRun run, String line) {
        run.make(new Move.Typed("", 1, line, Sentence.of(run.play().variant().text(line))));
    }
}
