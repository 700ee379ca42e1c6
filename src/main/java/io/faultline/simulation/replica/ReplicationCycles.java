package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Reaction.watchMoves;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.Shipment;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.kernel.Turn;
import io.faultline.replica.ReplicaPath;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.simulation.support.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Every 30 s, 5 or 15 min what a VM has written is closed and shipped, while it writes to the next log. A log waits
/// until the one before has arrived (`13_replica_depth/late cycle`), and until its host has a free sender.
public final class ReplicationCycles {
    public static final List<Reaction> REACTIONS = List.of(
            watchMoves((e, turn) -> endBroken(turn)),
            Reaction.onAny(
                    (e, turn) -> endBroken(turn),
                    ReplicationEvent.ReplicaBrokerSet.class,
                    ReplicationEvent.ReplicaBrokerRemoved.class));

    /// Minutes to wait after the first, second… failure, then half an hour (`14_site_recovery/retry`).
    private static final int[] WAITS = {1, 2, 4, 8, 10};
    private static final int LONGEST_WAIT = 30;

    private ReplicationCycles() {}

    /// Of VMs that are replicated from the beginning.
    ///
    /// @param before timers that are there already
    public static List<Snapshot.Pending> first(FabricState state, int before) {
        List<Snapshot.Pending> due = new ArrayList<>();
        for (Replication r : state.replicas().all()) {
            if (r.isReplicating()) {
                due.add(new Snapshot.Pending(
                        SimTime.micros(r.settings().interval()),
                        before + due.size() + 1,
                        new Timer.ReplicationCycle(r.id(), r.schedule()),
                        0,
                        0));
            }
        }
        return due;
    }

    /// The next cycle ends after one interval.
    static void schedule(int id, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().get(id);
        turn.after(r.settings().interval(), new Timer.ReplicationCycle(id, r.schedule()));
    }

    public static void due(Timer.ReplicationCycle t, Turn<FabricState, Event, Timer> turn) {
        schedule(t.replication(), turn);
        Replication r = turn.state().replicas().get(t.replication());
        Vm vm = turn.state().vm(r.primary());
        if (!turn.state().host(vm.owner()).isRunning()) {
            return;
        }
        if (r.log().unsent(turn.now()) > r.largestLog(turn.state())) {
            drop(r, turn);
            Resynchronization.require(r.id(), "LogTooLarge", turn);
            return;
        }
        if (r.shipment() != null || r.tries() > 0 || hasWaited(r, turn.now())) {
            turn.emit(new ReplicationCycleMissed(r.id(), r.primary()));
            ReplicationSpace.checkLog(r, turn);
        }
        if (r.tries() == 0 && r.log().unsent(turn.now()) <= 0) {
            ReplicationAccess.checkIdle(r, turn);
        } else if (r.tries() == 0) {
            ship(r.id(), turn);
        }
    }

    /// Whether the changes of the cycle before have not even been closed.
    private static boolean hasWaited(Replication r, SimTime now) {
        long interval = SimTime.micros(r.settings().interval());
        return r.log().unsent(now) > 0
                && Math.min(now.microsSince(r.log().closedAt()), now.microsSince(r.begun())) >= 2 * interval;
    }

    /// Ships what has been written, if its host has a free sender; else it comes as soon as there is one. A VM
    /// whose disks move waits for them (`13_replica_depth/Clusters and moves`).
    static void ship(int id, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Replication r = state.replicas().get(id);
        HostId from = state.vm(r.primary()).owner();
        double bytes = r.log().unsent(turn.now());
        // A retry sends even an empty log, because only a successful cycle clears the failure.
        if (!r.isReplicating() || r.shipment() != null || (bytes <= 0 && r.tries() == 0) || !hasSender(state, from)) {
            return;
        }
        if (state.maintenance().move(r.primary()).isPresent() || !ReplicationAccess.checkTransfer(r, turn)) {
            return;
        }
        HostId to = state.vm(r.replica()).owner();
        long[] path = ReplicaPath.of(state, from, to);
        Optional<Refusal> refusal = ReplicaReceiver.refusal(state, from, to, r.settings());
        if (r.ends().replica() == ReplicationState.SUSPENDED) {
            failed(r, "ReplicaSuspended", turn);
        } else if (r.ends().replica() != ReplicationState.REPLICATING) {
            turn.emit(new ReplicationFailed(r.id(), r.primary(), "ReplicaFailedOver"));
        } else if (refusal.isPresent()) {
            turn.emit(new ReplicationFailed(r.id(), r.primary(), refusal.get().reason()));
        } else if (hasOutgrown(state, r)) {
            turn.emit(new ReplicationFailed(r.id(), r.primary(), "OutOfBoundsWrite"));
        } else if (ReplicationSpace.isReplicaFull(state, r, bytes, turn.now())) {
            turn.emit(new ReplicationFailed(r.id(), r.primary(), "ReplicaDiskFull"));
        } else {
            long flow = send(r, Shipment.Kind.CHANGES, bytes, path, turn);
            turn.emit(new ReplicationCycleStarted(r.id(), r.primary(), bytes, flow));
        }
    }

    /// The guest writes beyond the end of the replica's disk (`05_replica/online grow`).
    private static boolean hasOutgrown(FabricState state, Replication r) {
        return r.disks(state).bytes() > state.vm(r.replica()).spec().disks().bytes();
    }

