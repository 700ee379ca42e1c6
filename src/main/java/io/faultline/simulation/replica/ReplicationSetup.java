package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.ReplicationCommand.EnableReplication;
import io.faultline.fabric.command.ReplicationCommand.ResumeReplication;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.precondition.ReplicationPreconditions;
import io.faultline.replica.ReplicaNames;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.replica.ReplicaSeeds;
import io.faultline.replica.VmIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replication is enabled, changed, paused and removed.
final class ReplicationSetup {
    private ReplicationSetup() {}

    static void enable(EnableReplication c, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Vm vm = state.vm(c.vm());
        List<Refusal> refusals = ReplicationPreconditions.enable(state, vm, c.settings());
        if (!refusals.isEmpty()) {
            refuse(turn, c.vm(), refusals);
            return;
        }
        if (!ReplicationAccess.checkFiles(c.vm(), turn)) {
            return;
        }
        int id = state.replicas().next();
        List<HostId> takers = ReplicaReceiver.named(state, c.settings().server());
        Optional<Replication> seed = ReplicaSeeds.findWaiting(state, c.vm(), takers);
        if (seed.isPresent()) {
            enableWithSeed(seed.get(), c.settings(), turn);
            return;
        }
        HostId host = takers.get(turn.dice().roll("replica", c.vm().name(), id, takers.size()));
        Optional<Refusal> duplicate = VmIdentity.checkNewReplica(state, c.vm(), host);
        if (duplicate.isPresent()) {
            refuse(turn, c.vm(), duplicate.get());
            return;
        }
        VolumeId volume = ReplicaReceiver.volume(state, vm.owner(), host).orElseThrow();
        VmId replica = ReplicaNames.of(state, vm.id().title(), c.settings().server());
        turn.emit(new ReplicationEnabled(id, c.vm(), replica, host, volume, c.settings()));
    }

    private static void enableWithSeed(
            Replication seed, ReplicationSettings settings, Turn<FabricState, Event, Timer> turn) {
        if (Resynchronization.checkDiskSizes(seed.withSettings(settings), turn)) {
            Vm copy = turn.state().vm(seed.replica());
            turn.emit(new ReplicationEnabled(
                    turn.state().replicas().next(),
                    seed.primary(),
                    copy.id(),
                    copy.owner(),
                    copy.spec().volume(),
                    settings));
        }
    }

    static void set(Replication r, ReplicationSettings settings, Turn<FabricState, Event, Timer> turn) {
        List<Refusal> moved = settings.server().equals(r.settings().server())
                ? List.of()
                : ReplicationPreconditions.moved(turn.state(), turn.state().vm(r.replica()), settings.server()).stream()
                        .toList();
        if (!checkSettings(r, turn.state().vm(r.primary()).owner(), settings, moved, turn)) {
            return;
        }
        boolean paced = settings.intervalMillis() != r.settings().intervalMillis();
        turn.emit(new ReplicationSettingsSet(r.id(), r.primary(), settings));
        if (paced && r.isReplicating()) {
            ReplicationCycles.schedule(r.id(), turn);
        }
    }

    /// Returns whether a relationship can take new settings, and refuses them otherwise.
    ///
    /// @param sender the host that will send the changes
    /// @param more   other errors to report with those of the settings
    static boolean checkSettings(
            Replication r,
            HostId sender,
            ReplicationSettings settings,
            List<Refusal> more,
            Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<Refusal> refusals = new ArrayList<>(
                ReplicationPreconditions.settings(state.host(sender).windows(), settings));
        refusals.addAll(more);
        if (refusals.isEmpty() && !r.withSettings(settings).disks(state).equals(r.disks(state))) {
            refusals.add(
                    new Refusal(
                            "NotModelled",
                            "DisksAreFixed",
                            "Disks can be excluded in this way only when you enable replication. Use Set-VMReplication -ReplicatedDisks."));
        }
        if (!refusals.isEmpty()) {
            refuse(turn, r.primary(), refusals);
        }
        return refusals.isEmpty();
    }

    static void remove(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        ReplicationCycles.drop(r, turn);
        turn.emit(new ReplicationRemoved(r.id(), r.primary(), side));
    }

    static void reset(Replication r, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new ReplicationStatisticsReset(r.id(), r.primary()));
    }

    static void suspend(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        if (!VmReplication.is(r, side, turn, ReplicationState.REPLICATING, ReplicationState.RESYNCHRONIZING)) {
            return;
        }
        double remainingBytes = r.isPrimary(side) ? Resynchronization.interrupt(r, turn) : 0;
        turn.emit(new ReplicationSuspended(r.id(), r.primary(), side, remainingBytes));
    }

    static void resume(Replication r, ResumeReplication c, Turn<FabricState, Event, Timer> turn) {
        if (c.resynchronize()) {
            Resynchronization.ask(r, c, turn);
        } else if (r.stateAt(c.vm()) == ReplicationState.RESYNCHRONIZE_SUSPENDED) {
            Resynchronization.begin(r.id(), turn);
        } else if (r.isAwaitingRetry(c.vm())
                || VmReplication.is(r, c.vm(), turn, ReplicationState.SUSPENDED, ReplicationState.ERROR)) {
            turn.emit(new ReplicationResumed(r.id(), r.primary(), c.vm()));
            if (r.isPrimary(c.vm()) && !ReplicatedWrites.compare(c.vm(), turn)) {
                ReplicationCycles.schedule(r.id(), turn);
                ReplicationCycles.ship(r.id(), turn);
            }
        }
    }
}
