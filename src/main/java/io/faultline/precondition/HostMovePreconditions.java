package io.faultline.precondition;

import io.faultline.connectivity.Connectivity;
import io.faultline.connectivity.MigrationNetworks;
import io.faultline.fabric.FileLayout;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.processor.CpuCompatibility;
import io.faultline.replica.VmIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// All that stands against `Move-VM`, at once: a VM that is no role goes to another host, with its disks or without
/// (codes: `06_live_migration`).
public final class HostMovePreconditions {
    private HostMovePreconditions() {}

    /// @param storage where its disks go along; nowhere when they stay
    public static List<Refusal> refusals(FabricState state, VmId id, HostId to, @Nullable VolumeId storage) {
        Vm vm = state.vm(id);
        List<Refusal> found = new ArrayList<>();
        if (vm.isClustered()) {
            found.add(
                    new Refusal(
                            "Clustered",
                            "Clustered",
                            "'" + id + "' is a clustered role in " + vm.spec().cluster()
                                    + ". To move it to another node, run Move-ClusterVirtualMachineRole. To move it out of the cluster, run Remove-ClusterGroup -RemoveResources first."));
            return found;
        }
        HostId from = vm.owner();
        if (from.equals(to)) {
            found.add(new Refusal(
                    "AlreadyThere",
                    "AlreadyThere",
                    id + " is already on " + to + "."
                            + (storage == null ? "" : " To move only its storage, run Move-VMStorage.")));
            return found;
        }
        if (state.migrationOf(id).isPresent() || state.maintenance().move(id).isPresent()) {
            found.add(new Refusal("0x80071748", "AlreadyMigrating", id + " is already being migrated."));
        }
        if (vm.isStalled()) {
            found.add(new Refusal(
                    "InvalidState",
                    "PausedCritical",
                    id + " cannot be migrated while it is " + vm.state() + ". " + VolumeSpace.remedy(state, vm)));
        }
        if (vm.isPaused()) {
            found.add(MigrationPreconditions.paused(vm));
        }
        VmIdentity.checkPlacement(state, id, List.of(to)).ifPresent(found::add);
        HardwareRules.role(state, to).ifPresent(found::add);
        hosts(state, from, to, storage != null, found);
        limit(state, vm, to, storage != null, found);
        HardwareRules.version(state, vm, to).ifPresent(found::add);
        guest(state, vm, to, found);
        storage(state, vm, to, storage, found);
        return found;
    }

    /// Returns the errors of a move, including those of its folders.
    public static List<Refusal> refusals(FabricState state, OperatorCommand.MoveVm move) {
        List<Refusal> found = refusals(state, move.vm(), move.to(), move.storage());
        String switchName = move.switchName();
        if (switchName != null) {
            found.removeIf(refusal -> refusal.reason().equals("SwitchMissing"));
            if (!switchName.isEmpty()
                    && !state.host(move.to()).software().hyperV().has(switchName)) {
                found.add(HardwareRules.switchNotFound(switchName, move.to()));
            }
        }
        FileLayout layout = move.layout();
        return layout == null || !found.isEmpty()
                ? found
                : LayoutPreconditions.checkHostMove(state, state.vm(move.vm()), layout).stream()
                        .toList();
    }

    private static void hosts(FabricState state, HostId from, HostId to, boolean disks, List<Refusal> found) {
        for (HostId host : List.of(from, to)) {
            if (!state.host(host).isRunning()) {
                found.add(new Refusal(
                        "0x800706BA",
                        host.equals(from) ? "SourceLost" : "DestinationLost",
                        "The RPC server is unavailable: " + host + " is not responding."));
            }
        }
        boolean answer = found.stream().noneMatch(refusal -> refusal.code().equals("0x800706BA"));
        if (answer && !Connectivity.reach(state, from, to)) {
            found.add(new Refusal(
                    "0x800706BA",
                    "NetworkCut",
                    "The RPC server is unavailable: " + from + " cannot reach " + to + "."));
        } else if (answer && MigrationNetworks.shared(state, from, to).isEmpty()) {
            found.add(new Refusal(
                    "NoMigrationNetwork",
                    "NoMigrationNetwork",
                    from + " and " + to + " have no live migration network in common."));
        }
        checkEnabled(state, from, to, found);
        MigrationLogon.refusal(state, from, to, disks).ifPresent(found::add);
    }

    /// Live migration must be enabled on both hosts, also within a cluster.
    static void checkEnabled(FabricState state, HostId from, HostId to, List<Refusal> found) {
        for (HostId host : List.of(from, to)) {
            if (!state.host(host).software().hyperV().migration().enabled()) {
                found.add(notEnabled(host, host.equals(from)));
            }
        }
    }