    /// @return the transfer
    static long send(
            Replication r, Shipment.Kind kind, double bytes, long[] path, Turn<FabricState, Event, Timer> turn) {
        return turn.startFlow(
                bytes / r.settings().packing(turn.state().policy()),
                Double.MAX_VALUE,
                new Timer.ShipmentArrives(r.id(), turn.now(), kind),
                path);
    }

    private static boolean hasSender(FabricState state, HostId host) {
        return freeSenders(state, host) > 0;
    }

    private static int freeSenders(FabricState state, HostId host) {
        int busy = state.replicas().countSending(host);
        return state.replicas().ground().transfers(state.host(host).windows()) - busy;
    }

    /// The VM of this host that has waited longest for a sender gets it. This comes with every cycle of every VM.
    static void next(HostId host, Turn<FabricState, Event, Timer> turn) {
        // An idle VM always has the oldest log. On a host whose senders were all busy, it would starve the rest.
        boolean wasFull = freeSenders(turn.state(), host) == 1;
        turn.state()
                .replicas()
                .findNextToSend(host, turn.now(), turn.state().residents(), wasFull)
                .ifPresent(id -> ship(id, turn));
    }

    public static void arrives(Timer.ShipmentArrives t, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().get(t.replication());
        FabricState before = turn.state();
        switch (t.kind()) {
            case CHANGES -> {
                turn.emit(RecoveryPoints.of(r, turn.now()));
                if (r.preparing()) {
                    PlannedFailover.last(r.id(), turn);
                }
            }
            case FIRST_COPY -> ReplicationCopy.arrived(r, turn);
            case COMPARISON -> Resynchronization.compared(r, turn);
            case DIFFERENCES -> Resynchronization.arrived(r, turn);
            case LAST_CHANGES -> turn.emit(new FailoverPrepared(r.id(), r.primary()));
        }
        ReplicationSpace.release(before, r, turn);
        next(turn.state().vm(r.primary()).owner(), turn);
    }

    static void failed(Replication r, String reason, Turn<FabricState, Event, Timer> turn) {
        int tries = r.tries() + 1;
        turn.emit(new ReplicationSendFailed(r.id(), r.primary(), reason, tries));
        again(r, tries, turn);
    }

    private static void again(Replication r, int tries, Turn<FabricState, Event, Timer> turn) {
        int minutes = tries <= WAITS.length ? WAITS[tries - 1] : LONGEST_WAIT;
        turn.after(Duration.ofMinutes(minutes), new Timer.ReplicationRetries(r.id(), r.schedule(), tries));
    }

    /// Stops what is on its way. Its bytes are in the log still.
    static void drop(Replication r, Turn<FabricState, Event, Timer> turn) {
        Shipment shipment = r.shipment();
        if (shipment != null) {
            turn.stopFlow(shipment.flow());
        }
    }

    /// Whatever happened: what can no longer arrive is sent again later.
    private static void endBroken(Turn<FabricState, Event, Timer> turn) {
        ReplicationAccess access = new ReplicationAccess(turn.state());
        for (int id : turn.state().replicas().sending()) {
            Replication r = turn.state().replicas().get(id);
            Optional<String> obstacle = access.findObstacle(r);
            if (obstacle.isPresent() && r.shipment() != null) {
                drop(r, turn);
                failed(r, obstacle.get(), turn);
                // A recovery plan would otherwise wait indefinitely for changes that cannot be read or written.
                if (r.preparing() && obstacle.get().endsWith("StorageUnavailable")) {
                    PlannedFailover.last(id, turn);
                }
            }
        }
    }

    /// A host that is off tries nothing, and waits no longer for that once it is back.
    public static void retries(Timer.ReplicationRetries t, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().get(t.replication());
        if (!turn.state().host(turn.state().vm(r.primary()).owner()).isRunning()) {
            again(r, t.tries(), turn);
            return;
        }
        switch (r.ends().primary()) {
            case REPLICATING -> retryChanges(r, turn);
            case INITIAL_REPLICATION_IN_PROGRESS -> ReplicationCopy.begin(r.id(), turn);
            case RESYNCHRONIZING -> Resynchronization.begin(r.id(), turn);
            default -> {}
        }
    }

    /// Cycles send nothing after a failure, so a retry that could not even start must be repeated.
    private static void retryChanges(Replication r, Turn<FabricState, Event, Timer> turn) {
        ship(r.id(), turn);
        Replication after = turn.state().replicas().get(r.id());
        if (after.isReplicating() && after.shipment() == null && after.tries() == r.tries()) {
            again(after, after.tries(), turn);
        }
    }

    public static boolean isStale(FabricState state, Timer.ReplicationCycle t) {
        Replication r = state.replicas().get(t.replication());
        return r.schedule() != t.schedule() || !r.isReplicating();
    }

    public static boolean isStale(FabricState state, Timer.ReplicationRetries t) {
        Replication r = state.replicas().get(t.replication());
        return r.schedule() != t.schedule() || r.tries() != t.tries() || r.shipment() != null;
    }

    public static boolean isStale(FabricState state, Timer.ShipmentArrives t) {
        Shipment shipment = state.replicas().get(t.replication()).shipment();
        return shipment == null || !shipment.since().equals(t.since()) || shipment.kind() != t.kind();
    }
}
