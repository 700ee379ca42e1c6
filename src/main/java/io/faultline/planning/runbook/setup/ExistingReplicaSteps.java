package io.faultline.planning.runbook.setup;

import io.faultline.advisor.VmSettings;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.ReplicationSteps;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps for replicas that an inventory already has.
final class ExistingReplicaSteps {

    private ExistingReplicaSteps() {}

    /// Returns the steps that resume replication, and suspends the broken replicas in the starting blueprint.
    static List<StepPlan> repair(RunbookContext context, BlueprintTree start) {
        Set<String> broken = context.given().actual().vms().stream()
                .filter(vm -> vm.settings().hasReplica(VmSettings.ReplicaHealth.BROKEN))
                .map(vm -> vm.name())
                .collect(Collectors.toSet());
        List<Vm> vms = replicated(context).filter(context::keepsReplica).toList();
        vms.stream()
                .filter(vm -> broken.contains(context.designVm(vm).name()))
                .forEach(vm -> start.vm(vm).at("replication").put("state", ReplicationState.SUSPENDED));
        return context.batches(vms).stream()
                .map(batch -> ReplicationSteps.resume(context, batch, context.productionHosts())
                        .note("Remove the cause of each replication error first."))
                .toList();
    }

    /// Returns the manual steps for VMs that the design replicates to another server than today.
    static List<StepPlan> removeSuperseded(RunbookContext context) {
        return context
                .batches(replicated(context)
                        .filter(vm -> !context.keepsReplica(vm))
                        .toList())
                .stream()
                .map(batch -> StepPlan.manual(
                        "Remove the present replication of " + batch.title(),
                        context.location(context.productionHosts()),
                        "The design replicates these VMs to another server: "
                                + batch.vms().stream()
                                        .map(vm -> vm.id().title())
                                        .collect(Collectors.joining(", "))
                                + ". Keep the old replica VMs until the new ones are complete.",
                        "Replication is not enabled for these VMs."))
                .toList();
    }

    private static Stream<Vm> replicated(RunbookContext context) {
        return context.vms().stream()
                .filter(vm -> context.designVm(vm).settings().replica().isPresent()
                        && context.target().replicas().from(vm.id()).isPresent());
    }
}
