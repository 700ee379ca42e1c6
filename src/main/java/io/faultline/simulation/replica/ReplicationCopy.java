package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.ReplicationCommand.StartInitialReplication;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.Shipment;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.replica.ReplicaPath;
import java.time.Duration;
import java.util.stream.LongStream;

/// The first copy of all disks: over the wires, now or later, or on a drive that somebody takes there. What the VM
/// writes meanwhile goes to its log. A replica that has disks already gets only what differs.
public final class ReplicationCopy {
    static final Duration LATEST = Duration.ofDays(7);

    private ReplicationCopy() {}

    static void start(Replication r, StartInitialReplication c, Turn<FabricState, Event, Timer> turn) {
        if (!VmReplication.isOn(true, r, c.vm(), turn)
                || !VmReplication.is(r, c.vm(), turn, ReplicationState.READY_FOR_INITIAL_REPLICATION)) {
            return;
        }
        SimTime at = c.at();
        if (at != null && at.isAfter(turn.now())) {
            later(r, at, turn);
        } else if (!c.media()) {
            begin(r.id(), turn);
        } else if (ReplicationAccess.checkFiles(r.primary(), turn)) {
            turn.emit(new InitialReplicationExported(r.id(), r.primary()));
        }
    }

    static void later(Replication r, SimTime at, Turn<FabricState, Event, Timer> turn) {
        if (at.isAfter(turn.now().plus(LATEST))) {
            refuse(
                    turn,
                    r.primary(),
                    "InvalidParameter",
                    "TooLate",
                    "The start time must be within the next 7 days. Check the date.");
        } else {
            turn.after(at.microsSince(turn.now()), new Timer.CopyBegins(r.id(), r.schedule()));
        }
    }

    public static void due(Timer.CopyBegins t, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().get(t.replication());
        if (r.ends().primary() == ReplicationState.READY_FOR_INITIAL_REPLICATION) {
            begin(r.id(), turn);
        } else {
            Resynchronization.begin(r.id(), turn);
        }
    }

    public static boolean isStale(FabricState state, Timer.CopyBegins t) {
        Replication r = state.replicas().get(t.replication());
        return r.schedule() != t.schedule()
                || r.shipment() != null
                || r.ends().primary() != ReplicationState.READY_FOR_INITIAL_REPLICATION
                        && r.ends().primary() != ReplicationState.WAITING_FOR_START_RESYNCHRONIZE;
    }

    static void begin(int id, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Replication r = state.replicas().get(id);
        Vm vm = state.vm(r.primary());
        Vm replica = state.vm(r.replica());
        long[] path = ReplicaPath.of(state, vm.owner(), replica.owner());
        if (!isTaken(r, turn) || !ReplicationAccess.checkTransfer(r, turn)) {
            return;
        }
        Shipment.Kind kind = r.seeded() ? Shipment.Kind.COMPARISON : Shipment.Kind.FIRST_COPY;
        double bytes = r.disks(state).fileBytes();
        long[] disks = {
            Link.disksOf(vm.spec().volume()), Link.disksOf(replica.spec().volume())
        };
        long flow = r.seeded()
                ? Resynchronization.read(r, bytes, disks, turn)
                : ReplicationCycles.send(
                        r,
                        kind,
                        bytes,
                        LongStream.concat(LongStream.of(path), LongStream.of(disks))
                                .distinct()
                                .toArray(),
                        turn);
        turn.emit(new InitialReplicationStarted(id, vm.id(), bytes, flow, r.seeded()));
    }

    /// A replica that was removed or has taken over takes no copy; then it is refused.
    static boolean isTaken(Replication r, Turn<FabricState, Event, Timer> turn) {
        ReplicationState there = r.ends().replica();
        boolean taken = there != ReplicationState.DISABLED
                && there != ReplicationState.FAILED_OVER
                && there != ReplicationState.FAILED_OVER_WAITING_COMPLETION;
        if (!taken) {
            refuse(
                    turn,
                    r.primary(),
                    Refusal.of(
                            "32775",
                            "ReplicaTakesNothing",
                            "The Replica server is not accepting changes for '"
                                    + r.primary().title() + "'",
                            "the replication state of the Replica virtual machine is " + there,
                            ""));
        }
        return taken;
    }

    static void arrived(Replication r, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new InitialReplicationCompleted(r.id(), r.primary()));
        ReplicationCycles.schedule(r.id(), turn);
    }

    /// The drive has come to the replica's host.
    static void read(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        if (VmReplication.isOn(false, r, side, turn)
                && VmReplication.is(r, r.primary(), turn, ReplicationState.WAITING_FOR_INITIAL_REPLICATION)
                && ReplicationAccess.checkFiles(side, turn)) {
            arrived(r, turn);
        }
    }

    static void stop(Replication r, Turn<FabricState, Event, Timer> turn) {
        if (VmReplication.is(r, r.primary(), turn, ReplicationState.INITIAL_REPLICATION_IN_PROGRESS)) {
            ReplicationCycles.drop(r, turn);
            turn.emit(new InitialReplicationStopped(r.id(), r.primary()));
        }
    }
}
