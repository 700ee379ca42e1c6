package io.faultline.planning.runbook;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Unplanned failover with Hyper-V Replica, and the two ways to end it. Every step continues past a failed VM.
final class ReplicaDisasterProcedures {

    private static final String START = "if ($vm.State -ne 'Running') { Start-VM -VM $vm }";

    private final ReplicaSetSteps common;
    private final RunbookContext context;
    private final ReplicaSet set;
    private final boolean hasHistory;
    private final UnaryOperator<String> cancelTitle;
    private final UnaryOperator<String> completeTitle;

    ReplicaDisasterProcedures(ReplicaSetSteps common) {
        this.common = common;
        context = common.context();
        set = common.set();
        hasHistory = common.listedVms().stream()
                .anyMatch(vm -> context.replication(vm).settings().recoveryHistory() > 0);
        cancelTitle = common.away("Cancel the failover", hasHistory ? " or select a recovery point" : "");
        completeTitle = common.away("Complete the failover", "");
    }

    List<ProcedurePlan> all() {
        Kind kind = set.local() ? Kind.HOST_FAILURE : Kind.SITE_FAILURE;
        return List.of(failover(kind), cancel(kind), complete(kind));
    }

    private ProcedurePlan failover(Kind kind) {
        List<StepPlan> steps = common.perBatch(this::failOverToLatest);
        steps.getFirst().note(DomainControllerProcedure.startFirst(context, common.listedVms()));
        context.afterDecision(
                steps.getFirst(),
                "Power fails at " + (set.local() ? set.primaryHosts().getFirst() : common.origin()) + ".",
                "Invoke-Fault -PowerLoss " + common.failedHosts());
        DomainControllerProcedure.checkBeforeFailover(context).ifPresent(steps::addFirst);
        steps.addAll(common.perBatch(this::awaitHeartbeats));
        steps.add(checkApplications());
        return common.procedure(
                        kind,
                        common.away("Failover", ""),
                        "These steps start the replicas, strictest tier first. Changes that were not yet replicated are lost. "
                                + "If a step fails for some VMs, continue with the next step, and run it again for them later.",
                        steps)
                .requiring(
                        "You have confirmed that " + common.origin()
                                + " is down, not just unreachable. Otherwise, the VMs would run twice.",
                        "The failed hosts stay off or disconnected from clients, because their outdated VMs can start when power returns.",
                        "You can sign in to the Replica servers without " + common.origin()
                                + ". Remove any that are down from the host list.",
                        DomainControllerProcedure.failoverPrecondition(context),
                        hasHistory
                                ? "The latest data is usable. After corruption or ransomware, go to \""
                                        + common.printed(cancelTitle) + "\"."
                                : "")
                .measuring(
                        set.vms(),
                        set.local() ? Need.UNPLANNED_HOST_FAILURE : Need.SITE_DISASTER,
                        Technology.HYPER_V_REPLICA);
    }

    private StepPlan checkApplications() {
        return common.checkApplications("before you redirect the clients")
                .note("If they work, go to \"" + common.printed(completeTitle) + "\". If not, go to \""
                        + common.printed(cancelTitle) + "\".");
    }

    private StepPlan failOverToLatest(VmBatch batch) {
        return failOver(
                common.step("Fail over", batch, common.replica()),
                batch,
                "if ($vm.ReplicationState -notlike 'FailedOver*') { Start-VMFailover -VM $vm -Confirm:$false }");
    }

    private StepPlan failOverToSelected(VmBatch batch) {
        StepPlan step = common.step("Fail over to a recovery point of", batch, common.replica())
                .note("Each VM uses its last recovery point up to the time that you enter.")
                .run("$time = Read-Host 'Last good time (yyyy-MM-dd HH:mm:ss), or press Enter for the latest data'")
                .run("if ($time) { $time = [datetime]$time }");
        return failOver(step, batch, """
                if ($vm.ReplicationState -like 'FailedOver*') {
                    Write-Host "$name has already failed over, and keeps its recovery point."
                } elseif ($time) {
                    $points = Get-VMSnapshot -VM $vm | Where-Object SnapshotType -like '*Replica' | Sort-Object CreationTime
                    $point = $points | Where-Object CreationTime -lt $time.AddSeconds(1) | Select-Object -Last 1
                    if (-not $point) { throw 'No recovery point is that old.' }
                    Start-VMFailover -VMRecoverySnapshot $point -Confirm:$false
                } else {
                    Start-VMFailover -VM $vm -Confirm:$false
                }""");
    }

