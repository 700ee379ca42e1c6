package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.replica.Replication;
import io.faultline.kernel.SimTime;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The order of the document, and what its procedures do when something goes wrong halfway.
@NullMarked
@Tag("long")
class RunbookSafetyTest {

    private static final RunbookPlan PLAN = RunbookOperator.plan(ExampleRunbook.TWO_SITES.scenario());

    private final RunbookOperator operator = new RunbookOperator(PLAN);

    @Test
    void disasterRecoveryStartsWithinTheFirstHundredLines() {
        assertThat(RunbookMarkdown.write(ExampleRunbook.TWO_SITES.runbook())
                        .lines()
                        .limit(100)
                        .collect(Collectors.joining("\n")))
                .containsSubsequence(
                        "not run on real hosts",
                        "## 1. Failover to the second site",
                        "Preconditions",
                        "Start-VMFailover",
                        "Hyper-V\\Start-VM");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Failover to the second site       | YES, Start-VMFailover, Start-VM, Heartbeat, Check the applications
            Cancel the failover               | Get-VMSnapshot, YES, Stop-VMFailover, YES, -VMRecoverySnapshot, Heartbeat
            Complete the failover             | YES, Complete-VMFailover
            Failover after a host failure     | quorum, Heartbeat
            Failback after a host failure     | healthy, YES, Move-Cluster, Heartbeat, YES, Resume-VMRep, Measure-VMRep
            Reverse replication               | YES, FailedOver, -TurnOff, -AsReplica, YES, -Reverse, Start-VMInitial, Measure-VMRep
            Failback to the primary site      | Replicating, YES, Stop-VM, -Prepare, not sent, -Reverse, Start-VM -VM $replica, Heartbeat, Measure-VMRep
            Planned failover                  | Replicating, YES, Stop-VM, -Prepare, not sent, -Reverse, Start-VM -VM $replica, Heartbeat, Measure-VMRep
            Failback after a planned failover | Replicating, YES, Stop-VM, -Prepare, not sent, -Reverse, Start-VM -VM $replica, Heartbeat, Measure-VMRep
            Patch a host                      | healthy, YES, -Drain, updates, still running, YES, Restart-C, rejoin, YES, Resume-C, healthy, Heartbeat
            Test failover of a clustered role | YES, Move-Cluster, Heartbeat, YES, Move-Cluster, Heartbeat
            Test failover to the second site  | YES, -AsTest, Heartbeat, Check the applications, YES, Stop-VMFailover
            """)
    void eachProcedureHasItsChecksAndConfirmations(String title, String parts) {
        assertThat(ExampleRunbook.TWO_SITES.runbook().procedures().stream()
                        .filter(procedure -> procedure.title().startsWith(title))
                        .flatMap(procedure -> procedure.steps().stream())
                        .map(step -> step.title() + step.script().replace("'YES'", ""))
                        .collect(Collectors.joining()))
                .containsSubsequence(parts.split(", ", -1));
    }

    @ParameterizedTest
    @EnumSource
    void eachProcedureHasPreconditionsOneVmListAndQualifiedCmdlets(ExampleRunbook example) {
        for (RunbookProcedure procedure : example.runbook().procedures()) {
            assertThat(procedure.preconditions()).as(procedure.title()).isNotEmpty();
            assertThat(procedure.steps().stream().map(RunbookStep::script).collect(Collectors.joining()))
                    .doesNotContainPattern("(?s)('VM\\d+'|'web1').*\\1")
                    .doesNotContainPattern("(?<!\\\\)\\b(Get|Set|New|Start|Stop|Move|Remove)-(VM|VMHost|Cluster)\\b");
        }
    }

    @Test
    void aNameThatLooksLikeACmdletIsNotQualified() {
        assertThat(PowerShellText.qualify("Get-VM 'it''s Get-VM' | Get-VMReplication"))
                .isEqualTo("Hyper-V\\Get-VM 'it''s Get-VM' | Get-VMReplication");
    }

    @Test
    void aStepRefusesTheSessionOfAnotherProcedure() {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Planned failover");

        assertThat(operator.run(failover.steps().get(2).script()))
                .hasValue("Run the first steps of this procedure first.");
    }

    @Test
    void setupAndPlannedFailoverTakeDownOneVmAtATime() {
        for (ProcedurePlan procedure : PLAN.procedures()) {
            assertThat(operator.follow(procedure)).isEmpty();
            if (procedure.kind() == Kind.SETUP || procedure.kind() == Kind.PLANNED) {
                assertThat(operator.mostDown()).as(procedure.title()).isLessThanOrEqualTo(1);
            }
        }
    }

    @Test
    void noVmIsShutDownWhileItsPartnerIsOff() {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Planned failover");
        assertThat(operator.run("Get-VM -ComputerName HV01, HV02, HV03 | Where-Object Name -eq VM02 | Stop-VM"))
                .isEmpty();

        assertThat(operator.follow(failover).toString()).contains("Failed for: VM02 (No heartbeat.)");
        assertThat(operator.mostDown()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Start-VMFailover -VM $vm",
                "Start-VMFailover -VM $replica",
                "Hyper-V\\Start-VM -VM $replica",
                "Set-VMReplication"
            })
    void aPlannedFailoverThatFailsHalfwayLeavesEveryVmRunningAndCanBeResumed(String command) {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Planned failover");

        assertThat(operator.refusing(command, "VM02").follow(failover).toString())
                .contains("Failed for: VM02 (Refused.)");
        assertThat(operator.running()).hasSize(6).doesNotHaveDuplicates();
        assertThat(operator.run("Start-Sleep 600")).isEmpty();
        assertThat(operator.editing(script -> script).follow(failover)).isEmpty();
    }

    @Test
    void aVmStartsWhereItWasUnlessItsLastChangesArrived() {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Planned failover");
        operator.editing(
                script -> script.replace(
                        "-Prepare -Confirm:$false",
                        "-Prepare -Confirm:$false -AsJob -OutVariable job; Invoke-Fault -PowerLoss DR01, DR02; $job | Wait-Job"));

        assertThat(operator.follow(failover).toString()).contains("Failed for: VM01 (The last changes were not sent.)");
        assertThat(operator.running()).hasSize(6);
    }

    @Test
    void disasterRecoveryContinuesWithoutOneReplicaServer() {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Failover to the second site");
        List<String> remaining = operator.state().vms().stream()
                .filter(vm -> vm.owner().name().equals("DR02"))
                .map(vm -> vm.id().title())
                .filter(name -> !name.endsWith("Test"))
                .toList();
        assertThat(operator.run("Invoke-Fault -PowerLoss DR01")).isEmpty();

        assertThat(operator.follow(failover).toString()).contains("its host does not answer");
        assertThat(operator.running()).isNotEmpty().hasSameElementsAs(remaining);
    }

    @Test
    void oneVmCanReturnToAnEarlierRecoveryPoint() {
        ProcedurePlan failover = operator.advanceTo(PLAN, "Failover to the second site");
        ProcedurePlan cancel = PLAN.procedures().get(PLAN.procedures().indexOf(failover) + 1);
        assertThat(operator.run("Start-Sleep 14400")).isEmpty();
        assertThat(operator.follow(failover)).isEmpty();
        SimTime latest = recoveryPoint("VM02");
        SimTime other = recoveryPoint("VM01");

        assertThat(selecting(99).follow(cancel).toString())
                .contains("Failed for: VM02 (No recovery point is that old.)");
        assertThat(selecting(2).follow(cancel).toString()).doesNotContain("Failed for");

        assertThat(latest.isAfter(recoveryPoint("VM02").plus(Duration.ofHours(1))))
                .isTrue();
        assertThat(recoveryPoint("VM01")).isEqualTo(other);
        assertThat(operator.running()).hasSize(6);
    }

    private RunbookOperator selecting(int hoursAgo) {
        return operator.editing(script -> script.replaceAll("Read-Host 'Name.*", "'vm02'")
                .replaceAll(
                        "Read-Host 'Last.*", "(Get-Date).AddHours(-" + hoursAgo + ").ToString('yyyy-MM-dd HH:mm:ss')"));
    }

    private SimTime recoveryPoint(String name) {
        return operator.state()
                .vmsCalled(name)
                .findFirst()
                .flatMap(vm -> operator.state().replicas().of(vm.id()))
                .map(Replication::failover)
                .orElseThrow()
                .point();
    }
}
