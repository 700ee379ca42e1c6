package io.faultline.planning.runbook.rehearse;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent.HostShutDown;
import io.faultline.fabric.event.VmEvent.VmSaved;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Notes which of the VMs that run at the start of a procedure go down at any time.
final class OutageTracker {

    private final List<VmId> running;
    private final Set<VmId> interrupted = new HashSet<>();

    OutageTracker(FabricState start) {
        running = start.vms().stream()
                .map(Vm::id)
                .filter(vm -> isUp(start, vm) && !start.replicas().isTestVm(vm))
                .toList();
    }

    void accept(StateTransition transition) {
        // A cluster can save a VM and restore it on another node within one instant.
        for (Event event : transition.events()) {
            if (event instanceof HostShutDown(var _, var vms)) {
                interrupted.addAll(vms);
            } else if (event instanceof VmSaved saved) {
                interrupted.add(saved.vm());
            }
        }
        FabricState before = transition.before();
        FabricState after = transition.after();
        if (!before.vms().equals(after.vms()) || !before.hosts().equals(after.hosts())) {
            running.stream().filter(vm -> !isUp(after, vm)).forEach(interrupted::add);
        }
    }

    /// Returns the reason to fail if VMs went down here, but not in the automated run.
    Optional<String> describeBeyond(OutageTracker reference) {
        List<String> names = running.stream()
                .filter(vm -> interrupted.contains(vm) && !reference.interrupted.contains(vm))
                .map(VmId::title)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "VM outage: " + ExpectedEffect.summarize(names)
                                + " went down, but stayed up in the automated run. Later steps cannot undo an outage. Select Start over.");
    }

    private static boolean isUp(FabricState state, VmId id) {
        Vm vm = state.vm(id);
        return vm.isRunning() && vm.heartbeatOk() && state.host(vm.owner()).isRunning();
    }
}
