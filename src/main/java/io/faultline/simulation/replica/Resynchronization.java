package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.ReplicationCommand.ResumeReplication;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.AutomaticResync;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.Shipment;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.replica.ReplicaPath;
import io.faultline.units.Units;
import java.time.Duration;
import java.time.LocalTime;

/// Nobody knows any more what the replica lacks: both sides read all of their disks, and what differs is sent
/// (`05_replica/Resync`). Recovery points are gone afterwards.
final class Resynchronization {
    private static final long DAY = SimTime.micros(Duration.ofDays(1));

    private Resynchronization() {}

    static void require(int id, String reason, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().get(id);
        turn.emit(new ResynchronizationRequired(id, r.primary(), reason));
        AutomaticResync automatic = r.settings().resync();
        if (automatic.enabled()) {
            LocalTime clock = turn.state().replicas().ground().clock();
            turn.after(
                    Math.max(1, wait(automatic, clock, turn.now())),
                    new Timer.CopyBegins(id, turn.state().replicas().get(id).schedule()));
        }
    }

    /// Microseconds until the window is open; 0 when it is.
    static long wait(AutomaticResync when, LocalTime clock, SimTime now) {
        long start = when.from().toNanoOfDay() / 1_000;
        long end = when.until().toNanoOfDay() / 1_000;
        long day = (clock.toNanoOfDay() / 1_000 + now.micros()) % DAY;
        boolean open = start == end || (start < end ? day >= start && day < end : day >= start || day < end);
        return open ? 0 : Math.floorMod(start - day, DAY);
    }

    /// `Resume-VMReplication -Resynchronize`
    static void ask(Replication r, ResumeReplication c, Turn<FabricState, Event, Timer> turn) {
        if (!VmReplication.isOn(true, r, c.vm(), turn)
                || !(r.isAwaitingRetry(c.vm())
                        || VmReplication.is(
                                r,
                                c.vm(),
                                turn,
                                ReplicationState.WAITING_FOR_START_RESYNCHRONIZE,
                                ReplicationState.RESYNCHRONIZE_SUSPENDED,
                                ReplicationState.SUSPENDED,
                                ReplicationState.ERROR))) {
            return;
        }
        if (!checkDiskSizes(r, turn)) {
            return;
        }
        if (r.ends().primary() != ReplicationState.WAITING_FOR_START_RESYNCHRONIZE) {
            turn.emit(new ResynchronizationRequired(r.id(), r.primary(), "Asked"));
        }
        SimTime at = c.at();
        if (at != null && at.isAfter(turn.now())) {
            ReplicationCopy.later(turn.state().replicas().get(r.id()), at, turn);
        } else {
            begin(r.id(), turn);
        }
    }

    static void begin(int id, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Replication r = state.replicas().get(id);
        Vm vm = state.vm(r.primary());
        Vm replica = state.vm(r.replica());
        if (!ReplicationCopy.isTaken(r, turn)) {
            return;
        }
        if (!checkDiskSizes(r, turn)) {
            if (r.ends().primary() == ReplicationState.RESYNCHRONIZING) {
                turn.emit(new ResynchronizationStopped(id, r.primary()));
            }
            return;
        }
        if (!ReplicationAccess.checkTransfer(r, turn)) {
            return;
        }
        // A suspended resynchronization continues; a canceled one starts over.
        Shipment rest = r.ends().primary() == ReplicationState.RESYNCHRONIZE_SUSPENDED ? r.interrupted() : null;
        if (rest != null && rest.kind() == Shipment.Kind.DIFFERENCES) {
            sendDifferences(r, rest.bytes(), turn);
            return;
        }
        double bytes = rest == null ? r.disks(state).fileBytes() : rest.bytes();
        long[] disks = {
            Link.disksOf(vm.spec().volume()), Link.disksOf(replica.spec().volume())
        };
        turn.emit(new ResynchronizationStarted(id, r.primary(), bytes, read(r, bytes, disks, turn)));
    }

    /// Both sides read what they have.
    static long read(Replication r, double bytes, long[] disks, Turn<FabricState, Event, Timer> turn) {
        return turn.startFlow(
                bytes,
                Double.MAX_VALUE,
                new Timer.ShipmentArrives(r.id(), turn.now(), Shipment.Kind.COMPARISON),
                disks);
    }

    /// Returns whether the disks on both sides have the same size, and refuses the resynchronization otherwise.
    static boolean checkDiskSizes(Replication r, Turn<FabricState, Event, Timer> turn) {
        Vm replica = turn.state().vm(r.replica());
        long primaryBytes = r.disks(turn.state()).bytes();
        long replicaBytes =
                replica.spec().disks().without(r.settings().excluded()).bytes();
        if (primaryBytes != replicaBytes) {
            refuse(
                    turn,
                    r.primary(),
                    Refusal.of(
                            "32768",
                            "DiskSizeMismatch",
                            "Virtual machine '" + r.primary().title() + "' cannot be resynchronized",
                            "its disks have " + Units.size(primaryBytes) + ", and those of the replica on "
                                    + replica.owner() + " have " + Units.size(replicaBytes),
                            "Run Resize-VHD so that the sizes match."));
        }
        return primaryBytes == replicaBytes;
    }

    /// Stops the current shipment, and returns the bytes that a resynchronization still has to compare or send.
    static double interrupt(Replication r, Turn<FabricState, Event, Timer> turn) {
        Shipment shipment = r.shipment();
        if (shipment == null) {
            return 0;
        }
        double unsent = turn.stopFlow(shipment.flow());
        return switch (shipment.kind()) {
            case COMPARISON -> unsent;
            case DIFFERENCES -> unsent * r.settings().packing(turn.state().policy());
            case FIRST_COPY, CHANGES, LAST_CHANGES -> 0;
        };
    }

    static void compared(Replication r, Turn<FabricState, Event, Timer> turn) {
        sendDifferences(r, r.log().closed(), turn);
    }

    private static void sendDifferences(Replication r, double bytes, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        long[] path = ReplicaPath.of(
                state, state.vm(r.primary()).owner(), state.vm(r.replica()).owner());
        long flow = ReplicationCycles.send(r, Shipment.Kind.DIFFERENCES, bytes, path, turn);
        turn.emit(new DifferencesSending(r.id(), r.primary(), bytes, flow));
    }

    static void arrived(Replication r, Turn<FabricState, Event, Timer> turn) {
        if (r.ends().primary() == ReplicationState.INITIAL_REPLICATION_IN_PROGRESS) {
            ReplicationCopy.arrived(r, turn);
        } else {
            turn.emit(new ResynchronizationCompleted(r.id(), r.primary()));
            ReplicationCycles.schedule(r.id(), turn);
        }
    }

    static void stop(Replication r, Turn<FabricState, Event, Timer> turn) {
        if (VmReplication.is(r, r.primary(), turn, ReplicationState.RESYNCHRONIZING)) {
            ReplicationCycles.drop(r, turn);
            turn.emit(new ResynchronizationStopped(r.id(), r.primary()));
        }
    }
}
