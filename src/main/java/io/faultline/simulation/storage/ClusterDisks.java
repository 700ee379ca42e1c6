package io.faultline.simulation.storage;

import static io.faultline.simulation.support.Refusals.clusterDown;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.SanAccess;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.StorageCommand;
import io.faultline.fabric.command.StorageCommand.*;
import io.faultline.fabric.event.ClusterEvent.CsvCoordinatorMoved;
import io.faultline.fabric.event.ClusterEvent.WitnessSet;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.SanEvent;
import io.faultline.fabric.event.StorageEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.simulation.cluster.QuorumArbitration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Shared disks on their way into a cluster (`03_csv/available storage`):
///
/// ```
/// seen by every node ── Add-ClusterDisk, New-Cluster ──► Available Storage ── Add-ClusterSharedVolume ──► CSV
///                                                          └── Set-ClusterQuorum ──► disk witness
/// ```
public final class ClusterDisks {
    private ClusterDisks() {}

    public static void decide(StorageCommand command, Turn<FabricState, Event, Timer> turn) {
        switch (command) {
            case ConnectTarget c -> connect(c, turn);
            case SetShareAccess c -> StorageFaults.access(c, turn);
            case AddClusterDisk c ->
                whenUp(
                        c.cluster(),
                        c.volume(),
                        turn,
                        (cluster, disk) -> DiskPreconditions.ofDisk(turn.state(), cluster, disk),
                        disk -> take(c.cluster(), disk, turn));
            case AddSharedVolume c ->
                whenUp(
                        c.cluster(),
                        c.volume(),
                        turn,
                        DiskPreconditions::ofSharedVolume,
                        disk -> turn.emit(new SharedVolumeAdded(disk.id(), c.cluster())));
            case RemoveSharedVolume c ->
                whenUp(
                        c.cluster(),
                        c.volume(),
                        turn,
                        (cluster, disk) -> stays(turn.state(), disk),
                        disk -> turn.emit(new SharedVolumeRemoved(disk.id(), c.cluster())));
        }
    }

    /// What stands against it.
    @FunctionalInterface
    private interface Against {
        Optional<Refusal> of(Cluster cluster, Volume disk);
    }

    private static void whenUp(
            ClusterId id,
            VolumeId volume,
            Turn<FabricState, Event, Timer> turn,
            Against against,
            Consumer<Volume> then) {
        Cluster cluster = turn.state().cluster(id);
        Volume disk = turn.state().volume(volume);
        if (!cluster.up()) {
            clusterDown(turn, volume);
            return;
        }
        Optional<Refusal> refusal = against.of(cluster, disk);
        if (refusal.isPresent()) {
            refuse(turn, volume, List.of(refusal.get()));
        } else {
            then.accept(disk);
        }
    }

    /// What the product does with VMs on a volume that is none any more is not told: here they stand against it.
    private static Optional<Refusal> stays(FabricState state, Volume disk) {
        if (!disk.isCsv()) {
            return Optional.of(new Refusal("NotShared", "NotShared", disk.id() + " is not a Cluster Shared Volume."));
        }
        if (disk.isHeldOffline()) {
            return Optional.of(
                    new Refusal("DiskNotOnline", "DiskNotOnline", disk.id() + " is offline or in maintenance mode."));
        }
        return DiskPreconditions.isUsed(state, disk)
                ? Optional.of(Refusal.unsupported(
                                "VolumeInUse",
                                "Removing " + disk.id() + " while virtual machines are stored on it",
                                "On Windows, they would lose their disks. Move them first.")
                        .withCode("VolumeInUse"))
                : Optional.empty();
    }

    /// The node whose VMs are on it owns it, else the first that sees it.
    private static void take(ClusterId cluster, Volume disk, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        List<HostId> users =
                DiskGroup.vmsOf(state, disk).stream().map(Vm::owner).distinct().toList();
        if (users.size() > 1) {
            turn.emit(new SharedVolumeAdded(disk.id(), cluster));
            CsvOwners.first(turn.state(), turn.state().volume(disk.id()))
                    .ifPresent(to -> turn.emit(new CsvCoordinatorMoved(disk.id(), null, to)));
        } else {
            users.stream()
                    .findFirst()
                    .or(() -> state.members(state.cluster(cluster)).stream().findFirst())
                    .ifPresent(node -> turn.emit(new ClusterDiskAdded(disk.id(), cluster, node)));
        }
    }

    /// New-Cluster takes every disk that all nodes see, and the smallest that nobody uses as the witness when another
    /// one is left and there are several nodes (ledger `storage.available`).
    public static void takeAll(ClusterId id, Turn<FabricState, Event, Timer> turn) {
        DiskPreconditions.available(turn.state(), turn.state().cluster(id).nodes())
                .forEach(disk -> take(id, disk, turn));
        List<Volume> spare = DiskPreconditions.spare(turn.state(), turn.state().cluster(id)).stream()
                .filter(disk -> disk.sizeBytes() >= DiskPreconditions.WITNESS_BYTES)
                .sorted(Comparator.comparingLong(Volume::sizeBytes))
                .toList();
        if (spare.size() > 1 && turn.state().cluster(id).nodes().size() > 1) {
            String name = spare.getFirst().id().name();
            turn.emit(new WitnessSet(id, new Witness(Witness.Kind.DISK, name, true), false));
            QuorumArbitration.adjust(id, turn);
        }
    }

    private static void connect(ConnectTarget c, Turn<FabricState, Event, Timer> turn) {
        boolean discovered = SanAccess.isDiscovered(turn.state(), c.host(), c.storage());
        List<Volume> disks = Stream.concat(
                        turn.state().volumes().stream(),
                        SanAccess.luns(turn.state()).stream().filter(Volume::isUnformatted))
                .filter(disk -> discovered
                        && turn.state().host(c.host()).isRunning()
                        && disk.storage().equals(c.storage()))
                .filter(disk -> disk.trouble().signedOff().contains(c.host()))
                .toList();
        if (!turn.state().host(c.host()).isRunning()) {
            refuse(
                    turn,
                    c.host(),
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + c.host() + " is not responding.");
        } else if (!discovered) {
            refuse(
                    turn,
                    c.host(),
                    "0xEFFF0009",
                    "TargetNotFound",
                    "The target name is not found or is marked as hidden from login: " + c.host()
                            + " has not discovered " + c.storage() + ".");
        } else if (disks.isEmpty() && !SanAccess.reachesTarget(turn.state(), c.host(), c.storage())) {
            refuse(
                    turn,
                    c.host(),
                    "0xEFFF0003",
                    "ConnectionFailed",
                    "Connection failed: " + c.host() + " cannot reach the iSCSI target " + c.storage() + ".");
        } else if (disks.isEmpty()) {
            refuse(
                    turn,
                    c.host(),
                    "0xEFFF003F",
                    "AlreadyConnected",
                    c.host() + " already has an iSCSI session with " + c.storage() + ".");
        } else if (!c.persistent()) {
            turn.emit(new SanEvent.IscsiPersistenceSet(c.host(), c.storage(), false));
        }
        for (Volume disk : disks) {
            turn.emit(new DiskConnected(c.host(), disk.id()));
            if (disk.cluster() != null
                    && turn.state().volume(disk.id()).trouble().hasPath(c.host())) {
                turn.emit(new StoragePathReturned(c.host(), disk.id()));
            }
        }
    }
}
