package io.faultline.simulation.pool;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Reaction.onAny;
import static io.faultline.simulation.support.Refusals.clusterDown;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.PoolCommand.*;
import io.faultline.fabric.command.PoolCommand.NewStorageTier;
import io.faultline.fabric.command.PoolCommand.RemoveVirtualDisk;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.LifecycleEvent;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.PoolEvent.DrivesPooled;
import io.faultline.fabric.event.PoolEvent.SpacesDirectDisabled;
import io.faultline.fabric.event.PoolEvent.SpacesDirectEnabled;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.HealthSetting;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.kernel.Turn;
import io.faultline.pool.PoolFormation;
import io.faultline.precondition.PoolPreconditions;
import io.faultline.simulation.support.Reaction;
import java.util.List;
import java.util.Optional;

/// The drives in the nodes of a cluster become one pool (`12_s2d_depth/Enable-ClusterStorageSpacesDirect`). Whatever
/// happens to nodes and drives later goes this way, at one instant:
///
/// ```
/// drives lost or back ([DriveContact]) → votes of the pool, what can be read ([PoolWatch]) → repairs ([StorageRepair])
/// ```
public final class SpacesDirect {
    public static final List<Reaction> REACTIONS = List.of(
            on(LifecycleEvent.ClusterRemoved.class, (e, turn) -> ManualPoolCreation.disable(e.cluster(), turn)),
            on(LifecycleEvent.NodeAdded.class, (e, turn) -> pool(e.node(), turn)),
            onAny(
                    (e, turn) -> update(turn),
                    HostEvent.class,
                    ClusterEvent.NodeIsolated.class,
                    ClusterEvent.NodeQuarantined.class,
                    ClusterEvent.NodeServiceFailed.class,
                    ClusterEvent.NodeDown.class,
                    ClusterEvent.NodeUp.class,
                    ClusterEvent.QuorumLost.class,
                    ClusterEvent.ClusterStopped.class,
                    ClusterEvent.ClusterFormed.class,
                    ClusterEvent.PartStopped.class,
                    LifecycleEvent.NodeAdded.class,
                    LifecycleEvent.NodeEvicted.class),
            onAny(
                    (e, turn) -> StorageRepair.reroute(turn),
                    NetworkEvent.NetworkLost.class,
                    NetworkEvent.NetworkReturned.class,
                    NetworkEvent.PortLost.class,
                    NetworkEvent.PortReturned.class,
                    NetworkEvent.NetAdapterSet.class,
                    NetworkEvent.HostInterfaceChanged.class,
                    NetworkEvent.SiteLineLost.class,
                    NetworkEvent.SiteLineReturned.class));

    private SpacesDirect() {}

    public static void decide(PoolCommand command, Turn<FabricState, Event, Timer> turn) {
        switch (command) {
            case EnableSpacesDirect c -> enable(c, turn);
            case PoolCommand.EnableStorageBus c -> ManualPoolCreation.enable(c, turn);
            case PoolCommand.NewStoragePool c -> ManualPoolCreation.create(c, turn);
            case DisableSpacesDirect c -> disable(c, turn);
            case NewVolume c -> PoolVolumes.make(c, turn);
            case ResizeVirtualDisk c -> VolumeExpansion.resize(c, turn);
            case RemoveVirtualDisk c -> PoolVolumes.remove(c, turn);
            case NewStorageTier c -> PoolVolumes.make(c, turn);
            case PoolCommand.ResizePartition c -> VolumeExpansion.resizePartition(c, turn);
            case PoolCommand.SetDefaultRedundancy c -> PoolReconfiguration.setDefault(c, turn);
            case PoolCommand.SetStorageTier c -> PoolReconfiguration.setTier(c, turn);
            case PoolCommand.RemoveStorageTier c -> PoolReconfiguration.removeTier(c, turn);
            case PoolCommand.SetHealthSetting c -> PoolReconfiguration.setHealthSetting(c, turn);
            case SetPool c -> PoolVolumes.set(c, turn);
            case PoolCommand.SetRepairQueueDepth c -> StorageRepair.setQueueDepth(c, turn);
            case RepairVirtualDisk c -> StorageRepair.repair(c, turn);
            case OptimizePool c -> Rebalancing.optimize(c, turn);
            case SetDriveUsage c -> DriveLife.use(c, turn);
            case PoolCommand.SetDriveAttributes c -> PoolReconfiguration.setDriveAttributes(c, turn);
            case AddDrive c -> DriveLife.add(c, turn);
            case RemoveDrive c -> DriveLife.remove(c, turn);
            case PoolCommand.PrepareDisk c -> DiskPreparation.decide(c, turn);
            case ResetDrive c -> DriveLife.reset(c, turn);
            case SetServerMaintenance c -> StorageMaintenance.set(c, turn);
            case SetDriveMaintenance c -> StorageMaintenance.set(c, turn);
        }
    }

