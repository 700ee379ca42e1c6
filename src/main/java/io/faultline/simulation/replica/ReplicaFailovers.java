package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Reaction.onAny;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.ReplicationCommand.SetTestSwitch;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.TestFailover;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.ReplicationEvent.TestSwitchSet;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.event.VmEvent.VmRestored;
import io.faultline.fabric.event.VmEvent.VmStarted;
import io.faultline.fabric.event.VmEvent.VmTurnedOff;
import io.faultline.fabric.replica.RecoveryPoint;
import io.faultline.fabric.replica.Replicas;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.precondition.HardwareRules;
import io.faultline.replica.ReplicaNames;
import io.faultline.simulation.support.Reaction;
import io.faultline.simulation.vm.Hardware;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A person decides that the replica takes over, for good or as a test (`05_replica/Failover kinds`). Nothing here
/// starts a VM.
public final class ReplicaFailovers {
    public static final List<Reaction> REACTIONS = List.of(
            onAny((e, turn) -> twice(((VmEvent) e).vm(), turn), VmStarted.class, VmRestored.class),
            FailoverCheckpoint.MERGE);

    private ReplicaFailovers() {}

    static void start(Replication r, StartFailover c, Turn<FabricState, Event, Timer> turn) {
        SimTime now = turn.now();
        if (!VmReplication.isOn(false, r, c.vm(), turn)
                || !VmReplication.is(
                        r,
                        c.vm(),
                        turn,
                        ReplicationState.REPLICATING,
                        ReplicationState.SUSPENDED,
                        ReplicationState.ERROR,
                        ReplicationState.RESYNCHRONIZING)
                || !isPoint(r, c.vm(), c.point(), turn)
                || !ReplicationAccess.checkFiles(c.vm(), turn)) {
            return;
        }
        boolean planned = r.ends().primary() == ReplicationState.PREPARED_FOR_FAILOVER;
        if (!planned && runsInSight(turn.state(), r)) {
            refuse(
                    turn,
                    c.vm(),
                    "32775",
                    "PrimaryRuns",
                    "The failover cannot be started: the primary virtual machine '" + c.vm().title()
                            + "' is running. For a planned failover, run Stop-VM and then Start-VMFailover -Prepare on the primary server.");
            return;
        }
        ReplicationCycles.drop(r, turn);
        SimTime point = c.point() == null ? r.log().arrived() : c.point();
        double bytes = r.log().unsent(now) + since(r, point);
        long lost = bytes <= 0 ? 0 : Math.max(0, r.log().lastWrite(now).microsSince(point));
        turn.emit(new ReplicaFailoverStarted(r.id(), r.primary(), r.replica(), point, planned, lost / 1_000, bytes));
    }

    /// Bytes that arrived after a recovery point, and are given up with it; none after the newest.
    private static double since(Replication r, SimTime point) {
        return r.points().stream()
                .filter(older -> older.of().equals(point))
                .mapToDouble(older -> r.log().shipped() - older.shipped())
                .sum();
    }

    private static boolean isPoint(
            Replication r, VmId side, @Nullable SimTime point, Turn<FabricState, Event, Timer> turn) {
        if (point == null || r.points().stream().map(RecoveryPoint::of).anyMatch(point::equals)) {
            return true;
        }
        refuse(
                turn,
                side,
                "ObjectNotFound",
                "NoSuchRecoveryPoint",
                "The recovery point of '" + side.title()
                        + "' no longer exists. Run Get-VMSnapshot to list the available recovery points.");
        return false;
    }

    /// Against two running copies the other side is asked, when it can be (`13_replica_depth/unplanned`).
    private static boolean runsInSight(FabricState state, Replication r) {
        Vm primary = state.vm(r.primary());
        Vm replica = state.vm(r.replica());
        return primary.holdsMemory()
                && state.host(primary.owner()).isRunning()
                && Connectivity.reach(state, replica.owner(), primary.owner());
    }

