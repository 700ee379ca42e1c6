package io.faultline.simulation.cluster;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.StartKind;
import io.faultline.fabric.event.ClusterEvent.*;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent.HostCrashed;
import io.faultline.fabric.event.HostEvent.HostHung;
import io.faultline.fabric.event.HostEvent.HostPowerLost;
import io.faultline.fabric.event.HostEvent.HostShutDown;
import io.faultline.fabric.event.HostEvent.HostStarted;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.host.DownReason;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.quorum.Formation;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.simulation.host.HostLife;
import io.faultline.simulation.role.NodeDrain;
import io.faultline.simulation.support.Reaction;
import io.faultline.simulation.support.SavedStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Who belongs to the cluster. Heartbeats are not events: a host that falls silent starts one timer, due after delay ×
/// threshold (`02_heartbeat_failover/Heartbeat defaults`); then it is out of the membership at once, and its VMs are
/// left alone for the resiliency period (`02_heartbeat_failover/order after lost heartbeat`).
///
/// ```
/// Up/Paused ── silent ──► Isolated ── period over ──► Down
///     ▲                      │                          │
///     └──── Joining ◄── host runs again ◄───────────────┘
/// ```
public final class Membership {
    public static final List<Reaction> REACTIONS = List.of(
            on(HostPowerLost.class, (e, turn) -> fallsSilent(e.host(), turn)),
            on(HostHung.class, (e, turn) -> fallsSilent(e.host(), turn)),
            on(HostCrashed.class, (e, turn) -> fallsSilent(e.host(), turn)),
            on(HostShutDown.class, (e, turn) -> leaves(e.host(), DownReason.SHUT_DOWN, turn)),
            on(HostStarted.class, (e, turn) -> joins(e.host(), turn)),
            on(NodeDrained.class, (e, turn) -> stopsWhenDrained(e.node(), turn)),
            on(NodeDrainFailed.class, (e, turn) -> stopsWhenDrained(e.node(), turn)),
            on(NodeIsolated.class, (e, turn) -> coreGroup(e.node(), turn)),
            on(NodeQuarantined.class, (e, turn) -> coreGroup(e.node(), turn)),
            on(NodeDown.class, (e, turn) -> coreGroup(e.node(), turn)));

    private Membership() {}

    private static void fallsSilent(HostId id, Turn<FabricState, Event, Timer> turn) {
        Node node = turn.state().host(id).node();
        if (node == null || node.state() == NodeState.DOWN || node.state() == NodeState.ISOLATED) {
            return;
        }
        turn.after(
                Connectivity.detection(turn.state(), id),
                new Timer.HeartbeatsMissed(id, turn.state().host(id).life().silences()));
    }

    /// All that have been silent that long are missed at once, and what is cut off with them.
    public static void heartbeatsMissed(Timer.HeartbeatsMissed timer, Turn<FabricState, Event, Timer> turn) {
        HostId id = timer.node();
        Cluster cluster = turn.state().clusterOf(id);
        if (!cluster.up() || !turn.state().node(id).isMember()) {
            turn.emit(new NodeDown(id, DownReason.HEARTBEATS_MISSED));
            return;
        }
        SimTime missed = detectionTime(turn.state(), id, turn.now());
        if (missed.isAfter(turn.now())) {
            turn.after(missed.microsSince(turn.now()), timer); // whoever was nearest has fallen silent since
        } else {
            Regroup.run(cluster, List.of(id), turn);
        }
    }

    /// Returns when the cluster detects the loss of a node whose heartbeat timer expires at `due`. That is later if its
    /// nearest neighbors have failed too, because more distant nodes have a higher threshold.
    public static SimTime detectionTime(FabricState state, HostId id, SimTime due) {
        Host host = state.host(id);
        if (!state.isMember(id) || host.power() == HostPower.STARTING) {
            return due;
        }
        SimTime missed = host.life().since().plus(Connectivity.detection(state, id));
        return missed.isAfter(due) ? missed : due;
    }

    static void count(Cluster cluster, Turn<FabricState, Event, Timer> turn) {
        if (cluster.up()
                && !QuorumArbitration.stands(turn.state(), cluster, turn.state().members(cluster))) {
            stop(cluster, QuorumArithmetic.of(turn.state(), cluster), turn);
        }
    }

