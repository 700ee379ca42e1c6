package io.faultline.ui.lab.map;

import io.faultline.fabric.HostId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.States;
import io.faultline.workbench.model.CommandLine;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Draws the host faults that the learner has caused at once, beside what the cluster still believes. Other faults
/// appear only as the cluster detects them, because finding them can be the task.
@NullMarked
final class OwnFaults {
    private final Set<HostId> hosts = new HashSet<>();

    OwnFaults(Glance glance) {
        if (glance.view().state().hosts().stream().allMatch(Host::isRunning)) {
            return;
        }
        for (Recorded<Event> entry : glance.events()) {
            HostId host = switch (entry.event()) {
                case HostEvent.HostPowerLost lost -> lost.host();
                case HostEvent.HostHung hung -> hung.host();
                case HostEvent.HostCrashed crashed -> crashed.host();
                default -> null;
            };
            CommandLine cause = glance.given().get(entry.line());
            if (host != null && cause != null && !cause.byLab()) {
                hosts.add(host);
            } else if (host != null) {
                hosts.remove(host);
            }
        }
    }

    StateView of(Host host) {
        StateView belief = States.belief(host);
        StateView actual = States.truth(host);
        if (host.power() == HostPower.STARTING && belief.mark() == Mark.DOWN) {
            return StateView.of(Mark.BOOTING, "Starting, seen as " + belief.word());
        }
        return hosts.contains(host.id()) && actual != null && actual.cut() && !belief.cut()
                ? StateView.cut(actual.mark(), actual.word() + ", seen as " + belief.word())
                : belief;
    }

    /// Only a VM that would look healthy is redrawn. Unmonitored already says that it is not.
    StateView of(FabricState state, Vm vm) {
        StateView belief = States.belief(state, vm);
        StateView actual = States.truth(state, vm);
        return hosts.contains(vm.owner()) && actual != null && belief.mark() == Mark.RUNNING ? actual : belief;
    }
}