    static void test(Replication r, TestFailover c, Turn<FabricState, Event, Timer> turn) {
        if (!VmReplication.isOn(false, r, c.vm(), turn)
                || !VmReplication.is(r, c.vm(), turn, ReplicationState.REPLICATING, ReplicationState.SUSPENDED)
                || !isPoint(r, c.vm(), c.point(), turn)
                || !ReplicationAccess.checkFiles(c.vm(), turn)) {
            return;
        }
        if (r.isComparing()) {
            VmReplication.wrongState(c.vm(), r.ends().primary(), turn);
            return;
        }
        if (r.test() != null) {
            refuse(
                    turn,
                    c.vm(),
                    "32775",
                    "TestUnderWay",
                    "A test failover of virtual machine '" + c.vm().title()
                            + "' is already in progress. To stop it, run Stop-VMFailover.");
            return;
        }
        String title = c.vm().title() + Replicas.TEST_SUFFIX;
        VmId test = turn.state().nextVm(ReplicaNames.free(turn.state(), title, ""), title);
        turn.emit(new TestFailoverStarted(
                r.id(),
                r.primary(),
                test,
                turn.state().vm(c.vm()).owner(),
                c.point() == null ? r.log().arrived() : c.point()));
    }

    static void stop(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        VmId test = r.test();
        if (!r.isPrimary(side) && test != null) {
            endTest(r, test, turn);
        } else if (r.isPrimary(side)
                ? (r.preparing() || VmReplication.is(r, side, turn, ReplicationState.PREPARED_FOR_FAILOVER))
                : VmReplication.is(r, side, turn, ReplicationState.FAILED_OVER_WAITING_COMPLETION)) {
            if (!r.isPrimary(side)) {
                turnOff(side, turn);
            }
            ReplicationCycles.drop(r, turn);
            turn.emit(new ReplicaFailoverCancelled(r.id(), r.primary(), side));
            if (r.isPrimary(side)) {
                ReplicationCycles.schedule(r.id(), turn);
            }
        }
    }

    private static void endTest(Replication r, VmId test, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean exporting = state.maintenance().isExporting(test);
        if (exporting
                || state.migrationOf(test).isPresent()
                || state.maintenance().move(test).isPresent()) {
            refuse(
                    turn,
                    r.replica(),
                    "0x80071748",
                    "AlreadyMigrating",
                    "The test failover cannot be stopped while '" + test.title() + "' is being migrated or exported.");
            return;
        }
        turnOff(test, turn);
        turn.emit(new TestFailoverEnded(r.id(), r.primary(), test));
    }

    static void setTestSwitch(SetTestSwitch c, Turn<FabricState, Event, Timer> turn) {
        HostId host = turn.state().vm(c.vm()).owner();
        if (!Hardware.answers(c.vm(), host, turn)) {
            return;
        }
        if (c.switchName().isEmpty()
                || turn.state().host(host).software().hyperV().has(c.switchName())) {
            turn.emit(new TestSwitchSet(c.vm(), c.switchName()));
        } else {
            refuse(turn, c.vm(), List.of(HardwareRules.switchNotFound(c.switchName(), host)));
        }
    }

    private static void turnOff(VmId vm, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().vm(vm).holdsMemory()) {
            turn.emit(new VmTurnedOff(vm, turn.state().vm(vm).owner(), "FailoverCancelled"));
        }
    }

    static void complete(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        if (VmReplication.isOn(false, r, side, turn)
                && VmReplication.is(r, side, turn, ReplicationState.FAILED_OVER_WAITING_COMPLETION)) {
            turn.emit(new ReplicaFailoverCompleted(r.id(), r.primary(), side));
        }
    }

    /// The old primary and the replica that took over run at once, and grow apart.
    private static void twice(VmId started, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        state.replicas()
                .of(started)
                .filter(r -> r.failover() != null
                        && state.vm(r.primary()).isRunning()
                        && state.vm(r.replica()).isRunning())
                .ifPresent(r -> turn.emit(new TwoPrimariesRun(r.id(), r.primary(), r.replica())));
    }
}
