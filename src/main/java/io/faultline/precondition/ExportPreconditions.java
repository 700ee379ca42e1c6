package io.faultline.precondition;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.replica.Replicas;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmExport;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.replica.VmIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All that stands against `Export-VM` and `Import-VM`.
public final class ExportPreconditions {
    private ExportPreconditions() {}

    public static List<Refusal> export(FabricState state, VmId id, VolumeFolder folder) {
        VolumeId to = folder.volume();
        Vm vm = state.vm(id);
        Volume target = state.volume(to);
        List<Refusal> found = new ArrayList<>();
        if (state.migrationOf(id).isPresent() || state.maintenance().move(id).isPresent()) {
            found.add(new Refusal("0x80071748", "AlreadyMigrating", id + " is being migrated."));
        }
        if (state.maintenance().isExporting(id)) {
            found.add(new Refusal("InvalidState", "AlreadyExported", id + " is being exported."));
        }
        unused(state, VmExport.of(vm, folder, 0, SimTime.ZERO)).ifPresent(found::add);
        if (vm.holdsMemory() && !state.host(vm.owner()).windows().exportsLive()) {
            found.add(
                    new Refusal(
                            "InvalidState",
                            "NotOff",
                            "'" + id
                                    + "' is running. Before Windows Server 2012 R2, a virtual machine must be off to be exported."));
        }
        if (!state.host(vm.owner()).isRunning()) {
            found.add(new Refusal(
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + vm.owner() + " is not responding."));
        }
        broken(state, vm, target)
                .ifPresent(reason -> found.add(new Refusal(
                        "0x80070003",
                        reason,
                        "The system cannot find the path specified: " + vm.owner() + " must be able to access both "
                                + StorageMovePreconditions.findUnreachable(state, vm.owner(), vm)
                                        .map(Volume::id)
                                        .orElse(vm.spec().volume())
                                + " and " + to + ".")));
        VhdPreconditions.present(vm).ifPresent(found::add);
        MigrationLogon.share(state, vm.owner(), target).ifPresent(found::add);
        StorageMovePreconditions.space(state, vm, target, vm.spec().disks().taken())
                .ifPresent(found::add);
        return found;
    }

    /// Why the copying cannot go on.
    public static Optional<String> broken(FabricState state, Vm vm, Volume target) {
        if (!state.host(vm.owner()).isRunning()) {
            return Optional.of("HostLost");
        }
        if (vm.isStalled()
                || StorageMovePreconditions.findUnreachable(state, vm.owner(), vm)
                        .isPresent()) {
            return Optional.of("SourceUnavailable");
        }
        return StorageMovePreconditions.reaches(state, vm.owner(), target)
                ? Optional.empty()
                : Optional.of("DestinationUnavailable");
    }

    /// Checks that an export would overwrite no file.
    public static Optional<Refusal> unused(FabricState state, VmExport export) {
        return export.files().stream()
                .flatMap(file -> VhdPreconditions.unused(state, file.path()).stream())
                .findFirst()
                .map(exists -> new Refusal(
                        exists.code(),
                        "AlreadyExported",
                        "The file exists: the export folder already has a disk of " + export.vm() + "."));
    }

    public static Optional<VmExport> find(FabricState state, OperatorCommand.ImportVm command) {
        return state.maintenance().importable().stream()
                .filter(export -> export.vm().equals(command.vm()))
                .filter(export ->
                        command.directory() == null || export.directory().equals(command.directory()))
                .findFirst();
    }

    /// An import replaces its original, which must be deleted or unused.
    public static List<Refusal> imported(FabricState state, OperatorCommand.ImportVm command) {
        VmId id = command.vm();
        HostId to = command.host();
        Vm vm = state.vm(id);
        Optional<VmExport> export = find(state, command);
        List<Refusal> found = new ArrayList<>();
        if (export.isEmpty()) {
            found.add(new Refusal(
                    "0x80070002",
                    "NoExport",
                    "The system cannot find the file specified: there is no completed export of " + id + "."));
            return found;
        }
        boolean deleted = state.residents().rows().removed().contains(id.index());
        if (deleted && id.title().endsWith(Replicas.TEST_SUFFIX)) {
            return List.of(new Refusal(
                    "NotSupported",
                    "NotSupported",
                    "Importing the deleted test VM " + id + " is not supported in this simulator."));
        }
        if (deleted && state.residents().named(id.name()).findAny().isPresent()) {
            found.add(Refusal.unsupported("NameTaken", "A second VM named '" + id + "'", ""));
        }
        VmIdentity.checkPlacement(state, id, List.of(to)).ifPresent(found::add);
        export.get()
                .files()
                .forEach(file -> VhdPreconditions.mounted(state, file.path()).ifPresent(found::add));
        if (vm.isClustered()
                || state.replicas().of(id).isPresent()
                || state.maintenance().isExporting(id)
                || (!deleted && state.maintenance().vhds().findMount(vm).isPresent())
                || state.maintenance().vhds().merges().stream()
                        .anyMatch(merge -> merge.vm().equals(id))
                || vm.state() != VmState.OFF
                || state.migrationOf(id).isPresent()
                || state.maintenance().move(id).isPresent()) {
            found.add(Refusal.unsupported(
                            "OriginalInUse",
                            "Importing " + id + " while the original is "
                                    + (vm.isClustered()
                                            ? "a clustered role"
                                            : vm.state().toString()) + " on " + vm.owner(),
                            "Turn it off, and remove its clustered role and its replication.")
                    .withCode("OriginalInUse"));
        }
        if (!deleted && vm.owner().equals(to)) {
            found.add(new Refusal(
                    "AlreadyThere",
                    "AlreadyThere",
                    to + " already has a virtual machine with the same ID as " + id + "."));
        }
        if (!state.host(to).isRunning()) {
            found.add(new Refusal(
                    "0x800706BA", "HostNotRunning", "The RPC server is unavailable: " + to + " is not responding."));
        } else if (!StorageMovePreconditions.reaches(
                state, to, state.volume(export.get().volume()))) {
            found.add(new Refusal(
                    "0x80070003",
                    "DestinationUnavailable",
                    "The system cannot find the path specified: " + to + " cannot access "
                            + export.get().volume() + "."));
        }
        HardwareRules.version(state, vm, to).ifPresent(found::add);
        return found;
    }
}
