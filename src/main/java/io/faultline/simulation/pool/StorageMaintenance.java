package io.faultline.simulation.pool;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.command.PoolCommand.SetDriveMaintenance;
import io.faultline.fabric.command.PoolCommand.SetServerMaintenance;
import io.faultline.fabric.event.ClusterEvent.NodeDrained;
import io.faultline.fabric.event.ClusterEvent.NodeResumed;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.LifecycleEvent;
import io.faultline.fabric.event.PoolEvent.PoolIoPaused;
import io.faultline.fabric.event.PoolEvent.StorageMaintenanceSet;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.fabric.storage.Volume;
import io.faultline.kernel.Turn;
import io.faultline.pool.DriveLoss;
import io.faultline.simulation.support.Reaction;
import java.util.List;
import java.util.Objects;

/// Drives get no I/O on purpose, before their server goes down for a while: nothing is then cut short, and nobody gives
/// them up (`04_s2d/maintenance`). From Windows Server 2022 on, this begins when a node is paused and drained, and ends
/// when it is resumed (ledger `s2d.maintenance`).
public final class StorageMaintenance {
    public static final List<Reaction> REACTIONS = List.of(
            on(NodeDrained.class, (e, turn) -> follow(e.node(), true, turn)),
            on(LifecycleEvent.NodeAdded.class, (e, turn) -> follow(e.node(), false, turn)),
            on(NodeResumed.class, (e, turn) -> follow(e.node(), false, turn)));

    private StorageMaintenance() {}

    private static void follow(HostId node, boolean on, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean concerned = state.isNode(node)
                && state.clusterOf(node).version().isAtLeast(WindowsVersion.WS2022)
                && state.node(node).paused() == on
                && !state.node(node).drain().leaving();
        List<DriveId> drives = concerned ? changing(state, DriveLoss.drives(state.storage(), node), on) : List.of();
        if (!drives.isEmpty() && !(on && !DriveLoss.of(state, node).isEmpty())) {
            change(node, drives, on, turn);
        }
    }

    /// Reports the I/O pause that follows when a server shuts down while its drives are in use
    /// (ledger `s2d.restart-pause`).
    static void reportIoPause(HostId server, List<DriveId> lost, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean shutDown = switch (state.host(server).power()) {
            case SHUTTING_DOWN, OFF, STARTING -> true;
            case RUNNING, NO_POWER, HUNG, CRASHED -> false;
        };
        if (!shutDown) {
            return;
        }
        for (VirtualDisk disk : state.storage().disks()) {
            Volume volume = state.volume(disk.volume());
            boolean affected = disk.isAttached()
                    && volume.isCsv()
                    && lost.stream().anyMatch(drive -> disk.layout().piecesOn(drive.index()) > 0);
            List<HostId> nodes = affected ? nodesUsing(state, disk) : List.of();
            if (!nodes.isEmpty()) {
                turn.emit(new PoolIoPaused(server, volume.id(), nodes));
            }
        }
    }

    private static List<HostId> nodesUsing(FabricState state, VirtualDisk disk) {
        return state.members(state.cluster(state.storage().pool(disk.pool()).cluster())).stream()
                .filter(node -> state.host(node).power() == HostPower.RUNNING)
                .filter(node -> node.equals(state.volume(disk.volume()).coordinator())
                        || state.vmsOn(node).stream()
                                .anyMatch(vm -> vm.isRunning() && vm.spec().uses(disk.volume())))
                .toList();
    }

    private static List<DriveId> changing(FabricState state, List<DriveId> drives, boolean on) {
        return drives.stream()
                .filter(drive -> state.storage().drive(drive).contact().maintenance() != on)
                .toList();
    }

    private static void change(HostId host, List<DriveId> drives, boolean on, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new StorageMaintenanceSet(host, drives, on));
        StorageRepair.interrupt(drives, turn);
        turn.capacityChanged(Link.drivesOf(host));
        SpacesDirect.update(turn);
        if (!on) {
            DriveContact.await(drives, turn);
        }
    }

    static void set(SetServerMaintenance c, Turn<FabricState, Event, Timer> turn) {
        set(c.host(), DriveLoss.drives(turn.state().storage(), c.host()), c.on(), c.validate(), c.host(), turn);
    }

    static void set(SetDriveMaintenance c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        List<DriveId> drives = drive.pool() == null ? List.of() : List.of(c.drive());
        set(c.drive(), drives, c.on(), c.validate(), drive.host(), turn);
    }

    private static void set(
            Object subject,
            List<DriveId> all,
            boolean on,
            boolean validate,
            HostId host,
            Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<DriveId> drives = changing(state, all, on);
        if (all.isEmpty()) {
            refuse(turn, subject, "NothingToChange", "NotInPool", subject + " has no drives in a storage pool.");
            return;
        }
        if (drives.isEmpty()) {
            return; // The documented procedure sets the mode even where pausing or resuming the node already has.
        }
        PoolId pool =
                Objects.requireNonNull(state.storage().drive(drives.getFirst()).pool());
        List<VirtualDiskId> lost = on && validate ? DriveLoss.of(state, pool, drives) : List.of();
        if (!lost.isEmpty()) {
            refuse(
                    turn,
                    subject,
                    Refusal.of(
                            "LastCopy",
                            "LastCopy",
                            "Storage maintenance mode cannot be enabled: " + lost.getFirst()
                                    + " would become inaccessible without " + subject,
                            "",
                            "Wait until the storage jobs have finished and the other servers are back online."));
            return;
        }
        change(host, drives, on, turn);
    }
}
