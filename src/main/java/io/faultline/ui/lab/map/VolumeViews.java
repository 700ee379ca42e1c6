package io.faultline.ui.lab.map;

import io.faultline.connectivity.CsvAccess;
import io.faultline.connectivity.RedirectionReason;
import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.migration.StorageMove;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.VolumeSpace;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.VolumeView;
import io.faultline.ui.lab.migration.CopyView;
import io.faultline.ui.lab.words.ClusterStatus;
import io.faultline.ui.lab.words.States;
import io.faultline.ui.lab.words.VolumeTroubles;
import io.faultline.workbench.model.BenchView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A Cluster Shared Volume as a plate: disks in scale, who reaches it, who coordinates it.
final class VolumeViews {
    private VolumeViews() {}

    static VolumeView of(BenchView view, Volume volume, Cluster cluster) {
        FabricState state = view.state();
        List<Vm> owners = vmsOn(state, volume);
        double used = VolumeSpace.diskFiles(state, volume.id());
        HostId coordinator = volume.coordinator();
        return new VolumeView(
                volume.id().index(),
                States.brief(state, volume),
                null,
                (volume.isCsv() ? "Cluster Shared Volume on " : "Cluster disk on ") + volume.storage() + ", "
                        + volume.fileSystem(),
                Amounts.used(used, volume.sizeBytes()),
                Objects.requireNonNullElseGet(
                        notice(state, volume, owners, cluster), () -> usual(volume, owners, cluster)),
                coordinator == null || volume.hasOneOwner() && owners.isEmpty() ? null : coordinator.name(),
                cluster.id().name(),
                paths(state, volume, cluster),
                volume.sizeBytes() / Amounts.GIB,
                disks(view, volume, owners));
    }

    /// A shared disk that no cluster has yet.
    static VolumeView free(BenchView view, Volume volume) {
        FabricState state = view.state();
        List<Vm> owners = vmsOn(state, volume);
        double used = VolumeSpace.diskFiles(state, volume.id());
        SortedMap<String, VolumeView.Path> paths = new TreeMap<>();
        List<String> blind = new ArrayList<>();
        for (Host host : state.hosts()) {
            boolean sees = volume.trouble().hasPath(host.id());
            paths.put(host.id().name(), sees && host.isRunning() ? VolumeView.Path.DIRECT : VolumeView.Path.NONE);
            if (!sees) {
                blind.add(host.id().name());
            }
        }
        return new VolumeView(
                volume.id().index(),
                States.brief(state, volume),
                null,
                "Shared disk on " + volume.storage() + ", " + volume.fileSystem(),
                Amounts.used(used, volume.sizeBytes()),
                blind.isEmpty() ? "Visible to all hosts." : "Not visible from " + Amounts.names(blind) + ".",
                null,
                null,
                paths,
                volume.sizeBytes() / Amounts.GIB,
                disks(view, volume, owners));
    }

    /// What is here, and behind it what is on its way here.
    private static List<VolumeView.Disk> disks(BenchView view, Volume volume, List<Vm> owners) {
        List<VolumeView.Disk> disks = new ArrayList<>(Crowd.disks(view.state(), owners, volume.id()));
        long detached = VolumeSpace.detachedFiles(view.state(), volume.id());
        if (detached > 0) {
            disks.add(new VolumeView.Disk("Unattached disks", detached / Amounts.GIB, Mark.OFF, null));
        }
        if (!Crowd.isIn(view.state())) {
            for (StorageMove move : coming(view.state(), volume)) {
                double copied =
                        CopyView.of(view, move.vm()).map(CopyView::share).orElse(0.0);
                disks.add(new VolumeView.Disk(
                        move.vm().name(), move.bytes() / Amounts.GIB, Mark.RESERVED, Math.floor(copied * 100) / 100));
            }
        }
        return disks;
    }

    private static List<StorageMove> coming(FabricState state, Volume volume) {
        return state.maintenance().moves().stream()
                .filter(move -> move.to().equals(volume.id()))
                .toList();
    }

    /// "The disk of SQL01 goes to CSV2; new writes go to both."
    private static Optional<String> copying(FabricState state, Volume volume) {
        List<StorageMove> away = state.maintenance().moves().stream()
                .filter(move -> move.from().equals(volume.id()))
                .toList();
        List<StorageMove> moves = away.isEmpty() ? coming(state, volume) : away;
        if (moves.isEmpty()) {
            return Optional.empty();
        }
        List<String> others = moves.stream()
                .map(move -> (away.isEmpty() ? move.from() : move.to()).name())
                .distinct()
                .toList();
        boolean one = moves.size() == 1;
        return Optional.of((one ? "The disk of " : "Disks of ")
                + Amounts.names(moves.stream().map(move -> move.vm().name()).toList())
                + (away.isEmpty()
                        ? (one ? " is moving from " : " are moving from ")
                        : (one ? " is moving to " : " are moving to "))
                + Amounts.names(others) + "; new writes are mirrored.");
    }

