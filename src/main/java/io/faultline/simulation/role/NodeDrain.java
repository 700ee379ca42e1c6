package io.faultline.simulation.role;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.DrainStatus;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.command.OperatorCommand.ResumeNode;
import io.faultline.fabric.command.OperatorCommand.SuspendNode;
import io.faultline.fabric.event.ClusterEvent.*;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent.*;
import io.faultline.fabric.event.ResourceEvent.ResourceRemoved;
import io.faultline.fabric.event.RoleEvent.ResourceFailed;
import io.faultline.fabric.event.StorageEvent.DiskFailed;
import io.faultline.fabric.event.StorageEvent.DiskOnline;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmRestored;
import io.faultline.fabric.event.VmEvent.VmStopped;
import io.faultline.fabric.event.VmEvent.VmTurnedOff;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.pool.DriveLoss;
import io.faultline.precondition.MigrationPreconditions;
import io.faultline.precondition.PlacementRules;
import io.faultline.simulation.storage.DiskMove;
import io.faultline.simulation.support.Reaction;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node gives its roles away so that it can be worked on. High and Medium go live, Low goes by quick migration
/// (`02_heartbeat_failover/drain`); a paused node receives nothing new (`02_heartbeat_failover/Suspend-ClusterNode
/// -Drain`).
public final class NodeDrain {
    public static final List<Reaction> REACTIONS = List.of(
            on(LiveMigrationStarted.class, (e, turn) -> finishAround(e.from(), turn)),
            on(LiveMigrationCompleted.class, (e, turn) -> arrived(e.vm(), e.from(), e.to(), turn)),
            on(QuickMigrationCompleted.class, (e, turn) -> finish(e.from(), turn)),
            on(VmRestored.class, (e, turn) -> again(e.host(), e.vm(), turn)),
            on(QuickMigrationFailed.class, (e, turn) -> {
                again(e.from(), e.vm(), turn);
                finish(e.to(), turn);
            }),
            on(LiveMigrationFailed.class, (e, turn) -> {
                again(e.from(), e.vm(), turn);
                finish(e.to(), turn);
            }),
            on(
                    LiveMigrationCancelled.class,
                    (e, turn) -> finishAround(turn.state().vm(e.vm()).owner(), turn)),
            on(DiskOnline.class, (e, turn) -> finishAround(e.node(), turn)),
            on(
                    DiskFailed.class,
                    (e, turn) -> finishAll(turn.state().volume(e.volume()).cluster(), turn)),
            on(ResourceRemoved.class, (e, turn) -> finishAll(e.cluster(), turn)),
            on(ResourceFailed.class, (e, turn) -> finish(e.host(), turn)),
            on(VmStopped.class, (e, turn) -> finish(e.host(), turn)),
            on(VmTurnedOff.class, (e, turn) -> finish(e.host(), turn)));

    /// ERROR_CLUSTER_SPACE_DEGRADED
    private static final String SPACE_DEGRADED = "0x80071763";

    private NodeDrain() {}

    public static void suspend(SuspendNode command, Turn<FabricState, Event, Timer> turn) {
        Node node = turn.state().node(command.node());
        if (!node.isMember() || !turn.state().host(command.node()).isRunning()) {
            refuse(
                    turn,
                    command.node(),
                    "0x800713AC",
                    "NodeNotUp",
                    "A cluster node is not available for this operation: " + command.node() + " is " + node.state()
                            + ".");
            return;
        }
        if (node.drain().status() == DrainStatus.IN_PROGRESS) {
            refuse(
                    turn,
                    command.node(),
                    "0x8007174A",
                    "AlreadyPaused",
                    "A node drain is already in progress: " + command.node() + ".");
            return;
        }
        if (node.paused() && !command.drain()) {
            refuse(
                    turn,
                    command.node(),
                    "0x800713CE",
                    "AlreadyPaused",
                    "The cluster node is paused: " + command.node() + " is already paused.");
            return;
        }
        if (command.target() != null && command.target().equals(command.node())) {
            refuse(turn, command.node(), "0x80070057", "TargetIsNode", "A node cannot be drained to itself.");
            return;
        }
        if (command.drain() && refuseForStorage(command, turn)) {
            return;
        }
        if (!node.paused()) {
            turn.emit(new NodePaused(command.node()));
        }
        if (command.drain()) {
            start(command.node(), command.target(), command.force(), turn);
        }
    }

