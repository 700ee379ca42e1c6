package io.faultline.fabric.replica;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.kernel.SimTime;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A VM whose changes are shipped to another one, which waits for the day on which somebody fails over to it.
///
/// @param id        1, 2, 3… in the order in which they were enabled
/// @param primary   VM whose changes are shipped
/// @param replica   VM that gets them
/// @param ends      what both hosts say of it
/// @param schedule  counts how often its cycles began anew, so that a timer of an earlier schedule goes stale
/// @param begun     when they did
/// @param tries     how often sending has failed since it last worked
/// @param shipment  on its way now
/// @param points    to which the replica can be brought back besides the newest, oldest first
/// @param failover  somebody has failed over to the replica
/// @param test      VM of a test failover
/// @param preparing a planned failover waits until the VM is off and everything has arrived
/// @param seeded    the replica has disks already, so that its first copy takes only what differs
/// @param interrupted what was left of the shipment of a resynchronization when it was last suspended
/// @param receiver  the host on which the primary last found its replica
public record Replication(
        int id,
        VmId primary,
        VmId replica,
        ReplicationSettings settings,
        ReplicationEnds ends,
        ChangeLog log,
        int schedule,
        SimTime begun,
        int tries,
        @Nullable Shipment shipment,
        List<RecoveryPoint> points,
        ReplicationTally tally,
        @Nullable ReplicaFailover failover,
        @Nullable VmId test,
        boolean preparing,
        boolean seeded,
        @Nullable Shipment interrupted,
        @Nullable HostId receiver) {
    /// Creates a relationship whose primary has not reached a server yet.
    public Replication(
            int id,
            VmId primary,
            VmId replica,
            ReplicationSettings settings,
            ReplicationEnds ends,
            ChangeLog log,
            int schedule,
            SimTime begun,
            int tries,
            @Nullable Shipment shipment,
            List<RecoveryPoint> points,
            ReplicationTally tally,
            @Nullable ReplicaFailover failover,
            @Nullable VmId test,
            boolean preparing,
            boolean seeded,
            @Nullable Shipment interrupted) {
        this(
                id,
                primary,
                replica,
                settings,
                ends,
                log,
                schedule,
                begun,
                tries,
                shipment,
                points,
                tally,
                failover,
                test,
                preparing,
                seeded,
                interrupted,
                null);
    }

    public Replication {
        points = List.copyOf(points);
    }

    /// As it is before any cycle.
    ///
    /// @param copied the replica has disks already
    public static Replication begin(
            int id,
            VmId primary,
            VmId replica,
            ReplicationSettings settings,
            ReplicationEnds ends,
            ChangeLog log,
            SimTime now,
            boolean copied) {
        return new Replication(
                id,
                primary,
                replica,
                settings,
                ends,
                log,
                0,
                now,
                0,
                null,
                List.of(),
                ReplicationTally.begin(now, SimTime.ZERO),
                null,
                null,
                false,
                copied,
                null);
    }

    /// What the host of one of its VMs says.
    public ReplicationState stateAt(VmId vm) {
        return vm.index() == primary.index() ? ends.primary() : ends.replica();
    }

    public boolean isPrimary(VmId vm) {
        return vm.index() == primary.index();
    }

    /// What is shipped of the disks of the primary.
    public VmDisks disks(FabricState state) {
        return state.vm(primary).spec().disks().without(settings.excluded());
    }

    /// Bytes that its log may reach before nobody tries to send it any more (`05_replica/Resync`).
    public long largestLog(FabricState state) {
        return disks(state).bytes() / 2;
    }

    /// Ships changes again and again.
    public boolean isReplicating() {
        return ends.primary() == ReplicationState.REPLICATING;
    }

    /// Returns whether this side is the primary and waits to retry a failed cycle.
    public boolean isAwaitingRetry(VmId side) {
        return isPrimary(side) && isReplicating() && tries > 0 && shipment == null && !preparing;
    }

    /// A resynchronisation has begun and is not through: what the replica has fits together only when it is.
    public boolean isComparing() {
        return ends.primary() == ReplicationState.RESYNCHRONIZING
                || ends.primary() == ReplicationState.RESYNCHRONIZE_SUSPENDED;
    }

    /// When the last cycle was due.
    public SimTime due(SimTime now) {
        long interval = SimTime.micros(settings.interval());
        return begun.plusMicros(now.microsSince(begun) / interval * interval);
    }

    /// Returns when the first cycle after the last closed log is due.
    SimTime nextCycle() {
        return begun.isAfter(log.closedAt()) ? begun : due(log.closedAt()).plus(settings.interval());
    }

    /// Both sides know of it.
    public boolean isWhole() {
        return ends.primary() != ReplicationState.DISABLED && ends.replica() != ReplicationState.DISABLED;
    }

    /// Neither side knows of it any more.
    public boolean isOver() {
        return ends.primary() == ReplicationState.DISABLED && ends.replica() == ReplicationState.DISABLED;
    }

    public Replication withSettings(ReplicationSettings next) {
        return copy(draft -> draft.settings = next);
    }

    public Replication with(ReplicationEnds next) {
        return copy(draft -> draft.ends = next);
    }

    public Replication with(ChangeLog next) {
        return copy(draft -> draft.log = next);
    }

    /// With cycles that begin anew.
    public Replication rescheduled(SimTime now) {
        return copy(draft -> {
            draft.schedule = schedule + 1;
            draft.begun = now;
            draft.tries = 0;
        });
    }

    public Replication withTries(int count) {
        return copy(draft -> draft.tries = count);
    }

    public Replication with(@Nullable Shipment next) {
        return copy(draft -> draft.shipment = next);
    }

    public Replication withPoints(List<RecoveryPoint> next) {
        return copy(draft -> draft.points = next);
    }

    public Replication with(ReplicationTally next) {
        return copy(draft -> draft.tally = next);
    }

    public Replication withFailover(@Nullable ReplicaFailover next) {
        return copy(draft -> draft.failover = next);
    }

    public Replication withTest(@Nullable VmId next) {
        return copy(draft -> draft.test = next);
    }

    public Replication withPreparing(boolean next) {
        return copy(draft -> draft.preparing = next);
    }

    public Replication withInterrupted(@Nullable Shipment rest) {
        return copy(draft -> draft.interrupted = rest);
    }

    public Replication withReceiver(HostId host) {
        return host.equals(receiver) ? this : copy(draft -> draft.receiver = host);
    }

    public Replication withSeeded(boolean next) {
        return copy(draft -> draft.seeded = next);
    }

    /// The replica is the primary from now on, and the other way round.
    public Replication reversed(SimTime now) {
        return copy(draft -> {
            draft.primary = replica;
            draft.replica = primary;
            draft.ends = ends.reversed();
            draft.schedule = schedule + 1;
            draft.begun = now;
            draft.tries = 0;
            draft.shipment = null;
            draft.points = List.of();
            draft.failover = null;
            draft.test = null;
            draft.preparing = false;
            draft.seeded = true;
        });
    }

    /// Returns a copy with the changes that `edit` makes to its draft.
    private Replication copy(Consumer<Draft> edit) {
        Draft draft = new Draft(this);
        edit.accept(draft);
        return draft.build();
    }

    /// The components of a [Replication] while a copy is being edited.
    private static final class Draft {
        final int id;
        VmId primary;
        VmId replica;
        ReplicationSettings settings;
        ReplicationEnds ends;
        ChangeLog log;
        int schedule;
        SimTime begun;
        int tries;

        @Nullable
        Shipment shipment;

        List<RecoveryPoint> points;
        ReplicationTally tally;

        @Nullable
        ReplicaFailover failover;

        @Nullable
        VmId test;

        boolean preparing;
        boolean seeded;

        @Nullable
        Shipment interrupted;

        @Nullable
        HostId receiver;

        Draft(Replication original) {
            receiver = original.receiver;
            id = original.id;
            primary = original.primary;
            replica = original.replica;
            settings = original.settings;
            ends = original.ends;
            log = original.log;
            schedule = original.schedule;
            begun = original.begun;
            tries = original.tries;
            shipment = original.shipment;
            points = original.points;
            tally = original.tally;
            failover = original.failover;
            test = original.test;
            preparing = original.preparing;
            seeded = original.seeded;
            interrupted = original.interrupted;
        }

        Replication build() {
            return new Replication(
                    id,
                    primary,
                    replica,
                    settings,
                    ends,
                    log,
                    schedule,
                    begun,
                    tries,
                    shipment,
                    points,
                    tally,
                    failover,
                    test,
                    preparing,
                    seeded,
                    interrupted,
                    receiver);
        }
    }
}
