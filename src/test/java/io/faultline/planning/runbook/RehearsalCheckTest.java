package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.kernel.SimTime;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.RecordedScript;
import io.faultline.planning.runbook.rehearse.RehearsalCheck;
import io.faultline.planning.runbook.rehearse.RehearsalProgress;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@NullMarked
@Tag("long")
class RehearsalCheckTest {

    private static final String PATCH = "Patch a host";
    private static final String DRAIN = "Suspend-ClusterNode HV01 -Drain -Wait";
    private static final String RESTART = "Restart-Computer HV01 -Force -Wait; Start-Sleep 300";
    private static final String RESUME = "Resume-ClusterNode HV01";

    static List<ExampleRunbook> examples() {
        return Sweep.every(2, List.of(ExampleRunbook.values()));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyProcedureFailsUntilItsStepsHaveRun(ExampleRunbook example) {
        var softly = new SoftAssertions();
        for (RunbookProcedure procedure : example.runbook().procedures()) {
            if (procedure.status() == RunbookStep.Status.MANUAL) {
                continue;
            }
            var rehearsal = new ScriptedRehearsal(example.runbook(), procedure);
            softly.assertThat(rehearsal.verdict()).as(procedure.title()).startsWith("Failed");
            softly.assertThat(rehearsal.progress().done()).as(procedure.title()).isEmpty();
            for (RecordedScript script : procedure.recording().orElseThrow().scripts()) {
                RehearsalProgress progress =
                        rehearsal.type(procedure.script(script.id())).progress();
                softly.assertThat(progress.missing().get(script.id()))
                        .as(procedure.describe(script.id()))
                        .isNull();
            }
            softly.assertThat(rehearsal.verdict()).as(procedure.title()).startsWith("Passed");
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @EnumSource(names = {"NEW_POOL", "STANDALONE", "WORKGROUP", "AZURE"})
    void skippingAnyStepThatChangesSomethingFails(ExampleRunbook example) {
        var softly = new SoftAssertions();
        for (RunbookProcedure procedure : example.runbook().procedures()) {
            for (RecordedScript script :
                    procedure.recording().map(ProcedureRecording::scripts).orElse(List.of())) {
                // Validation changes nothing, a drain starts storage maintenance mode, and replication can resume
                // itself.
                boolean redundant = Stream.of(
                                "Test-Cluster",
                                "Enable-StorageMaintenanceMode",
                                "Resume-VMReplication",
                                "ResynchronizeReplicationJob")
                        .anyMatch(procedure.script(script.id())::contains);
                if (!script.id().event()
                        && !redundant
                        && !script.commands().isEmpty()
                        && procedure.steps().get(script.id().step()).disruptive()) {
                    softly.assertThat(new ScriptedRehearsal(example.runbook(), procedure)
                                    .run(text -> !text.equals(procedure.script(script.id())))
                                    .verdict())
                            .as(procedure.describe(script.id()))
                            .startsWith("Failed");
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void otherCommandsWithTheSameEffectsPass() {
        assertThat(patch().type(
                                "Get-VM -ComputerName HV01 | % { Move-ClusterVirtualMachineRole -Name $_.Name -Node HV02 }",
                                "Suspend-ClusterNode HV01", RESTART)
                        .runChecks()
                        .type(RESUME)
                        .runChecks()
                        .verdict())
                .startsWith("Passed");
    }

    @Test
    void aSkippedCheckFails() {
        ScriptedRehearsal rehearsal = patch().type(DRAIN, RESTART, RESUME);

        assertThat(rehearsal.verdict())
                .startsWith("Failed")
                .contains("Checks that were skipped or have failed: Step ")
                .doesNotContain("is not complete");
        assertThat(patch().type(DRAIN, RESTART)
                        .runChecks()
                        .type(RESUME)
                        .runChecks()
                        .verdict())
                .startsWith("Passed");
    }

    @Test
    void aRehearsalThatAnEarlierReleaseStoredCanBeFinished() {
        var json = JsonMapper.builder().build();
        Runbook runbook = ExampleRunbook.SAN.runbook();
        JsonNode stored = json.valueToTree(runbook.procedures().stream()
                .filter(procedure -> procedure.title().equals(PATCH))
                .findFirst()
                .orElseThrow());
        ((ObjectNode) stored.get("recording")).put("checksRequired", true).remove("targets");

        assertThat(new ScriptedRehearsal(runbook, json.treeToValue(stored, RunbookProcedure.class))
                        .runChecks()
                        .type(DRAIN)
                        .runChecks()
                        .type(RESTART)
                        .runChecks()
                        .type(RESUME)
                        .runChecks()
                        .verdict())
                .startsWith("Passed: 6 of 6 running");
    }

    @Test
    void theReasonNamesTheSkippedStepAndWhatItLeft() {
        assertThat(patch().type(DRAIN, RESTART).verdict())
                .startsWith("Failed")
                .contains("Not resumed: HV01.", "HV01 is paused.");
    }

    @Test
    void aRestartOutsideTheDrainDoesNotCount() {
        assertThat(patch().type(DRAIN, RESUME, RESTART, "Start-Sleep 600").verdict())
                .startsWith("Failed")
                .contains("Not restarted");
    }

    @Test
    void anAvoidableOutageFailsEvenIfEveryStepFollows() {
        // By default, the cluster live migrates the VMs of a node that shuts down.
        assertThat(patch().type(RESTART).verdict()).contains("Not drained").doesNotContain("VM outage");
        ScriptedRehearsal rehearsal = patch().type(
                        "(Get-Cluster).DrainOnShutdown = 0",
                        RESTART,
                        "Start-Sleep 600",
                        "(Get-Cluster).DrainOnShutdown = 1");

        assertThat(rehearsal.verdict()).contains("VM outage: ", "Not drained");
        assertThat(rehearsal.type(DRAIN, RESTART, RESUME).verdict())
                .startsWith("Failed")
                .contains("VM outage: ")
                .doesNotContain("is not complete");
    }

    @Test
    void damageFailsUntilItIsRepaired() {
        ScriptedRehearsal rehearsal = patch().run(_ -> true);

        assertThat(rehearsal.type("(Get-ClusterNode HV02).NodeWeight = 0").verdict())
                .startsWith("Failed")
                .contains("HV02 has no quorum vote.");
        assertThat(rehearsal.type("(Get-ClusterNode HV02).NodeWeight = 1").verdict())
                .startsWith("Passed");
    }

    @Test
    void aFailoverIsNotOverBeforeTheVmsAreOnline() {
        var rehearsal = ScriptedRehearsal.of(ExampleRunbook.SAN, "Failover after a host");

        assertThat(rehearsal.type("Invoke-Fault -PowerLoss HV01").verdict())
                .startsWith("Failed")
                .contains("Not online");
        assertThat(rehearsal.type("Start-Sleep 900").runChecks().verdict()).startsWith("Passed");
    }

    @Test
    void aSiteFailoverTypedByHandPassesOnceTheVmsRun() {
        var rehearsal = ScriptedRehearsal.of(ExampleRunbook.WORKGROUP, "Failover to the second site")
                .run(script -> script.contains("Invoke-Fault"))
                .type(
                        "$all = Get-VM -ComputerName DR01 | Sort-Object Name -Descending",
                        "$all | Start-VMFailover -Confirm:$false");

        assertThat(rehearsal.verdict()).startsWith("Failed").contains("Not started");
        assertThat(rehearsal
                        .type("$all | Start-VM", "Start-Sleep 900")
                        .runChecks()
                        .verdict())
                .startsWith("Passed");
    }

    @Test
    void aRecordingOfAnotherSimulatorGivesNoResult() {
        var check = new RehearsalCheck(
                "hosts: [HV01]", new ProcedureRecording(List.of(), SimTime.ZERO, List.of(), 42, List.of()));

        assertThat(check.verdict(Object::toString, Set.of()).kind()).isEqualTo(RehearsalVerdict.Kind.NOT_CHECKED);
    }

    private static ScriptedRehearsal patch() {
        return ScriptedRehearsal.of(ExampleRunbook.SAN, PATCH);
    }
}