    /// Everything that follows from who is there now.
    static void update(Turn<FabricState, Event, Timer> turn) {
        if (turn.state().storage().pools().isEmpty()) {
            return;
        }
        DriveContact.update(turn);
        List<PoolId> readOnly = turn.state().storage().pools().stream()
                .filter(pool -> !pool.quorate())
                .map(StoragePool::id)
                .toList();
        PoolWatch.update(turn);
        List<HostId> came = readOnly.stream()
                .map(turn.state().storage()::pool)
                .filter(StoragePool::quorate)
                .flatMap(pool -> turn.state().cluster(pool.cluster()).nodes().stream())
                .filter(node -> turn.state().node(node).isMember())
                .filter(node -> !PoolFormation.free(turn.state().storage(), List.of(node))
                        .isEmpty())
                .toList();
        if (came.isEmpty()) {
            StorageRepair.update(turn);
        } else {
            came.forEach(node -> pool(node, turn)); // it could not take them until now
            update(turn);
        }
    }

    private static void enable(EnableSpacesDirect c, Turn<FabricState, Event, Timer> turn) {
        if (admit(c.cluster(), c.skipChecks(), turn.state(), turn)) {
            createPool(c.cluster(), c.name().isEmpty() ? "S2D on " + c.cluster() : c.name(), c.cache(), turn);
        }
    }

    /// Returns whether Storage Spaces Direct can be enabled in this state, and refuses the command otherwise.
    static boolean admit(ClusterId id, boolean skipChecks, FabricState state, Turn<FabricState, Event, Timer> turn) {
        Cluster cluster = state.cluster(id);
        if (!cluster.up()) {
            clusterDown(turn, id);
            return false;
        }
        List<Refusal> refusals = PoolPreconditions.ofEnabling(state, cluster, skipChecks);
        if (!refusals.isEmpty()) {
            refuse(turn, id, refusals);
        }
        return refusals.isEmpty();
    }

    static PoolId createPool(ClusterId cluster, String name, boolean cache, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<DriveId> drives =
                PoolFormation.free(state.storage(), state.cluster(cluster).nodes());
        List<DriveId> journals = cache ? PoolFormation.journals(state.storage(), drives) : List.of();
        PoolId pool = new PoolId(name, PoolFormation.next(state.storage()));
        turn.emit(new SpacesDirectEnabled(cluster, pool, drives, journals));
        update(turn);
        return pool;
    }

    private static void disable(DisableSpacesDirect c, Turn<FabricState, Event, Timer> turn) {
        Optional<StoragePool> pool = turn.state().storage().poolOf(c.cluster());
        if (turn.state().storage().busOf(c.cluster()).isPresent()) {
            ManualPoolCreation.disable(c.cluster(), turn);
        } else if (pool.isEmpty()) {
            refuse(
                    turn,
                    c.cluster(),
                    "NotEnabled",
                    "NotEnabled",
                    "Storage Spaces Direct is not enabled on " + c.cluster() + ".");
        } else if (turn.state().storage().disks().stream()
                .anyMatch(disk -> disk.pool().equals(pool.get().id()))) {
            refuse(
                    turn,
                    c.cluster(),
                    Refusal.unsupported(
                                    "VolumesThere",
                                    "Disabling Storage Spaces Direct while "
                                            + pool.get().id() + " contains volumes",
                                    "Remove the volumes first.")
                            .withCode("VolumesThere"));
        } else {
            turn.emit(new SpacesDirectDisabled(c.cluster(), pool.get().id()));
        }
    }

    /// Drives of a node that no pool has join that of its cluster by themselves (`12_s2d_depth/drive inserted`).
    static void pool(HostId node, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean stays = !state.maintenance().evicting().contains(node);
        Optional<StoragePool> pool = state.isMember(node) && stays
                ? state.storage().poolOf(state.node(node).cluster()).filter(StoragePool::quorate)
                : Optional.empty();
        List<DriveId> drives = PoolFormation.free(state.storage(), List.of(node));
        if (pool.isPresent() && !drives.isEmpty() && pool.get().configuration().isEnabled(HealthSetting.AUTO_POOL)) {
            join(pool.get(), drives, turn);
        }
    }

    static void join(StoragePool pool, List<DriveId> drives, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new DrivesPooled(
                pool.id(), drives, PoolFormation.journals(turn.state().storage(), pool, drives)));
        Rebalancing.later(pool.id(), turn);
    }
}