    /// A cluster without quorum stops what runs on the nodes that can still hear it (event 1177).
    static void stop(Cluster cluster, QuorumArithmetic votes, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<VmId> stopped = state.vms().stream()
                .filter(vm -> cluster.id().equals(vm.spec().cluster()))
                .filter(vm -> vm.holdsMemory() && state.host(vm.owner()).isRunning())
                .map(Vm::id)
                .toList();
        turn.emit(new QuorumLost(cluster.id(), votes.held(), votes.needed(), stopped));
    }

    /// A clean leave: nobody waits for heartbeats.
    private static void leaves(HostId id, DownReason reason, Turn<FabricState, Event, Timer> turn) {
        Node node = turn.state().host(id).node();
        if (node == null || node.state() == NodeState.DOWN || node.state() == NodeState.ISOLATED) {
            return;
        }
        boolean member = node.isMember();
        Cluster cluster = turn.state().clusterOf(id);
        List<HostId> rest = turn.state().members(cluster).stream()
                .filter(other -> !other.equals(id))
                .toList();
        if (member && cluster.up() && QuorumArbitration.hasVoters(turn.state(), rest)) {
            QuorumArbitration.adjust(cluster.id(), rest, turn);
        }
        turn.emit(new NodeDown(id, reason));
        if (member) {
            count(turn.state().clusterOf(id), turn);
        }
    }