    /// Refuses a drain that the pool does not allow, and returns whether it did (ledger `s2d.drain-degraded`).
    private static boolean refuseForStorage(SuspendNode command, Turn<FabricState, Event, Timer> turn) {
        HostId node = command.node();
        Optional<VirtualDiskId> degraded = DriveLoss.findDegradedDisk(turn.state(), node);
        List<VirtualDiskId> lost = command.force() ? List.of() : DriveLoss.of(turn.state(), node);
        String advice = "Wait until the storage jobs have finished and the other servers are back online.";
        if (!lost.isEmpty()) {
            refuse(
                    turn,
                    node,
                    Refusal.of(
                            degraded.isPresent() ? SPACE_DEGRADED : "StorageNotSafe",
                            "StorageNotSafe",
                            node + " cannot be taken down safely now",
                            lost.getFirst() + " would become inaccessible without it",
                            advice));
        } else if (degraded.isPresent()) {
            refuse(
                    turn,
                    node,
                    SPACE_DEGRADED,
                    "SpaceDegraded",
                    "A clustered space is in a degraded condition: " + node + " cannot be drained while "
                            + degraded.get() + " has reduced resiliency. " + advice
                            + " Get-PhysicalDisk shows drives that have failed or are still in maintenance mode.");
        }
        return !lost.isEmpty() || degraded.isPresent();
    }

