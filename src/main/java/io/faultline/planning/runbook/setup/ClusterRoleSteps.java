package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.planning.runbook.VmLoop;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Puts VMs on the shared volumes of a cluster and makes them clustered roles.
record ClusterRoleSteps(RunbookContext context, Cluster cluster) {

    /// More would not be copied within the time that one script may take.
    private static final long MOST_MOVED_BYTES = 50L << 40;

    static final String FIND_ROLE = "$role = Get-ClusterGroup -Cluster $cluster -VMId $vm.VMId";

    private static final String MOVE = """
            $paths = @($vm.Path) + @(Get-VMHardDiskDrive -VM $vm | ForEach-Object { $_.Path })
            if ($paths -notlike '?:\\ClusterStorage\\*') { Move-VMStorage -VM $vm -DestinationStoragePath "$($row.Folder)\\$($vm.VMId)" }
            """;

    /// Returns the steps for the unclustered VMs of an existing cluster.
    List<StepPlan> forLocalVms(BlueprintTree start) {
        List<Vm> vms = context.vmsWith(ActualEnvironment.FailoverRestriction.NOT_CLUSTERED);
        return canScript(vms) && start.tryEdit(blueprint -> detach(blueprint, vms)) ? scripted(vms) : List.of(manual());
    }

    boolean canScript(List<Vm> vms) {
        return vms.stream().allMatch(vm -> movedBytes(vm) <= MOST_MOVED_BYTES);
    }

    private long movedBytes(Vm vm) {
        return startsLocally(vm) ? vm.spec().disks().bytes() : 0;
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
                                + "for each VM without a role. ",
                        "Each VM is a clustered role.")
                .assumedDone();
    }

    List<StepPlan> scripted(List<Vm> vms) {
        List<List<Vm>> parts = new ArrayList<>();
        for (RunbookContext.VmBatch batch : context.batches(vms)) {
            parts.add(new ArrayList<>());
            long bytes = 0;
            for (Vm vm : batch.vms()) {
                if (bytes + movedBytes(vm) > MOST_MOVED_BYTES) {
                    parts.add(new ArrayList<>());
                    bytes = 0;
                }
                parts.getLast().add(vm);
                bytes += movedBytes(vm);
            }
        }
        return IntStream.range(0, parts.size())
                .mapToObj(index -> addRoles(parts.get(index), RunbookContext.partSuffix(index, parts.size())))
                .toList();
    }

    private StepPlan addRoles(List<Vm> vms, String suffix) {
        boolean moves = vms.stream().anyMatch(this::startsLocally);
        boolean imported = context.today().importsVms();
        String title = moves && !imported
                ? "Move the VMs to the shared volumes and make them clustered roles"
                : "Make the VMs clustered roles";
        StepPlan step = new ClusterSteps(context, cluster).step(title + suffix);
        VmLoop loop = VmLoop.planned(vms).group("New roles").findPrimary("$hosts");
        if (moves) {
            step.note(
                    imported
                            ? "The VMs should already be on Cluster Shared Volumes. Any that is not is first moved to its Folder."
                            : "Check each Folder in the VM list. A VM that is already on Cluster Shared Volumes stays there.");
            loop.column("Folder", vm -> context.path(vm.spec().volume())).run(MOVE);
        }
        if (moves && imported) {
            step.after(
                    "The VMs are put in their folders, which you did manually in an earlier step.",
                    VmLoop.planned(vms)
                            .findPrimary(PowerShellText.array(cluster.nodes()))
                            .column("Folder", vm -> context.path(vm.spec().volume()))
                            .run(MOVE));
        }
        loop.run("if (-not $vm.IsClustered) { $vm | Add-ClusterVirtualMachineRole -Cluster $cluster }");
        if (vms.stream().anyMatch(vm -> vm.spec().policy().priority() != VmSpec.MEDIUM)) {
            loop.column("Priority", vm -> vm.spec().policy().priority())
                    .run(FIND_ROLE, "$role.Priority = $row.Priority");
        }
        step.hosts(cluster.nodes()).confirm().forEach(loop);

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
