package io.faultline.simulation.storage;

import io.faultline.fabric.FileLayout;
import io.faultline.fabric.VhdMove;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.StorageEvent.ClusterDiskAdded;
import io.faultline.fabric.event.StorageEvent.CsvIoTimedOut;
import io.faultline.fabric.event.StorageEvent.CsvOffline;
import io.faultline.fabric.event.StorageEvent.CsvPaused;
import io.faultline.fabric.event.StorageEvent.DiskArbitrationBegan;
import io.faultline.fabric.event.StorageEvent.DiskConnected;
import io.faultline.fabric.event.StorageEvent.DiskFailed;
import io.faultline.fabric.event.StorageEvent.DiskMoveBegan;
import io.faultline.fabric.event.StorageEvent.DiskOnline;
import io.faultline.fabric.event.StorageEvent.RedirectedAccessSet;
import io.faultline.fabric.event.StorageEvent.ShareAccessSet;
import io.faultline.fabric.event.StorageEvent.SharedVolumeAdded;
import io.faultline.fabric.event.StorageEvent.SharedVolumeRemoved;
import io.faultline.fabric.event.StorageEvent.StorageMigrationCompleted;
import io.faultline.fabric.event.StorageEvent.StorageMigrationFailed;
import io.faultline.fabric.event.StorageEvent.StorageMigrationStarted;
import io.faultline.fabric.event.StorageEvent.StoragePathLost;
import io.faultline.fabric.event.StorageEvent.StoragePathReturned;
import io.faultline.fabric.event.StorageEvent.VolumeFilled;
import io.faultline.fabric.event.StorageEvent.VolumeFreed;
import io.faultline.fabric.event.StorageEvent.VolumeLost;
import io.faultline.fabric.event.StorageEvent.VolumeReturned;
import io.faultline.fabric.event.VmEvent.VmCriticalErrorSet;
import io.faultline.fabric.event.VmEvent.VmPausedCritical;
import io.faultline.fabric.event.VmEvent.VmResumed;
import io.faultline.fabric.migration.StorageMove;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.storage.VolumeTrouble;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.simulation.pool.MissedWrites;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What storage events change.
public final class StorageEvolution {
    private StorageEvolution() {}

    public static FabricState evolve(FabricState state, StorageEvent event, SimTime at) {
        return switch (event) {
            case StorageMigrationStarted e ->
                state.withMaintenance(state.maintenance()
                        .with(new StorageMove(
                                e.vm(),
                                e.from(),
                                e.volume(),
                                e.bytes(),
                                e.flow(),
                                at,
                                state.vm(e.vm()).starts(),
                                state.vm(e.vm()).isRunning(),
                                e.vhds())));
            case StorageMigrationCompleted e ->
                MissedWrites.copied(
                        stallMoved(state, e)
                                .withMaintenance(state.maintenance().withoutMove(e.vm()))
                                .withVm(e.vm(), vm -> moved(state, vm, e.volume())),
                        e.vm());
            case StorageMigrationFailed e ->
                state.withMaintenance(state.maintenance().withoutMove(e.vm()));
            case StoragePathLost e -> trouble(state, e.volume(), t -> t.withPath(e.node(), false));
            case StoragePathReturned e -> trouble(state, e.volume(), t -> t.withPath(e.node(), true));
            case VolumeLost e -> trouble(state, e.volume(), t -> t.withLost(true));
            case VolumeReturned e -> trouble(state, e.volume(), t -> t.withLost(false));
            case CsvPaused e -> state;
            case CsvIoTimedOut e -> state;
            case CsvOffline e -> volume(state, e.volume(), v -> v.withCoordinator(null));
            case RedirectedAccessSet e -> trouble(state, e.volume(), t -> t.withRedirected(e.on()));
            case VolumeFilled e -> trouble(state, e.volume(), t -> FullVolumes.filled(state, e, at));
            case VolumeFreed e ->
                trouble(state, e.volume(), t -> t.withFull(false).withFiller(e.fillerRemains() ? t.filler() : 0));
            case DiskMoveBegan e ->
                volume(state, e.volume(), v -> v.withNext(e.to()))
                        .withVms(
                                e.saving(),
                                vm -> vm.withHeartbeat(false)
                                        .withRole(vm.isClustered() ? RoleState.PENDING : vm.role()));
            case DiskArbitrationBegan e ->
                gone(
                        volume(state, e.volume(), v -> v.withCoordinator(null).withNext(e.to())),
                        e.volume(),
                        RoleState.PENDING,
                        at);
            case DiskOnline e -> online(state, e);
            case ClusterDiskAdded e ->
                volume(
                        state,
                        e.volume(),
                        v -> CsvNames.withDefaultNames(
                                state.volumes(),
                                v.withCluster(e.cluster()).withCsv(false).withCoordinator(e.node())));
            case SharedVolumeAdded e ->
                remounted(
                        state,
                        CsvNames.withDefaultNames(
                                state.volumes(),
                                state.volume(e.volume())
                                        .withCluster(e.cluster())
                                        .withCsv(true)));
            case SharedVolumeRemoved e ->
                remounted(state, state.volume(e.volume()).withCsv(false));
            case ShareAccessSet e -> trouble(state, e.volume(), t -> t.withAccess(e.host(), e.granted()));
            case DiskConnected e -> trouble(state, e.volume(), t -> t.withSession(e.node(), true));
            case DiskFailed e ->
                gone(
                        volume(state, e.volume(), v -> v.withCoordinator(null).withNext(null)),
                        e.volume(),
                        RoleState.FAILED,
                        at);
        };
    }

