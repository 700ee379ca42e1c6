package io.faultline.planning.runbook;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.HostId;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.List;
import java.util.function.UnaryOperator;

/// Planned failover or failback with Hyper-V Replica, one VM at a time.
record PlannedFailoverProcedure(ReplicaSetSteps common, ReplicaSetupSteps setup) {

    private static final String CHECK = """
            $replica = Find-VM $name $to
            if ($vm.ReplicationState -eq 'PreparedForFailover') { return }  # An interrupted run continues below.
            if ($replica.ReplicationMode -eq 'Primary' -and $replica.State -eq 'Off') { return }
            if ($vm.ReplicationState -ne 'Replicating' -or $replica.ReplicationState -ne 'Replicating') { throw 'It is not replicating.' }
            if ($vm.Heartbeat -notlike 'Ok*' -and $replica.Heartbeat -notlike 'Ok*') { throw 'No heartbeat.' }
            if ((Get-VMReplication -VM $replica).TestVirtualMachine) { throw 'Delete its test copy first.' }
            """;

    /// Follows Microsoft's sequence: prepare, fail over, reverse, start. Only until the reversal can it be canceled.
    private static final String MOVE = """
            $replica = Find-VM $name $to
            if ($vm.ReplicationMode -eq 'Primary' -and $replica.State -eq 'Off') {
                try {
                    if ($vm.State -ne 'Off') { Stop-VM -VM $vm }
                    if ($vm.ReplicationState -ne 'PreparedForFailover') { Start-VMFailover -VM $vm -Prepare -Confirm:$false }
                    if ((Find-VM $name $from).ReplicationState -ne 'PreparedForFailover') { throw 'The last changes were not sent.' }
                    if ($replica.ReplicationState -eq 'Replicating') { Start-VMFailover -VM $replica -Confirm:$false }
                    <reverse>
                } catch {
                    # Cancel the failover, and start the VM where it was.
                    if ((Find-VM $name $from).ReplicationState -eq 'PreparedForFailover') {
                        Find-VM $name $to | Where-Object ReplicationState -like 'FailedOver*' | Stop-VMFailover
                        Stop-VMFailover -VM $vm
                    }
                    Find-VM $name $from | Where-Object State -eq 'Off' | Start-VM
                    throw
                }
            } elseif ($replica.ReplicationMode -ne 'Primary') { <reverse> }
            try {
                if ($replica.State -eq 'Off') { Start-VM -VM $replica }
            } catch {
                # It does not start there: fail back, and start the VM where it was.
                Start-VMFailover -VM $replica -Prepare -Confirm:$false
                Start-VMFailover -VM $vm -Confirm:$false
                try { <reverse back> } finally { Start-VM -VM $vm }
                throw
            }
            """;

    /// Returns the planned failover and its failback; none unless the design needs planned site moves.
    List<ProcedurePlan> thereAndBack() {
        return selectsSite()
                ? List.of(
                        plan(Kind.PLANNED, common.away("Planned failover", ""), false),
                        plan(Kind.PLANNED, _ -> "Failback after a planned failover", true))
                : List.of();
    }

    /// Returns the failback after an unplanned failover.
    ProcedurePlan failback() {
        return plan(Kind.FAILBACK, place -> "Failback to " + place, true);
    }

    private boolean selectsSite() {
        return !common.set().local() && common.context().uses(Need.PLANNED_SITE_MOVE, Technology.HYPER_V_REPLICA);
    }

    private ProcedurePlan plan(Kind kind, UnaryOperator<String> title, boolean back) {
        List<HostId> to = back ? common.set().primaryHosts() : common.set().replicaHosts();
        List<StepPlan> steps = common.perBatch(batch -> move(batch, to));
        steps.getFirst()
                .define(common.primary().definition())
                .define(common.replica().definition());
        steps.getFirst()
                .define(
                        selectsSite()
                                ? "if ($site -eq 'second') { $from = $primaryHosts; $to = $replicaHosts } else { $from = $replicaHosts; $to = $primaryHosts }"
                                : "$from = $replicaHosts; $to = $primaryHosts");
        String destination =
                selectsSite() ? "The destination site" : common.primary().location();
        steps.addAll(common.perBatch(batch -> ReplicationSteps.await(common.context(), batch, to, "$to", destination)));
        ProcedurePlan plan = common.procedure(
                        kind,
                        title,
                        "These steps move one VM at a time, with a short outage and no data loss, and reverse its replication.",
                        steps)
                .requiring(
                        "After an unplanned failover, \"" + common.printed(ReplicaProcedures.REVERSE_TITLE)
                                + "\" is finished.",
                        "All hosts are running, and each VM responds and is replicating.",
                        "The replicas are connected to their networks, and clients can reach them there.",
                        "The outage is announced, and you have a current backup.")
                .measuring(common.set().vms(), Need.PLANNED_SITE_MOVE, Technology.HYPER_V_REPLICA);
        return selectsSite()
                ? plan.selecting(new ProcedureParameter(
                        "Planned failover or failback between the sites",
                        "$site",
                        "Destination site",
                        List.of("primary", "second"),
                        back ? "primary" : "second"))
                : plan;
    }

    private StepPlan move(VmBatch batch, List<HostId> to) {
        String source =
                selectsSite() ? "The site where the VMs run" : common.replica().location();
        return setup.withCertificates(new StepPlan("Shut down and fail over " + batch.title(), source))
                .note(
                        "All VMs are checked first. If one cannot be moved, it is started where it was, and the step stops.")
                .forEach(VmLoop.continuing(batch).find("$from").run(CHECK))
                .confirm()
                .forEach(VmLoop.planned(batch)
                        .find("$from")
                        .run(
                                MOVE.replace("<reverse>", reverse("$replica"))
                                        .replace("<reverse back>", reverse("$vm")),
                                VmLoop.awaitHeartbeat(
                                        "Find-VM $name $to", common.context().startLimit())))
                .expect(
                        "Each VM has failed over, is the primary VM, and its heartbeat is OK.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasCopy(
                                state,
                                vm,
                                to,
                                copy -> copy.heartbeatOk()
                                        && RunbookContext.hasReplication(
                                                state, copy, found -> found.isPrimary(copy.id()))));
    }

    private String reverse(String vm) {
        return "Set-VMReplication -VM " + vm + " -Reverse" + setup.thumbprint(vm + ".ComputerName");
    }
}
