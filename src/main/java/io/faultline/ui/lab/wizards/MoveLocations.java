package io.faultline.ui.lab.wizards;

import io.faultline.fabric.FileLayout;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VhdMove;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmFolders;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DiskType;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.precondition.StorageMovePreconditions;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormValues;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The fields that choose a volume for each item of a VM: its configuration and its disks.
final class MoveLocations {
    private final Vm vm;
    private final FieldSpec<VolumeId> configuration;
    private final Map<VhdPath, FieldSpec<VolumeId>> disks = new LinkedHashMap<>();

    /// Creates the fields.
    ///
    /// @param volumes the choices; an item stays on its volume by default if that is among them
    MoveLocations(Vm vm, List<FieldOption<VolumeId>> volumes) {
        this.vm = vm;
        configuration = FormFields.dropDown("configuration", "Configuration, checkpoints and Smart Paging", volumes)
                .withDefault(vm.spec().volume())
                .help("Currently on " + vm.spec().volume());
        for (var drive : VmDrives.of(vm)) {
            if (drive.file().type() != DiskType.PASS_THROUGH) {
                VhdPath path = drive.path();
                disks.put(
                        path,
                        FormFields.dropDown("disk" + disks.size(), path.file(), volumes)
                                .withDefault(path.volume())
                                .help("Currently on " + path.volume()));
            }
        }
    }

    /// Returns the volumes that a host can access, with their free space.
    static List<FieldOption<VolumeId>> accessibleFrom(FabricState state, HostId host) {
        return state.volumes().stream()
                .filter(volume -> StorageMovePreconditions.reaches(state, host, volume))
                .map(volume -> FieldOption.of(
                        volume.id(),
                        volume.id().name(),
                        Units.size(Math.max(0, StorageMovePreconditions.free(state, volume))) + " free"))
                .toList();
    }

    static String describeSize(Vm vm) {
        return "The VM requires " + Units.size(vm.spec().disks().taken()) + ".";
    }

    List<FieldSpec<VolumeId>> fields(Predicate<FormValues> showConfiguration, Predicate<FormValues> showDisks) {
        return Stream.concat(
                        Stream.of(configuration.visibleWhen(showConfiguration)),
                        disks.values().stream().map(disk -> disk.visibleWhen(showDisks)))
                .toList();
    }

    /// Returns the disks whose volume changes. Each keeps its path below the root.
    List<VhdMove> diskMoves(FormValues values) {
        return disks.entrySet().stream()
                .map(disk -> new VhdMove(
                        disk.getKey(),
                        new VhdPath(values.get(disk.getValue()), disk.getKey().file())))
                .filter(move -> !move.from().isSame(move.to()))
                .toList();
    }

    FileLayout layout(FormValues values) {
        VolumeId volume = values.get(configuration);
        VmFolders current = vm.spec().folders();
        return new FileLayout(
                new VmFolders(
                        new VolumeFolder(volume, current.configuration().path()),
                        new VolumeFolder(volume, current.checkpoints().path()),
                        new VolumeFolder(volume, current.smartPaging().path())),
                diskMoves(values));
    }
}
