package io.faultline.rehearsal.exercise;

import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.LabView.NodeView;
import io.faultline.lab.view.LabView.VmView;
import io.faultline.lab.view.VmConfigView;
import io.faultline.units.Units;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Finds the changes to VMs. Replicas and test VMs are left to [ReplicaChecks], because their keys depend on
/// where they were created.
final class VmChecks {

    private static final Map<Long, String> PRIORITIES =
            Map.of(3000L, "High", 2000L, "Medium", 1000L, "Low", 0L, "No Auto Start");

    private VmChecks() {}

    static void collect(ReplayedRecording recording, List<StateCheck> checks) {
        for (var vm : ObjectChange.all(recording, "vms", LabView::vms, checks)) {
            if (!recording.isReplica(vm.name())) {
                state(vm, recording);
                placement(vm, recording);
                vm.alsoRequiring(
                        recording.wasInterrupted(vm.name()) && vm.after().online(),
                        "$.online",
                        "online {$.online}",
                        "the VM is online",
                        VmChecks::hardware);
                role(vm, recording);
                workload(vm, "changeRate", VmConfigView::changeRate, "disk");
                workload(vm, "dirtyRate", VmConfigView::dirtyRate, "memory");
            }
        }
        ObjectChange.removed(recording, "vms", LabView::vms, "$ is deleted.").stream()
                .filter(check -> !recording.isReplica(check.names().getFirst()))
                .forEach(checks::add);
    }

    private static void state(ObjectChange<VmView> vm, ReplayedRecording recording) {
        String state = vm.after().state();
        vm.reached(VmView::online, "$.online", "state {$.state}; online {$.online}", "$ is online.");
        if (vm.isNew() && !vm.after().online()) {
            vm.add("$.state != ''", "state {$.state}", "$ exists as a VM.");
        } else if (!vm.after().running()) {
            vm.recommendedIf(!recording.end().replications().containsKey(vm.name())
                            && recording.ran(
                                    OperatorCommand.StopVm.class,
                                    stop -> stop.vm().name().equals(vm.name())))
                    .reached(
                            view -> view.state().equals(state),
                            "$.state == " + Escapes.cel(state),
                            "state {$.state}",
                            "$ is in the state " + state + ".");
        }
    }

    /// The destination matters only if the instructor chose it, and not just to empty a node.
    private static void placement(ObjectChange<VmView> vm, ReplayedRecording recording) {
        String source = vm.initial().owner();
        String owner = vm.after().owner();
        NodeView node = recording.end().nodes().get(source);
        boolean drained = node != null && node.paused() && node.roles() == 0;
        boolean chosen = recording.ran(
                        OperatorCommand.MoveVm.class, move -> move.vm().name().equals(vm.name()))
                || recording.ran(
                        OperatorCommand.MoveVirtualMachineRole.class,
                        move -> move.vm().name().equals(vm.name()) && move.node() != null);
        boolean moved = chosen
                || recording.ran(
                        OperatorCommand.MoveVirtualMachineRole.class,
                        move -> move.vm().name().equals(vm.name()));
        vm.recommendedIf(chosen && !drained && !owner.equals(source))
                .reached(
                        view -> view.owner().equals(owner),
                        "$.owner == " + Escapes.cel(owner),
                        "host {$.owner}",
                        "$ is on " + owner + ".");
        if (moved) {
            vm.recommendedIf(!chosen && !drained)
                    .reached(
                            view -> !view.owner().equals(source),
                            "$.owner != " + Escapes.cel(source),
                            "host {$.owner}",
                            "$ is on a host other than " + source + ".");
        }
        String volume = vm.after().volume();
        vm.recommendedIf(recording.ran(
                        OperatorCommand.MoveVmStorage.class,
                        move -> move.vm().name().equals(vm.name())))
                .reached(
                        view -> view.volume().equals(volume),
                        "$.volume == " + Escapes.cel(volume),
                        "volume {$.volume}",
                        "$ is stored on " + volume + ".");
    }