    private static void stopsWhenDrained(HostId id, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().node(id).drain().leaving() && turn.state().host(id).isRunning()) {
            for (VmId vm : HostLife.running(turn.state(), id)) {
                if (turn.state().vm(vm).isClustered()) {
                    turn.emit(
                            turn.state().vm(vm).canBeSaved()
                                    ? SavedStates.outcome(turn.state(), vm, id)
                                    : new io.faultline.fabric.event.VmEvent.VmTurnedOff(vm, id, "ServiceStopped"));
                }
            }
            leaves(id, DownReason.SERVICE_STOPPED, turn);
        }
    }

    public static void stopService(HostId id, Turn<FabricState, Event, Timer> turn) {
        Node node = turn.state().node(id);
        if (!node.isMember()
                || !turn.state().host(id).isRunning()
                || node.drain().leaving()) {
            refuse(
                    turn,
                    id,
                    "0x80070426",
                    "NodeNotUp",
                    "The service has not been started: " + id + " is " + node.state() + ".");
            return;
        }
        turn.emit(new NodeStopBegan(id));
        NodeDrain.start(id, null, false, turn);
    }

    public static void startService(HostId id, StartKind kind, Turn<FabricState, Event, Timer> turn) {
        Node node = turn.state().node(id);
        boolean waits = node.state() == NodeState.JOINING && kind != StartKind.NORMAL
                || node.state() == NodeState.ISOLATED
                || Isolation.isHeld(node, turn.now()) && kind == StartKind.CLEAR_QUARANTINE;
        if (!turn.state().host(id).isRunning()) {
            refuse(
                    turn,
                    id,
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + id + " is "
                            + turn.state().host(id).power() + ".");
        } else if (Isolation.isHeld(node, turn.now()) && kind != StartKind.CLEAR_QUARANTINE) {
            refuse(
                    turn,
                    id,
                    new Refusal(
                                    "NodeQuarantined",
                                    "NodeQuarantined",
                                    id + " is quarantined until "
                                            + node.flapping().until()
                                            + " (simulation time). To end the quarantine now, run Start-ClusterNode -ClearQuarantine.")
                            .reportedAs(id + " is quarantined"));
        } else if (node.state() != NodeState.DOWN && !waits) {
            refuse(
                    turn,
                    id,
                    "0x80070420",
                    "AlreadyRunning",
                    "An instance of the service is already running: " + id + " is " + node.state() + ".");
        } else {
            if (kind == StartKind.PREVENT_QUORUM) {
                turn.emit(new NodePrevented(id));
            }
            if (kind == StartKind.CLEAR_QUARANTINE && Isolation.isHeld(node, turn.now())) {
                turn.emit(new NodeJoining(id));
            }
            Cluster cluster = turn.state().clusterOf(id);
            if (kind == StartKind.FORCE_QUORUM && !cluster.up()) {
                force(id, turn);
            } else if (kind == StartKind.FORCE_QUORUM && !reaches(turn.state(), cluster, id)) {
                refuse(
                        turn,
                        id,
                        "NotModelled",
                        "NotModelled",
                        "Another partition of the cluster is still running. Two active partitions (split-brain) are not supported in this simulator.");
            } else {
                joins(id, turn);
            }
        }
    }

    /// The node forms the cluster with whoever waits (`01_quorum/Start-ClusterNode -ForceQuorum (/FQ, -FixQuorum)`).
    private static void force(HostId id, Turn<FabricState, Event, Timer> turn) {
        Cluster cluster = turn.state().clusterOf(id);
        List<HostId> nodes = new ArrayList<>(List.of(id));
        cluster.nodes().stream()
                .filter(n ->
                        !n.equals(id) && Formation.isWaiting(turn.state(), n) && Connectivity.hear(turn.state(), id, n))
                .forEach(nodes::add);
        turn.emit(new ClusterFormed(cluster.id(), nodes, true));
        QuorumArbitration.adjust(cluster.id(), turn);
    }

    /// Whether all members can hear it.
    public static boolean reaches(FabricState state, Cluster cluster, HostId id) {
        return state.members(cluster).stream().allMatch(member -> Connectivity.hear(state, member, id));
    }

    /// A node that nobody has missed is a member still, but its VMs are gone ([io.faultline.simulation.role.Failover]
    /// starts them again). Others join a cluster that is up; else it waits with the others until they hold a
    /// majority together.
    public static void joins(HostId id, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().host(id).node() == null) {
            return;
        }
        if (turn.state().node(id).isMember()) {
            turn.emit(new NodeUp(id));
            return;
        }
        if (Isolation.isHeld(turn.state().node(id), turn.now())) {
            SimTime until =
                    Objects.requireNonNull(turn.state().node(id).flapping().until());
            if (turn.state().node(id).state() != NodeState.QUARANTINED) {
                turn.emit(new NodeQuarantined(id, Math.ceilDiv(until.microsSince(turn.now()), 1_000_000)));
            }
            return;
        }
        boolean prevented = turn.state().node(id).joining().prevented();
        turn.emit(new NodeJoining(id));
        if (prevented) {
            turn.emit(new NodePrevented(id));
        }
        Cluster cluster = turn.state().clusterOf(id);
        if (cluster.up() && !reaches(turn.state(), cluster, id)) {
            return;
        }
        if (cluster.up()) {
            turn.emit(new NodeUp(id));
            QuorumArbitration.adjust(cluster.id(), turn);
            return;
        }
        form(cluster, turn);
    }

    /// Those that wait form the cluster when they may ([Formation]).
    static void form(Cluster cluster, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<HostId> waiting = cluster.nodes().stream()
                .filter(n -> Formation.isWaiting(state, n))
                .toList();
        for (List<HostId> nodes : Connectivity.parts(state, waiting)) {
            if (Formation.isPossible(state, cluster, nodes)) {
                turn.emit(new ClusterFormed(cluster.id(), nodes, false));
                QuorumArbitration.adjust(cluster.id(), turn);
                return;
            }
        }
    }

    /// The core cluster group moves right after the membership has changed; only VMs wait.
    private static void coreGroup(HostId lost, Turn<FabricState, Event, Timer> turn) {
        Cluster cluster = turn.state().clusterOf(lost);
        List<HostId> members = turn.state().members(cluster);
        HostId owner = cluster.coreGroupOwner();
        if (!cluster.up() || members.isEmpty() || owner == null) {
            return;
        }
        if (lost.equals(owner)) {
            turn.emit(new CoreGroupMoved(cluster.id(), members.getFirst()));
        } else if (lost.equals(cluster.coreGroupDrainedFrom())) {
            turn.emit(new CoreGroupMoved(cluster.id(), owner)); // stored histories record the move at this point
        }
    }

    public static Cluster clusterOf(FabricState state, Vm vm) {
        if (vm.spec().cluster() == null) {
            throw new IllegalArgumentException(vm.id() + " is not a role of a cluster.");
        }
        return state.cluster(vm.spec().cluster());
    }
}