    public static void start(
            HostId node, @Nullable HostId target, boolean force, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new NodeDrainStarted(node, target));
        DrainPlan.of(turn.state(), node, target).send(turn);
        DiskMove.drain(node, turn);
        moveResting(node, turn);
        if (force) {
            forceOff(node, turn);
        }
        finish(node, turn);
    }

    /// Roles that do not run change their owner at once.
    private static void moveResting(HostId node, Turn<FabricState, Event, Timer> turn) {
        for (Vm vm : turn.state().vmsOn(node)) {
            boolean rests = vm.isClustered() && !vm.isRunning() && vm.role() == RoleState.OFFLINE;
            if (rests && turn.state().migrationOf(vm.id()).isEmpty()) {
                PlacementRules.best(turn.state(), vm, Optional.of(node))
                        .ifPresent(to -> turn.emit(new RoleMoved(vm.id(), node, to, true)));
            }
        }
    }

    /// What cannot move safely is stopped and moved as a failed role (`02_heartbeat_failover/-ForceDrain`).
    private static void forceOff(HostId node, Turn<FabricState, Event, Timer> turn) {
        for (Vm vm : staying(turn.state(), node)) {
            if (turn.state().migrationOf(vm.id()).isEmpty()) {
                turn.emit(new VmTurnedOff(vm.id(), node, "ForceDrain"));
                turn.emit(new RolePlacementFailed(vm.id(), PlacementRules.table(turn.state(), vm, Optional.of(node))));
            }
        }
    }

    public static void resume(ResumeNode command, Turn<FabricState, Event, Timer> turn) {
        HostId id = command.node();
        Node node = turn.state().node(id);
        if (!node.paused()) {
            refuse(
                    turn,
                    id,
                    "0x800713C2",
                    "NotPaused",
                    "The cluster node is not paused: " + id + " is " + node.state() + ".");
            return;
        }
        if (node.drain().leaving() || turn.state().host(id).power() == HostPower.SHUTTING_DOWN) {
            refuse(
                    turn,
                    id,
                    "0x800713AC",
                    "NodeNotUp",
                    "A cluster node is not available for this operation: " + id
                            + " is being drained because it is shutting down.");
            return;
        }
        for (Migration m : turn.state().migrations()) {
            if (m.from().equals(id) && m.drain() && m.isQueued()) {
                turn.emit(new LiveMigrationCancelled(m.id(), m.vm()));
            }
        }
        turn.emit(new NodeResumed(id, command.failback()));
        if (command.failback() == Failback.IMMEDIATE && turn.state().node(id).isMember()) {
            DrainPlan.back(turn.state(), id).send(turn);
            restingBack(id, turn);
        }
        if (command.failback() == Failback.POLICY && turn.state().node(id).isMember()) {
            RoleFailback.policy(id, turn);
        }
    }

    private static void restingBack(HostId home, Turn<FabricState, Event, Timer> turn) {
        for (Vm vm : turn.state().vms()) {
            boolean rests = !vm.isRunning() && vm.role() == RoleState.OFFLINE;
            if (rests && home.equals(vm.drainedFrom()) && !vm.owner().equals(home)) {
                turn.emit(new RoleMoved(vm.id(), vm.owner(), home, false));
            }
        }
    }

    private static void arrived(VmId vm, HostId from, HostId to, Turn<FabricState, Event, Timer> turn) {
        finish(from, turn);
        again(to, vm, turn);
    }

    /// Its destination was lost, or it came to a node that is being drained: to another node, if there is one.
    private static void again(HostId node, VmId vm, Turn<FabricState, Event, Timer> turn) {
        if (isDraining(turn.state(), node) && turn.state().host(node).isRunning()) {
            DrainPlan.of(turn.state(), node, turn.state().node(node).drain().target())
                    .only(vm)
                    .send(turn);
            finish(node, turn);
        }
    }

    private static void finish(HostId node, Turn<FabricState, Event, Timer> turn) {
        if (!isDraining(turn.state(), node)) {
            return;
        }
        FabricState state = turn.state();
        boolean moving = state.migrations().stream()
                .filter(m -> m.from().equals(node) || m.to().equals(node))
                .anyMatch(m -> state.vm(m.vm()).isClustered());
        if (moving || DiskMove.isUnderWay(turn.state(), node)) {
            return;
        }
        List<Vm> staying = staying(turn.state(), node);
        turn.emit(
                staying.isEmpty()
                        ? new NodeDrained(node)
                        : new NodeDrainFailed(
                                node,
                                staying.stream().map(Vm::id).toList(),
                                staying.stream()
                                        .map(vm -> nearest(turn.state(), vm))
                                        .toList()));
    }

    /// What stands against the node against which the least does.
    private static Refusal nearest(FabricState state, Vm vm) {
        return state.clusterOf(vm.owner()).nodes().stream()
                .filter(node -> !node.equals(vm.owner()))
                .map(node -> MigrationPreconditions.refusals(state, vm.id(), node, MigrationType.LIVE))
                .filter(refusals -> !refusals.isEmpty())
                .min(Comparator.comparingInt(List::size))
                .map(List::getFirst)
                .orElse(new Refusal("0x800713AC", "NodeNotUp", "A cluster node is not available for this operation."));
    }

    /// The destination of what was cancelled, or of what left the queue for another one, may have waited for it, too.
    private static void finishAround(HostId owner, Turn<FabricState, Event, Timer> turn) {
        if (!turn.state().isNode(owner)) {
            return;
        }
        finish(owner, turn);
        finishAll(turn.state().clusterOf(owner).id(), turn);
    }

    private static void finishAll(@Nullable ClusterId cluster, Turn<FabricState, Event, Timer> turn) {
        if (cluster != null) {
            turn.state().cluster(cluster).nodes().forEach(node -> finish(node, turn));
        }
    }

    private static boolean isDraining(FabricState state, HostId host) {
        Node node = state.host(host).node();
        return node != null && node.drain().status() == DrainStatus.IN_PROGRESS && node.isMember();
    }

    private static List<Vm> staying(FabricState state, HostId node) {
        return state.vmsOn(node).stream()
                .filter(vm -> vm.isClustered() && vm.holdsMemory() && vm.role() == RoleState.ONLINE)
                .toList();
    }
}