    private static void hardware(ObjectChange<VmView> vm) {
        VmConfigView config = vm.after().config();
        vm.recommendedIf(vm.changed(view -> view.config().startupMemory()))
                .reached(
                        view -> view.config().startupMemory() == config.startupMemory(),
                        "$.config.startupMemory == " + config.startupMemory(),
                        "startup memory in MB {$.config.startupMemory / 1048576}",
                        "$ has " + exactSize(config.startupMemory()) + " of startup memory.");
        vm.setting("config.dynamicMemory", view -> view.config().dynamicMemory(), "Dynamic Memory setting");
        vm.setting("config.processors", view -> view.config().processors(), "virtual processor count");
        unlessMoved(vm).setting("compatibility", VmView::compatibility, "processor compatibility mode");
        vm.setting("config.switchName", view -> view.config().switchName(), "virtual switch");
        vm.setting("config.vlan", view -> view.config().vlan(), "VLAN ID");
        vm.setting("protectedNetwork", VmView::protectedNetwork, "protected network setting");
        unlessMoved(vm).setting("config.dvdPath", view -> view.config().dvdPath(), "DVD image");
        vm.setting("config.startAction", view -> view.config().startAction(), "automatic start action");
        vm.setting("config.stopAction", view -> view.config().stopAction(), "automatic stop action");
        count(vm, "dataDisks", VmConfigView::dataDisks, "data disk");
        count(vm, "checkpoints", VmConfigView::checkpoints, "checkpoint");
        if (config.diskSize() > vm.initial().config().diskSize()) {
            vm.recommendedIf(!vm.changed(view -> view.config().dataDisks()))
                    .add(
                            "$.config.diskSize >= " + config.diskSize(),
                            "disk size in GB {$.config.diskSize / 1073741824}",
                            "$ has at least " + exactSize(config.diskSize()) + " of virtual hard disks.");
        }
    }

    /// A setting that can block a migration is only a means to an end if the VM has moved.
    private static ObjectChange<VmView> unlessMoved(ObjectChange<VmView> vm) {
        return vm.recommendedIf(!vm.changed(VmView::owner));
    }

    private static void count(
            ObjectChange<VmView> vm, String field, Function<VmConfigView, Long> property, String noun) {
        long before = property.apply(vm.initial().config());
        long after = property.apply(vm.after().config());
        if (after != before) {
            String amount = after == 0 ? "no" : (after > before ? "at least " : "at most ") + after;
            vm.add(
                    "$.config." + field + (after > before ? " >= " : " <= ") + after,
                    noun + "s {$.config." + field + "}",
                    "$ has " + amount + " " + noun + (after == 1 ? "." : "s."));
        }
    }

    private static void role(ObjectChange<VmView> vm, ReplayedRecording recording) {
        vm.reached(VmView::clustered, "$.clustered", "clustered role {$.clustered}", "$ is highly available.");
        if (!vm.after().clustered()) {
            if (vm.changed(VmView::clustered)) {
                vm.add("!$.clustered", "clustered role {$.clustered}", "$ is not a clustered role.");
            }
            return;
        }
        long priority = vm.after().priority();
        if (vm.changed(VmView::priority)) {
            vm.add(
                    "$.priority == " + priority,
                    "priority {$.priority}",
                    "The priority of $ is " + PRIORITIES.getOrDefault(priority, String.valueOf(priority)) + ".");
        }
        vm.setting("config.preferredOwners", view -> view.config().preferredOwners(), "preferred owner list");
        vm.setting("config.antiAffinity", view -> view.config().antiAffinity(), "anti-affinity class");
        vm.setting("config.failback", view -> view.config().failback(), "failback setting");
        // The list also changes when nodes join or leave.
        if (recording.ran(
                RoleCommand.SetPossibleOwners.class, set -> set.vm().name().equals(vm.name()))) {
            unlessMoved(vm)
                    .setting("config.possibleOwners", view -> view.config().possibleOwners(), "possible owner list");
        }
    }

    private static void workload(
            ObjectChange<VmView> vm, String field, Function<VmConfigView, Long> property, String target) {
        long rate = property.apply(vm.after().config());
        if (rate < property.apply(vm.initial().config())) {
            vm.add(
                    "$.config." + field + " <= " + rate,
                    "write rate in KB/s {$.config." + field + " / 1024}",
                    "$ writes at most " + exactSize(rate) + "/s to " + target + ".");
        }
    }

    /// Returns a size without rounding, because the learner must be able to enter it.
    static String exactSize(long bytes) {
        List<String> units = List.of("bytes", "KB", "MB", "GB", "TB");
        int unit = bytes == 0 ? 0 : Math.min(units.size() - 1, Long.numberOfTrailingZeros(bytes) / 10);
        return Units.count(bytes >> (10 * unit)) + " " + units.get(unit);
    }
}