    private static SortedMap<String, VolumeView.Path> paths(FabricState state, Volume volume, Cluster cluster) {
        SortedMap<String, VolumeView.Path> paths = new TreeMap<>();
        HostId owner = ClusterStatus.owner(state, volume);
        for (HostId node : cluster.nodes()) {
            if (volume.hasOneOwner() && volume.coordinator() != null && !node.equals(owner)) {
                continue; // it is not theirs to reach
            }
            paths.put(node.name(), path(state, volume, cluster, node));
        }
        return paths;
    }

    private static VolumeView.Path path(FabricState state, Volume volume, Cluster cluster, HostId node) {
        if (!cluster.up() || !state.host(node).isRunning()) {
            return VolumeView.Path.NONE;
        }
        if (volume.hasOneOwner()) {
            Volume owned = volume.coordinator() == null ? volume : volume.withCoordinator(node);
            return StorageAccess.has(state, owned, node) ? VolumeView.Path.DIRECT : VolumeView.Path.NONE;
        }
        CsvAccess access = CsvAccess.of(state, volume, node);
        boolean normal = access.fileSystem() == RedirectionReason.FILE_SYSTEM_REFS
                && access.block() == RedirectionReason.NOT_BLOCK_REDIRECTED;
        return switch (access.state()) {
            case DIRECT -> VolumeView.Path.DIRECT;
            case FILE_SYSTEM_REDIRECTED -> normal ? VolumeView.Path.REFS : VolumeView.Path.REDIRECTED;
            case BLOCK_REDIRECTED -> VolumeView.Path.REDIRECTED;
            case PAUSED, UNAVAILABLE -> VolumeView.Path.NONE;
        };
    }

    static List<Vm> vmsOn(FabricState state, Volume volume) {
        return state.vms().stream().filter(vm -> vm.spec().uses(volume.id())).toList();
    }

    /// Returns a sentence on a fault or an operation in progress; null if there is neither.
    static @Nullable String notice(FabricState state, Volume volume, List<Vm> owners, Cluster cluster) {
        if (!cluster.up()) {
            return "The data is intact, but there is no quorum.";
        }
        Optional<String> trouble = VolumeTroubles.say(state, volume, owners, cluster);
        if (trouble.isPresent()) {
            return trouble.get();
        }
        List<Vm> waiting =
                owners.stream().filter(vm -> vm.role() == RoleState.UNMONITORED).toList();
        if (!waiting.isEmpty()) {
            return "%s of %s %s intact and accessible. Failover waits until %s is declared Down."
                    .formatted(
                            waiting.size() == 1 ? "The disk" : "Disks",
                            VolumeTroubles.named(waiting),
                            waiting.size() == 1 ? "is" : "are",
                            waiting.getFirst().owner().name());
        }
        List<Vm> failed =
                owners.stream().filter(vm -> vm.role() == RoleState.FAILED).toList();
        if (!failed.isEmpty()) {
            return "The data of " + VolumeTroubles.named(failed) + " is intact, but the cluster could not restart "
                    + (failed.size() == 1 ? "it." : "them.");
        }
        Optional<String> copying = copying(state, volume);
        if (copying.isPresent()) {
            return copying.get();
        }
        List<Vm> moving = owners.stream()
                .filter(vm ->
                        state.migrationOf(vm.id()).filter(m -> !m.isQueued()).isPresent())
                .toList();
        if (!moving.isEmpty()) {
            return VolumeTroubles.named(moving)
                    + (moving.size() == 1
                            ? " is migrating; its storage does not move."
                            : " are migrating; their storage does not move.");
        }
        List<Vm> booting = owners.stream()
                .filter(vm -> vm.isRunning() && !vm.heartbeatOk() && !vm.bootFailed())
                .toList();
        return booting.isEmpty()
                ? null
                : VolumeTroubles.named(booting)
                        + (booting.size() == 1 ? " is starting from this volume." : " are starting from this volume.");
    }

    private static String usual(Volume volume, List<Vm> owners, Cluster cluster) {
        if (DiskPreconditions.isWitness(cluster, volume)) {
            return "Disk witness of " + cluster.id() + ".";
        }
        if (volume.hasOneOwner() && owners.isEmpty()) {
            return "In Available Storage; not used by any role.";
        }
        return volume.hasOneOwner()
                ? "Only " + volume.coordinator() + " has access; the VMs on this disk move together."
                : "All nodes that are up use direct I/O.";
    }
}
