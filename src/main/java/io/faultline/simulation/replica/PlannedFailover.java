package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Reaction.onAny;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.event.VmEvent.VmStopped;
import io.faultline.fabric.event.VmEvent.VmTurnedOff;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.Shipment;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.Turn;
import io.faultline.replica.ReplicaPath;
import io.faultline.simulation.support.Reaction;
import java.util.List;
import java.util.Optional;

/// The primary is off and sends the last of its changes before somebody fails over: nothing is lost. A guest that is
/// shutting down is waited for.
public final class PlannedFailover {
    public static final List<Reaction> REACTIONS =
            List.of(onAny((e, turn) -> off(((VmEvent) e).vm(), turn), VmStopped.class, VmTurnedOff.class));

    private PlannedFailover() {}

    static void prepare(Replication r, VmId side, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(side);
        if (!VmReplication.isOn(true, r, side, turn)
                || !VmReplication.is(r, side, turn, ReplicationState.REPLICATING)
                || !ReplicationAccess.checkFiles(side, turn)) {
            return;
        }
        if (vm.holdsMemory() && vm.wanted() || vm.state() == VmState.SAVED || vm.isSaving()) {
            refuse(
                    turn,
                    side,
                    "32775",
                    "VmNotOff",
                    "Virtual machine '" + side.title()
                            + "' must be turned off before a planned failover. Shut it down with Stop-VM.");
            return;
        }
        turn.emit(new FailoverPreparationStarted(r.id(), side));
        if (!vm.holdsMemory()) {
            last(r.id(), turn);
        }
    }

    private static void off(VmId vm, Turn<FabricState, Event, Timer> turn) {
        turn.state().replicas().from(vm).filter(Replication::preparing).ifPresent(r -> last(r.id(), turn));
    }

    /// Sends what is left, once nothing else is on its way.
    static void last(int id, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Replication r = state.replicas().get(id);
        if (r.shipment() != null || state.vm(r.primary()).holdsMemory()) {
            return;
        }
        double bytes = r.log().unsent(turn.now());
        long[] path = ReplicaPath.of(
                state, state.vm(r.primary()).owner(), state.vm(r.replica()).owner());
        Optional<Refusal> refusal = path.length == 0
                        || new ReplicationAccess(state).findLostReplica(r).isPresent()
                        || r.ends().replica() != ReplicationState.REPLICATING
                ? Optional.of(new Refusal(
                        "0x00002EFD",
                        "NotReached",
                        "The pending changes of '" + r.primary().title()
                                + "' could not be sent to the Replica server."))
                : StorageAccess.checkFiles(state, state.vm(r.primary()))
                        .or(() -> StorageAccess.checkFiles(state, state.vm(r.replica())));
        if (refusal.isPresent()) {
            turn.emit(new ReplicaFailoverCancelled(id, r.primary(), r.primary()));
            ReplicationCycles.schedule(id, turn);
            refuse(turn, r.primary(), List.of(refusal.get()));
        } else if (bytes <= 0) {
            turn.emit(new FailoverPrepared(id, r.primary()));
        } else {
            long flow = ReplicationCycles.send(r, Shipment.Kind.LAST_CHANGES, bytes, path, turn);
            turn.emit(new LastChangesSending(id, r.primary(), bytes, flow));
        }
    }
}
