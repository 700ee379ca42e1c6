package io.faultline.proof.runbook;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Puts VMs on the shared volumes of a cluster and makes them clustered roles.
record ClusterRoleSteps(RunbookContext context, Cluster cluster) {

    /// More would not be copied within the time that one script may take.
    private static final long MOST_MOVED_BYTES = 50L << 40;

    private static final String MOVE =
            "foreach ($vm in $unshared) { Move-VMStorage -VM $vm -DestinationStoragePath \"$folder\\$($vm.VMId)\" }";

    /// Returns the steps for the unclustered VMs of an existing cluster.
    List<StepPlan> forLocalVms(BlueprintTree start) {
        List<Vm> vms = context.vmsWith(ActualEnvironment.FailoverRestriction.NOT_CLUSTERED);
        return canScript(vms) && start.tryEdit(blueprint -> detach(blueprint, vms)) ? scripted(vms) : List.of(manual());
    }

    boolean canScript(List<Vm> vms) {
        return context.inTierOrder(vms.stream().filter(this::startsLocally).toList()).stream()
                .flatMap(batch -> byFolder(batch).values().stream())
                .allMatch(moved -> moved.stream()
                                .mapToLong(vm -> vm.spec().disks().bytes())
                                .sum()
                        <= MOST_MOVED_BYTES);
    }

    /// An imported VM can start on its shared disk, but a volume of a pool does not exist yet.
    private boolean startsLocally(Vm vm) {
        return !context.today().importsVms()
                || context.target().volume(vm.spec().volume()).isPooled();
    }

    /// Lets VMs start without a role.
    void detach(BlueprintTree blueprint, List<Vm> vms) {
        vms.forEach(vm -> blueprint.vm(vm).remove("possibleOwners", "antiAffinityClassNames"));
        List<Vm> local = vms.stream().filter(this::startsLocally).toList();
        long bytes = MOST_MOVED_BYTES
                + 2 * local.stream().mapToLong(vm -> vm.spec().disks().bytes()).sum();
        local.stream()
                .map(Vm::owner)
                .distinct()
                .forEach(host -> blueprint
                        .at("storage")
                        .append()
                        .put("name", localVolume(host))
                        .put("host", host)
                        .at("volumes")
                        .append()
                        .put("name", localVolume(host))
                        .put("size", Quantity.print(bytes)));
        local.forEach(vm -> blueprint.vm(vm).put("volume", localVolume(vm.owner())));
    }

    StepPlan manual() {
        return StepPlan.manual(
                "Make the VMs clustered roles",
                "Cluster " + cluster.id(),
                "Move any VM on a local disk to a shared volume with Move-VMStorage, and run Add-ClusterVirtualMachineRole "
                        + "for each VM without a role. The simulation assumes that this is done.",
                "Each VM is a clustered role.");
    }

    List<StepPlan> scripted(List<Vm> vms) {
        List<StepPlan> steps = new ArrayList<>();
        var common = new ClusterSteps(context, cluster);
        for (RunbookContext.VmBatch batch : context.inTierOrder(vms)) {
            if (batch.vms().stream().noneMatch(this::startsLocally)) {
                steps.add(addRoles(
                        common.step("Make " + batch.title() + " clustered roles")
                                .selectPrimaries(cluster.nodes(), batch.vms())
                                .confirm(),
                        batch.vms()));
                continue;
            }
            byFolder(batch)
                    .forEach((folder, moved) -> steps.add(addRoles(
                            common.step("Move " + batch.title() + " to " + folder + " and make them clustered roles")
                                    .note(
                                            "Check the placeholder in $folder. A VM that is already on a Cluster Shared Volume stays there.")
                                    .selectPrimaries(cluster.nodes(), moved)
                                    .set("folder", folder)
                                    .run("$unshared = @($vms | Where-Object Path -notlike '?:\\ClusterStorage\\*')")
                                    .confirm()
                                    .run(MOVE),
                            moved)));
        }
        return steps;
    }

    private Map<String, List<Vm>> byFolder(RunbookContext.VmBatch batch) {
        return batch.vms().stream()
                .collect(Collectors.groupingBy(
                        vm -> context.path(vm.spec().volume()), TreeMap::new, Collectors.toList()));
    }

    private StepPlan addRoles(StepPlan step, List<Vm> vms) {
        step.run("$vms | Add-ClusterVirtualMachineRole -Cluster $cluster");
        vms.stream()
                .filter(vm -> vm.spec().policy().priority() != VmSpec.MEDIUM)
                .collect(Collectors.groupingBy(
                        vm -> vm.spec().policy().priority(),
                        TreeMap::new,
                        Collectors.mapping(vms::indexOf, Collectors.toList())))
                .forEach((priority, positions) -> step.run("foreach ($vm in $vms) { if ($names" + positions
                        + " -ccontains $vm.Name) { $role = Get-ClusterGroup -Cluster $cluster -VMId $vm.VMId; $role.Priority = "
                        + priority + " } }"));
        if (vms.stream()
                .anyMatch(vm ->
                        !context.designVm(vm).settings().antiAffinityClasses().isEmpty())) {
            step.note("Afterwards, set AntiAffinityClassNames as in the inventory. This run does not simulate them.");
        }
        return step.expect(
                "Each VM is a clustered role.",
                "VMs",
                vms,
                (state, vm) -> state.vm(vm.id()).isClustered());
    }

    private static String localVolume(HostId host) {
        return "Local disk " + (host.index() + 1);
    }
}
