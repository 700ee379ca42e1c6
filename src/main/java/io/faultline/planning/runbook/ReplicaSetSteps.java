package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.replica.Replication;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// What the procedures of one [ReplicaSet] have in common.
record ReplicaSetSteps(RunbookContext context, ReplicaSet set) {

    /// One end of the replication, and the session variable that names its hosts.
    record Side(String variable, List<HostId> hosts) {
        String definition() {
            return variable + " = " + PowerShellText.array(hosts);
        }
    }

    Side primary() {
        return new Side("$primaryHosts", set.primaryHosts());
    }

    Side replica() {
        return new Side("$replicaHosts", set.replicaHosts());
    }

    String origin() {
        return set.local() ? set.primaryHosts().getFirst().name() : "the primary site";
    }

    String direction() {
        return set.local() ? "from " + origin() : "to the second site";
    }

    String failedHosts() {
        return PowerShellText.list(set.local() ? set.primaryHosts() : context.productionHosts());
    }

    /// Returns a modifiable list with one step for each batch of VMs.
    List<StepPlan> perBatch(Function<VmBatch, StepPlan> step) {
        return new ArrayList<>(context.batches(set.vms()).stream().map(step).toList());
    }

    StepPlan step(String action, VmBatch batch, Side side) {
        return new StepPlan(action + " " + batch.title(), context.location(side.hosts())).define(side.definition());
    }

    /// Returns a loop that finds each VM on the Replica servers and continues past a failed one.
    VmLoop replicas(VmBatch batch) {
        return VmLoop.continuing(batch.vms()).find(replica().variable());
    }

    StepPlan expect(StepPlan step, String result, VmBatch batch, Predicate<Replication> condition) {
        return step.expect(
                result, "VMs", batch.vms(), (state, vm) -> RunbookContext.hasReplication(state, vm, condition));
    }

    StepPlan checkApplications(String where) {
        return StepPlan.manual(
                "Check the applications",
                context.location(set.replicaHosts()),
                "Check the applications and their data " + where + ". Applications are not simulated.",
                "The application owners accept the result.");
    }
}
