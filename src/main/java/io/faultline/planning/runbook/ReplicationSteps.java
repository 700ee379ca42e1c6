package io.faultline.planning.runbook;

import io.faultline.advisor.facts.InitialReplication;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The steps that resume replication and wait for it, during setup and after a failure.
public final class ReplicationSteps {

    private static final Duration SHORTEST_COPY_LIMIT = Duration.ofDays(3);

    private ReplicationSteps() {}

    /// Returns the steps that repair the replication of VMs whose host has lost power.
    static List<StepPlan> repair(RunbookContext context, List<HostId> hosts) {
        List<VmBatch> batches = context.batches(replicated(context));
        return Stream.concat(
                        batches.stream().map(batch -> resume(context, batch, hosts)),
                        batches.stream().map(batch -> await(context, batch, hosts)))
                .toList();
    }

    static List<Vm> replicated(RunbookContext context) {
        return context.vms().stream()
                .filter(vm -> context.target().replicas().from(vm.id()).isPresent())
                .toList();
    }

    public static StepPlan resume(RunbookContext context, VmBatch batch, List<HostId> hosts) {
        boolean azure = replicatesToAzure(context, batch);
        return step("Resume or resynchronize the replication of ", context, batch, context.location(hosts))
                .note("VMs that are replicating are left alone. Resynchronization reads all disks of a VM.")
                .hosts(hosts)
                .confirm()
                .forEach(VmLoop.continuing(batch)
                        .group("Replicated")
                        .findPrimary("$hosts")
                        .run("""
                        if ($vm.ReplicationState -eq 'Disabled') { throw 'Replication is not enabled.' }
                        if ($vm.ReplicationState -eq 'WaitingForStartResynchronize') { RESYNCHRONIZE }
                        if ($vm.ReplicationState -in 'Suspended', 'Error') { RESUME }
                        """.replace("RESYNCHRONIZE", resynchronize(azure)).replace(
                                "RESUME",
                                azure
                                        ? "throw 'Resume its replication in Hyper-V Manager.'"
                                        : "Resume-VMReplication -VM $vm")))
                .expect(
                        "Each VM is replicating or resynchronizing.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state, vm, found -> found.isReplicating() || found.isComparing()));
    }

    /// Returns a step that waits until the VMs on some hosts replicate and have sent their backlog.
    public static StepPlan await(RunbookContext context, VmBatch batch, List<HostId> hosts) {
        return await(context, batch, hosts, PowerShellText.array(hosts), context.location(hosts));
    }

    /// Returns that step for hosts that depend on the procedure's parameter.
    ///
    /// @param expression names them in the script
    static StepPlan await(
            RunbookContext context, VmBatch batch, List<HostId> hosts, String expression, String location) {
        long seconds = 2
                * batch.listed().stream()
                        .mapToLong(vm ->
                                context.replication(vm).settings().interval().toSeconds())
                        .max()
                        .orElseThrow();
        // Every poll finds the VM again, since load balancing can move it during a long wait.
        String current =
                """
                $vm = Find-VM $name $hosts -NoReplica
                if ($vm.ReplicationState -in 'Disabled', 'Suspended', 'Error') { throw "The replication state is $($vm.ReplicationState)." }
                if ($vm.ReplicationState -eq 'WaitingForStartResynchronize') { RESYNCHRONIZE }
                Measure-VMReplication -VM $vm | Where-Object ReplicationState -eq 'Replicating' |
                    Where-Object { $_.PendingReplicationSize -eq 0 -or ($_.LastReplicationTime -ge $start -and $_.LastReplicationTime -gt (Get-Date).AddSeconds(-\
                """.replace("RESYNCHRONIZE", resynchronize(replicatesToAzure(context, batch))) + seconds + ")) }";
        return step("Wait for the replication of ", context, batch, location)
                .note(
                        "A VM whose log overflows during a long copy is resynchronized. If the step times out while data is still being sent, run it again.")
                .run("$hosts = " + expression)
                .run("$start = Get-Date")
                .forEach(VmLoop.continuing(batch)
                        .group("Replicated")
                        .run(SessionFunctions.waitUntil("replication", current, copyLimit(context))
                                + " -Since $start -PollSeconds 120"))
                .expect(
                        "Each VM has replicated since the step began, and its replica is at most two cycles behind.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state,
                                vm,
                                found -> found.isReplicating()
                                        && hosts.contains(
                                                state.vm(found.primary()).owner())));
    }

    private static StepPlan step(String action, RunbookContext context, VmBatch batch, String location) {
        StepPlan step = new StepPlan(action + batch.title(), location);
        return replicatesToAzure(context, batch)
                ? AzureFailoverProcedures.listingItems(step).note("This step needs Connect-AzAccount.")
                : step;
    }

    private static boolean replicatesToAzure(RunbookContext context, VmBatch batch) {
        FabricState state = context.target();
        return batch.listed().stream()
                .allMatch(vm -> state.replicas()
                        .from(vm.id())
                        .filter(found -> state.isAzure(state.vm(found.replica()).owner()))
                        .isPresent());
    }

    /// `Resume-VMReplication` fails for a VM that Site Recovery protects.
    private static String resynchronize(boolean azure) {
        return azure
                ? "Start-AzRecoveryServicesAsrResynchronizeReplicationJob -ReplicationProtectedItem (Find-ProtectedItem $name $items) | Out-Null"
                : "Resume-VMReplication -VM $vm -Resynchronize";
    }

    /// Allows twice the calculated time of a full copy over the network, in whole days.
    private static Duration copyLimit(RunbookContext context) {
        long seconds = context.assessed().facts().stream()
                .mapToLong(fact -> fact instanceof InitialReplication copy
                                && !copy.azure()
                                && copy.copySeconds() <= copy.windowSeconds()
                        ? copy.copySeconds()
                        : 0)
                .max()
                .orElse(0);
        return Duration.ofDays(Math.max(
                SHORTEST_COPY_LIMIT.toDays(),
                Math.ceilDiv(2 * seconds, Duration.ofDays(1).toSeconds())));
    }
}
