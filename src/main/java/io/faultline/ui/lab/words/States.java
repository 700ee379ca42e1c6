package io.faultline.ui.lab.words;

import io.faultline.fabric.NodeState;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.storage.VolumeTrouble;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmPort;
import io.faultline.fabric.vm.VmState;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How a thing's state is drawn and said: as its cluster believes it, and as it is. The truth is given only where it
/// differs.
public final class States {
    private States() {}

    public static StateView of(Cluster cluster) {
        return cluster.up() ? StateView.of(Mark.UP, "Up") : StateView.cut(Mark.DOWN, "No quorum");
    }

    /// The line between two sites.
    public static StateView of(SiteLine line) {
        if (!line.up()) {
            return StateView.cut(Mark.DOWN, "Down");
        }
        return line.isAsPlanned() ? StateView.of(Mark.UP, "Up") : StateView.of(Mark.PAUSED, "Up, degraded");
    }

    /// A host outside of a cluster is believed by nobody: what is true is shown in both pairs of eyes.
    public static StateView belief(Host host) {
        Node node = host.node();
        if (node == null) {
            return truthOf(host);
        }
        return switch (node.state()) {
            case UP -> StateView.of(Mark.UP, "Up");
            case PAUSED -> StateView.of(Mark.PAUSED, paused(node));
            case ISOLATED ->
                broken(host) ? StateView.cut(Mark.ISOLATED, "Isolated") : StateView.of(Mark.ISOLATED, "Isolated");
            case QUARANTINED ->
                broken(host)
                        ? StateView.cut(Mark.QUARANTINED, "Quarantined")
                        : StateView.of(Mark.QUARANTINED, "Quarantined");
            case JOINING -> StateView.of(Mark.JOINING, "Joining");
            case DOWN -> broken(host) ? StateView.cut(Mark.DOWN, "Down") : StateView.of(Mark.DOWN, "Down");
        };
    }

    private static String paused(Node node) {
        return switch (node.drain().status()) {
            case NOT_INITIATED -> "Paused";
            case IN_PROGRESS -> "Paused, draining";
            case COMPLETED -> "Paused, drained";
            case FAILED -> "Paused, drain failed";
        };
    }

    private static boolean broken(Host host) {
        return host.power() == HostPower.NO_POWER
                || host.power() == HostPower.HUNG
                || host.power() == HostPower.CRASHED;
    }

    public static @Nullable StateView truth(Host host) {
        Node node = host.node();
        if (node == null || host.power() == HostPower.RUNNING && node.isMember()) {
            return null;
        }
        if (host.power() == HostPower.RUNNING && node.state() == NodeState.JOINING) {
            return null;
        }
        return truthOf(host);
    }

    private static StateView truthOf(Host host) {
        return switch (host.power()) {
            case RUNNING -> StateView.of(Mark.UP, "Running");
            case STARTING -> StateView.of(Mark.BOOTING, "Starting");
            case SHUTTING_DOWN -> StateView.of(Mark.PAUSED, "Shutting down");
            case HUNG -> StateView.cut(Mark.DOWN, "Hung");
            case CRASHED -> StateView.cut(Mark.DOWN, "Stop error");
            case OFF -> StateView.of(Mark.OFF, "Off");
            case NO_POWER -> StateView.cut(Mark.DOWN, "No power");
        };
    }

    /// A volume: online, or not, or on its way to another owner.
    public static StateView of(FabricState state, Volume volume) {
        return of(state, volume, "Offline, no quorum");
    }

    /// Returns a volume's state for its box on the map, whose description gives the reason.
    public static StateView brief(FabricState state, Volume volume) {
        return of(state, volume, "Offline");
    }

    private static StateView of(FabricState state, Volume volume, String withoutQuorum) {
        VolumeTrouble trouble = volume.trouble();
        boolean up = volume.cluster() == null || state.cluster(volume.cluster()).up();
        if (trouble.lost()) {
            return StateView.cut(Mark.DOWN, "Failed");
        }
        if (volume.cluster() == null && volume.isOnSharedStorage()) {
            return StateView.of(Mark.OFF, "Not in a cluster");
        }
        Optional<StateView> inactive = ClusterStatus.ofInactiveDisk(state, volume);
        if (inactive.isPresent()) {
            return inactive.get();
        }
        if (volume.coordinator() == null) {
            return volume.next() == null
                    ? StateView.cut(Mark.DOWN, up ? "Offline" : withoutQuorum)
                    : StateView.of(Mark.BOOTING, "Online Pending");
        }
        if (trouble.full()) {
            return StateView.cut(Mark.ISOLATED, "Online, full");
        }
        return trouble.redirected()
                ? StateView.of(Mark.PAUSED, "Online, redirected access")
                : StateView.of(Mark.UP, "Online");
    }

    public static StateView belief(FabricState state, Vm vm) {
        Optional<Migration> move = state.migrationOf(vm.id()).filter(m -> !m.isQueued());
        if (move.isPresent() && !lost(state, vm)) {
            return StateView.of(Mark.MOVING, moving(move.get().type()));
        }
        if (!vm.isClustered()) {
            return truthOf(state, vm);
        }
        return switch (vm.role()) {
            case ONLINE -> running(vm);
            case PENDING -> StateView.of(Mark.BOOTING, "Starting");
            case UNMONITORED -> StateView.of(Mark.UNMONITORED, "Unmonitored");
            case OFFLINE -> off(vm);
            case FAILED -> StateView.of(Mark.DOWN, "Failed");
        };
    }

    public static @Nullable StateView truth(FabricState state, Vm vm) {
        StateView belief = belief(state, vm);
        if (belief.mark() != Mark.MOVING && VmPort.isCutOff(vm) && !lost(state, vm)) {
            return StateView.cut(Mark.DOWN, "No network");
        }
        StateView truth = belief.mark() == Mark.MOVING ? belief : truthOf(state, vm);
        boolean same = truth.mark() == belief.mark() || belief.mark() == Mark.DOWN && !vm.isRunning();
        return same ? null : truth;
    }

    private static StateView truthOf(FabricState state, Vm vm) {
        if (lost(state, vm) && vm.isRunning()) {
            return StateView.of(Mark.DOWN, "Hung");
        }
        return vm.holdsMemory() ? running(vm) : off(vm);
    }

    private static boolean lost(FabricState state, Vm vm) {
        return broken(state.host(vm.owner()));
    }

    private static StateView running(Vm vm) {
        if (vm.isPaused()) {
            return StateView.of(Mark.PAUSED, "Paused");
        }
        if (vm.isStalled()) {
            return StateView.cut(Mark.PAUSED, "Paused-Critical");
        }
        if (VmPort.isCutOff(vm)) {
            return StateView.of(Mark.ISOLATED, "Running, no network");
        }
        if (vm.isRunning() && vm.bootFailed()) {
            return StateView.cut(Mark.DOWN, "Boot failed");
        }
        return vm.state() == VmState.RUNNING && !vm.heartbeatOk()
                ? StateView.of(Mark.BOOTING, "Starting")
                : StateView.of(Mark.RUNNING, "Running");
    }

    private static StateView off(Vm vm) {
        return vm.state() == VmState.SAVED ? StateView.of(Mark.SAVED, "Saved") : StateView.of(Mark.OFF, "Off");
    }

    private static String moving(MigrationType type) {
        return switch (type) {
            case LIVE -> "Live migrating";
            case QUICK -> "Quick migrating";
            case SHUTDOWN, SHUTDOWN_FORCE, TURN_OFF -> "Moving";
        };
    }
}
