package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.Shell;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.lab.Variant;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.view.Aid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class WindowsOnlyConsoleTest {
    private static WindowsOnlyLabs labs;

    @BeforeAll
    static void copyLabs(@TempDir Path folder) throws IOException {
        labs = WindowsOnlyLabs.in(folder);
    }

    @Test
    void everyWayToReadAnErrorHasTheWindowsTextWithoutTheDiagnosis() {
        String move = "Move-ClusterVirtualMachineRole SQL01 -Node HV01 -MigrationType Live";
        try (var withheld = WindowsOnlyLabs.open(labs.withheld(), Mode.CHALLENGE, "memory");
                var explained = WindowsOnlyLabs.open(labs.explained(), Mode.CHALLENGE, "memory")) {
            for (String line : List.of(
                    "(Get-WinEvent -ComputerName HV02 -LogName System).Message",
                    "(Get-EventLog System -ComputerName HV02).Message",
                    "Get-ClusterLog -Node HV02",
                    move,
                    "$Error[0] | Format-List *",
                    "try { " + move + " -ErrorAction Stop } catch { $_.Exception.Message; $_.FullyQualifiedErrorId }",
                    "(Compare-VM SQL01 -ComputerName HV02 -DestinationHost HV01).Incompatibilities | Format-List *")) {
                assertThat(withheld.run(line))
                        .as(line)
                        .contains("Insufficient system resources")
                        .doesNotContain("32 GB", "NotEnoughMemory");
                // Logs have the wording of Windows in every lab.
                assertThat(explained.run(line).contains("requires 32 GB"))
                        .as(line)
                        .isEqualTo(!line.matches(".*Get-(WinEvent|EventLog|ClusterLog).*"));
            }
            String drain = "Suspend-ClusterNode HV02 -Drain -Wait";
            assertThat(withheld.run(drain)).contains("roles were not moved").doesNotContain("32 GB");
            assertThat(explained.run(drain)).contains("32 GB");
        }
    }

    @Test
    void simulatorCmdletsAreUnavailableButHelpAndWaitingRemain() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.CHALLENGE, "memory")) {
            for (String line : List.of(
                    "Invoke-Fault -PowerLoss HV01",
                    "& ('Get-Placement' + 'Report') SQL01",
                    "Invoke-Command HV01 { Get-VMProcessorMatrix SQL01 }",
                    "Get-Help Set-VMLoad")) {
                assertThat(seat.run(line)).as(line).contains("not available in an incident");
            }
            Attempt learner = seat.learner(Purpose.PRACTICE);
            assertThat(learner.submit("Get-PlacementReport SQL01").join()).isInstanceOf(Outcome.Failed.class);
            assertThat(seat.run("Get-Command *-Fault")).contains("Repair-Fault").doesNotContain("Invoke-Fault");
            assertThat(seat.run("Get-ClusterNod")).contains("Get-ClusterNode");
            learner.subscribe(_ -> {}); // the clock runs only for an open page
            assertThat(seat.run("Start-Sleep 1; 6 * 7")).contains("42");
            FabricState state = learner.look().join().state();
            assertThat(Shell.complete(state, "Invoke-F", 8, learner.consoleOptions()))
                    .isEmpty();
            assertThat(Shell.complete(state, "Invoke-F", 8)).isNotEmpty();
        }
    }

    @Test
    void theDrawIsWithheldUntilTheResultsAreReleased() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.CHALLENGE, "image")) {
            Attempt learner = seat.learner(Purpose.PRACTICE);
            Attempt unreleased = seat.learner(Purpose.WITHHELD);
            assertWithheld(learner);
            assertThat(seat.instructor().variant().toString()).contains("setup.iso");
            var _ = learner.handIn();
            seat.bench.commit();
            assertWithheld(unreleased);
            assertThat(ModeSeat.sheet(learner).handedIn()).isTrue();
            assertThat(learner.variant().toString()).contains("setup.iso");
            assertThat(learner.view().allows(Aid.MAP)).isTrue();
        }
    }

    @Test
    void anIncidentCannotBeRepairedWithAnInventedWitnessDisk() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.CHALLENGE, "memory")) {
            assertThat(seat.run("Set-ClusterQuorum -DiskWitness 'Cluster Disk 7'"))
                    .contains("could not be found");
        }
    }

    private static void assertWithheld(Attempt attempt) {
        for (BenchView view :
                List.of(attempt.look().join(), attempt.viewAt(SimTime.ZERO).join())) {
            assertThat(view.newCommands()).isEmpty();
            assertThat(view.newConsole()).isEmpty();
            assertThat(view.newEvents()).isEmpty();
            assertThat(view.pending()).isEmpty();
        }
        assertThat(attempt.variant()).isEqualTo(Variant.NONE);
        assertThat(attempt.lab().orElseThrow().toString()).doesNotContain("setup.iso", "incident.trigger");
        assertThat(attempt.snapshot()).isCompletedExceptionally();
        assertThat(attempt.view().allows(Aid.MAP) || attempt.view().allows(Aid.PAST_CAUSES))
                .isFalse();
    }
}