    private static Vm moved(FabricState state, Vm vm, VolumeId to) {
        Optional<FileLayout> layout = state.maintenance().move(vm.id()).map(StorageMove::layout);
        if (layout.isPresent()) {
            return VmDrives.move(vm, layout.get());
        }
        List<VhdMove> files =
                state.maintenance().move(vm.id()).map(StorageMove::files).orElse(List.of());
        return files.isEmpty() ? vm.withSpec(vm.spec().withVolume(to)) : VmDrives.move(vm, files);
    }

    private static FabricState online(FabricState state, DiskOnline event) {
        FabricState next = volume(
                state, event.volume(), v -> v.withCoordinator(event.node()).withNext(null));
        for (Vm vm : state.vms()) {
            if (vm.spec().volume().equals(event.volume())) {
                boolean rests =
                        vm.role() == RoleState.PENDING && vm.spec().policy().priority() == VmSpec.NO_AUTO_START;
                next = next.withVm(vm.on(event.node()).withRole(rests ? RoleState.OFFLINE : vm.role()));
            }
        }
        return next;
    }

    /// Those that an administrator wants online share the fate of their disk. A copy that hangs on a lost owner is
    /// fenced off with it.
    private static FabricState gone(FabricState state, VolumeId volume, RoleState role, SimTime at) {
        FabricState next = state;
        for (Vm vm : state.vms()) {
            if (vm.spec().volume().equals(volume)) {
                Vm left = vm.holdsMemory() ? vm.ended(VmState.OFF, at) : vm;
                RoleState then = vm.wanted() ? role : RoleState.OFFLINE;
                next = next.withVm(vm.isClustered() ? left.withRole(then) : left);
            }
        }
        return next;
    }

    public static FabricState paused(FabricState state, VmPausedCritical event, SimTime at) {
        Vm vm = state.vm(event.vm());
        VolumeTrouble.Stall stall =
                new VolumeTrouble.Stall(vm.id(), event.reason().equals(StorageResiliency.FULL));
        return trouble(state, vm.spec().volume(), t -> t.with(stall))
                .withVm(vm.paused(VmState.PAUSED_CRITICAL, at)
                        .withRole(vm.role() == RoleState.PENDING ? RoleState.ONLINE : vm.role()));
    }

    /// A Paused-Critical VM stays paused on its new volume until it is resumed.
    private static FabricState stallMoved(FabricState state, StorageMigrationCompleted event) {
        Vm vm = state.vm(event.vm());
        VolumeId from = vm.spec().volume();
        return state.volume(from)
                .trouble()
                .stallOf(vm.id())
                .filter(stall -> vm.isStalled())
                .map(stall -> trouble(
                        trouble(state, from, t -> t.without(vm.id())),
                        moved(state, vm, event.volume()).spec().volume(),
                        t -> t.with(stall)))
                .orElse(state);
    }

    public static FabricState resumed(FabricState state, VmResumed event, SimTime at) {
        Vm vm = state.vm(event.vm());
        return trouble(state, vm.spec().volume(), t -> t.without(vm.id())).withVm(vm.resumed(at));
    }

    public static FabricState set(FabricState state, VmCriticalErrorSet e) {
        return state.withVm(
                e.vm(),
                vm -> vm.withSpec(vm.spec()
                        .withDisks(vm.spec().disks().withCriticalError(e.action(), Duration.ofMinutes(e.minutes())))));
    }

    private static FabricState trouble(FabricState state, VolumeId id, UnaryOperator<VolumeTrouble> change) {
        return volume(state, id, v -> v.withTrouble(change.apply(v.trouble())));
    }

    private static FabricState volume(FabricState state, VolumeId id, UnaryOperator<Volume> change) {
        return state.withVolume(change.apply(state.volume(id)));
    }

    private static FabricState remounted(FabricState state, Volume changed) {
        FabricState next = state;
        for (Volume volume : CsvNames.keepingMountPoints(state.volumes(), changed)) {
            next = next.withVolume(volume);
        }
        return next;
    }
}