    /// `06_live_migration/0x8007271D / 0x8007274D / 0x80072746 / 0x8007274C`: nobody listens at a destination that is
    /// not set up.
    private static Refusal notEnabled(HostId host, boolean source) {
        return source
                ? Refusal.of(
                        "MigrationDisabled",
                        "SourceNotEnabled",
                        "Virtual machine migration is not enabled on " + host,
                        "",
                        "Run Enable-VMMigration to enable incoming and outgoing live migrations.")
                : Refusal.of(
                        "0x8007274D",
                        "DestinationNotEnabled",
                        "Failed to establish a connection with host '" + host
                                + "': No connection could be made because the target machine actively refused it",
                        "",
                        "");
    }

    private static void guest(FabricState state, Vm vm, HostId to, List<Refusal> found) {
        if (vm.holdsMemory()) {
            PlacementRules.memory(state, vm, to).ifPresent(found::add);
            CpuCompatibility.refusal(state, vm, to, MigrationType.LIVE).ifPresent(found::add);
        }
        CpuCompatibility.savedRefusal(state, vm, to).ifPresent(found::add);
        HardwareRules.refusals(state, vm, to, vm.isRunning() ? MigrationType.LIVE : MigrationType.TURN_OFF, found);
    }

    /// `06_live_migration/over the limit, stand-alone`: no cluster is there that would queue it.
    private static void limit(FabricState state, Vm vm, HostId to, boolean disks, List<Refusal> found) {
        for (HostId host : List.of(vm.owner(), to)) {
            if (vm.isRunning()) {
                MigrationLimits.liveRefusal(state, vm.id(), host).ifPresent(found::add);
            }
            if (disks) {
                MigrationLimits.storageRefusal(state, vm.id(), host).ifPresent(found::add);
            }
        }
    }

    private static void storage(FabricState state, Vm vm, HostId to, @Nullable VolumeId id, List<Refusal> found) {
        Volume source =
                StorageMovePreconditions.findUnreachable(state, vm.owner(), vm).orElse(null);
        if (source != null) {
            found.add(new Refusal(
                    "0x80070002",
                    "SourceUnavailable",
                    "The system cannot find the file specified: " + vm.owner() + " cannot access " + source.id()
                            + ", where " + vm.id() + " is stored."));
        }
        if (id == null) {
            Volume unshared =
                    StorageMovePreconditions.findUnreachable(state, to, vm).orElse(null);
            if (unshared != null) {
                found.add(new Refusal(
                        "0x80070003",
                        "StorageNotShared",
                        "The system cannot find the path specified: " + to + " cannot access " + unshared.id()
                                + ", where " + vm.id()
                                + " is stored. To move the storage too, use -IncludeStorage -DestinationStoragePath."));
            }
            return;
        }
        Volume target = state.volume(id);
        if (vm.spec().volumes().equals(List.of(id))) {
            found.add(new Refusal(
                    "AlreadyThere",
                    "StorageAlreadyThere",
                    vm.id() + " is already stored on " + id + ". Omit -IncludeStorage to leave the storage in place."));
        } else if (!StorageMovePreconditions.reaches(state, to, target)) {
            found.add(new Refusal(
                    "0x80070003",
                    "DestinationUnavailable",
                    "The system cannot find the path specified: " + to + " cannot access " + id + "."));
        } else {
            HostRights.files(target, vm, to).ifPresent(found::add);
            found.addAll(StorageMovePreconditions.ofAllFiles(state, vm, target));
        }
        MigrationLogon.share(state, vm.owner(), target).ifPresent(found::add);
    }

    /// What of it has gone while a move is under way; its migration ends with this reason.
    public static Optional<String> broken(FabricState state, Migration move) {
        Vm vm = state.vm(move.vm());
        if (!state.host(move.from()).isRunning()) {
            return Optional.of("SourceLost");
        }
        if (vm.isRunning() == move.isCold()) {
            return Optional.of("VmStopped");
        }
        if (!Connectivity.reach(state, move.from(), move.to())) {
            return Optional.of("NetworkCut");
        }
        VolumeId id = move.storage();
        if (id != null && state.volume(id).trouble().full()) {
            return Optional.of("NotEnoughSpace");
        }
        if (StorageMovePreconditions.findUnreachable(state, move.from(), vm).isPresent()) {
            return Optional.of("SourceUnavailable");
        }
        boolean reachable = id == null
                ? StorageMovePreconditions.findUnreachable(state, move.to(), vm).isEmpty()
                : StorageMovePreconditions.reaches(state, move.to(), state.volume(id));
        return reachable ? Optional.empty() : Optional.of("DestinationUnavailable");
    }
}