    /// A forgotten test copy holds the memory that the replica needs, so it is deleted first.
    private StepPlan failOver(StepPlan step, VmBatch batch, String statement) {
        return step.note("Test copies are deleted first.")
                .confirm()
                .forEach(common.replicas(batch).run(ReplicaProcedures.DELETE_TEST_COPY, statement, START))
                .expect(
                        "Each VM has failed over and is running.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state,
                                vm,
                                found -> found.failover() != null
                                        && state.vm(found.replica()).isRunning()));
    }

    private StepPlan awaitHeartbeats(VmBatch batch) {
        return common.step("Wait for", batch, common.replica())
                .run("$start = Get-Date")
                .forEach(common.replicas(batch)
                        .run(
                                "if ($vm.State -eq 'Off') { throw 'The VM is off.' }",
                                VmLoop.awaitHeartbeat("Find-VM $name $replicaHosts", context.startLimit())
                                        + " -Since $start"))
                .expect(
                        "Each VM is running and its heartbeat is OK.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasCopy(state, vm, set.replicaHosts(), Vm::heartbeatOk));
    }

    private ProcedurePlan cancel(Kind kind) {
        List<StepPlan> steps = new ArrayList<>();
        if (hasHistory) {
            steps.addAll(common.perBatch(batch -> common.step("List the recovery points of", batch, common.replica())
                    .forEach(
                            common.replicas(batch)
                                    .run(
                                            "Get-VMSnapshot -VM $vm | Where-Object SnapshotType -like '*Replica' | Format-Table VMName, CreationTime, SnapshotType"))
                    .expect("The recovery points of each VM are listed.", _ -> true)));
        }
        steps.addAll(common.perBatch(batch -> common.expect(
                common.step("Cancel the failover of", batch, common.replica())
                        .note("This turns the VMs off and discards all changes since the failover.")
                        .run("Write-Host \"Selected VMs: $($vmNames -join ', ')\"")
                        .confirm()
                        .forEach(common.replicas(batch).run("""
                        if ($vm.ReplicationState -eq 'FailedOver' -or $vm.ReplicationMode -ne 'Replica') { throw 'There is no failover that can be canceled.' }
                        if ($vm.ReplicationState -eq 'FailedOverWaitingCompletion') { Stop-VMFailover -VM $vm }
                        """)),
                "Each VM is a replica again, and is off.",
                batch,
                found -> found.failover() == null)));
        steps.getFirst()
                .define("""
                $only = Read-Host 'Name of one VM, or press Enter for all VMs'
                if ($only) { $vmNames = @($vmNames | Where-Object { $_ -eq $only }) }
                if (-not $vmNames) { throw "$only is not in the VM list." }"""
                        + (common.batches().size() == 1
                                ? ""
                                : "\n$vmTable = @($vmTable | Where-Object { $vmNames -ccontains $_.Name })"));
        steps.add(StepPlan.manual(
                "Decide where the VMs run",
                common.primary().location(),
                "To return to " + common.origin()
                        + ", start the VMs there, run Resume-VMReplication for each, and stop here. To fail over again, leave them off and continue.",
                "No VM runs twice."));
        steps.addAll(common.perBatch(hasHistory ? this::failOverToSelected : this::failOverToLatest));
        steps.addAll(common.perBatch(this::awaitHeartbeats));
        steps.add(checkApplications());
        return common.procedure(
                        kind,
                        cancelTitle,
                        "Use these steps only if the failover was a mistake or its data is unusable. They apply to one VM or to all."
                                + (hasHistory
                                        ? ""
                                        : " The design keeps no earlier recovery points, so older data must come from a backup."),
                        steps)
                .requiring(
                        "The failover has not been completed.",
                        "The primary VMs are off.",
                        "Nobody needs the data that was written since the failover.");
    }

    private ProcedurePlan complete(Kind kind) {
        return common.procedure(
                        kind,
                        completeTitle,
                        "This deletes the other recovery points and cannot be undone.",
                        common.perBatch(batch -> common.expect(
                                common.step("Complete the failover of", batch, common.replica())
                                        .confirm()
                                        .forEach(common.replicas(batch)
                                                .run(
                                                        "if ($vm.ReplicationState -eq 'FailedOver') { return }",
                                                        "if ($vm.Heartbeat -notlike 'Ok*') { throw 'No heartbeat. Its recovery points are kept.' }",
                                                        "Complete-VMFailover -VM $vm -Confirm:$false")),
                                "Each VM is in the state FailedOver.",
                                batch,
                                found -> found.ends().replica() == ReplicationState.FAILED_OVER)))
                .requiring("The VMs have failed over, and the application owners accept their data.");
    }
}
