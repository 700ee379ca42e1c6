package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Reaction.onAny;

import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HardwareEvent.VmChangeRateSet;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointApplied;
import io.faultline.fabric.event.HostEvent.HostCrashed;
import io.faultline.fabric.event.HostEvent.HostHung;
import io.faultline.fabric.event.HostEvent.HostPowerLost;
import io.faultline.fabric.event.HostEvent.HostShutDown;
import io.faultline.fabric.event.HostEvent.HostStarted;
import io.faultline.fabric.event.HostEvent.HostStarting;
import io.faultline.fabric.event.ReplicationEvent.ChangeRateSet;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.event.VmEvent.VmLifeEvent;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.simulation.support.Reaction;
import java.util.List;

/// What a replicated VM writes goes to its log: while it runs. When its host dies, the log is not closed, and both
/// sides must be compared once the VM or its host is back (`05_replica/Resync`).
public final class ReplicatedWrites {
    public static final List<Reaction> REACTIONS = List.of(
            onAny((e, turn) -> pace(((VmEvent) e).vm(), false, turn), VmLifeEvent.class),
            on(VmChangeRateSet.class, (e, turn) -> pace(e.vm(), false, turn)),
            on(HostPowerLost.class, (e, turn) -> e.vms().forEach(vm -> pace(vm, true, turn))),
            on(HostCrashed.class, (e, turn) -> e.vms().forEach(vm -> pace(vm, true, turn))),
            on(HostHung.class, (e, turn) -> e.vms().forEach(vm -> pace(vm, true, turn))),
            on(HostShutDown.class, (e, turn) -> e.vms().forEach(vm -> pace(vm, false, turn))),
            on(HostStarting.class, (e, turn) -> e.vms().forEach(vm -> pace(vm, true, turn))),
            on(ClusterEvent.QuorumLost.class, (e, turn) -> e.stopped().forEach(vm -> pace(vm, false, turn))),
            on(ClusterEvent.PartStopped.class, (e, turn) -> e.stopped().forEach(vm -> pace(vm, false, turn))),
            on(ClusterEvent.ClusterStopped.class, (e, turn) -> e.saved().forEach(vm -> pace(vm, false, turn))),
            on(StorageEvent.DiskMoveBegan.class, (e, turn) -> e.saving().forEach(vm -> pace(vm, false, turn))),
            on(VmCheckpointApplied.class, (e, turn) -> reverted(e.vm(), turn)),
            on(HardwareEvent.VhdAttached.class, (e, turn) -> ReplicatedDiskSet.track(e.vm(), e.path(), turn)),
            on(HardwareEvent.VhdDetached.class, (e, turn) -> ReplicatedDiskSet.track(e.vm(), e.path(), turn)),
            on(HardwareEvent.VhdDismounted.class, ReplicatedWrites::dismounted),
            on(HostStarted.class, (e, turn) -> turn.state().vmsOn(e.host()).forEach(vm -> compare(vm.id(), turn))));

    private static final List<ReplicationState> COMPARABLE = List.of(
            ReplicationState.REPLICATING,
            ReplicationState.SUSPENDED,
            ReplicationState.ERROR,
            ReplicationState.RESYNCHRONIZING,
            ReplicationState.RESYNCHRONIZE_SUSPENDED);

    private ReplicatedWrites() {}

    /// Bytes a second that a VM writes now to disks that are replicated.
    static double rate(FabricState state, Replication r, Vm vm) {
        return vm.isRunning() && state.host(vm.owner()).isRunning()
                ? vm.spec().disks().without(r.settings().excluded()).changes()
                : 0;
    }

    static void pace(VmId id, boolean torn, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().from(id).orElse(null);
        if (r == null || !isLogged(r.ends().primary())) {
            return;
        }
        double rate = rate(turn.state(), r, turn.state().vm(id));
        if (rate != r.log().rate()) {
            turn.emit(new ChangeRateSet(r.id(), id, rate, torn));
        }
        if (rate > 0) {
            compare(id, turn);
        }
    }

    private static boolean isLogged(ReplicationState state) {
        return state != ReplicationState.DISABLED && state != ReplicationState.READY_FOR_INITIAL_REPLICATION;
    }

    /// Writes to a mounted disk bypass the log, on either side.
    private static void dismounted(HardwareEvent.VhdDismounted e, Turn<FabricState, Event, Timer> turn) {
        if (e.readOnly()) {
            return;
        }
        for (Vm vm : VhdPreconditions.users(turn.state(), new VhdPath(e.volume(), e.path()))) {
            turn.state()
                    .replicas()
                    .of(vm.id())
                    .filter(r -> vm.spec().disks().data().stream()
                            .filter(disk -> disk.isAt(e.path()))
                            .noneMatch(disk -> r.settings().excluded().stream().anyMatch(disk::isAt)))
                    .ifPresent(r -> reverted(r.primary(), turn));
        }
    }

    /// Its disks are not what its log says any more (`05_replica/Resync`).
    private static void reverted(VmId id, Turn<FabricState, Event, Timer> turn) {
        turn.state()
                .replicas()
                .from(id)
                .filter(r -> COMPARABLE.contains(r.ends().primary()))
                .ifPresent(r -> {
                    ReplicationCycles.drop(r, turn);
                    Resynchronization.require(r.id(), "DiskChanged", turn);
                });
    }

    /// @return whether the two sides have to be compared before anything else is sent
    static boolean compare(VmId id, Turn<FabricState, Event, Timer> turn) {
        Replication r = turn.state().replicas().from(id).orElse(null);
        if (r == null || !r.log().torn() || !r.isReplicating()) {
            return false;
        }
        ReplicationCycles.drop(r, turn);
        Resynchronization.require(r.id(), "LogNotClosed", turn);
        return true;
    }
}
