package io.faultline.fabric.vm;

import io.faultline.fabric.VmFolders;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.kernel.SimTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A copy of a VM with its disks on a volume, from which it can be imported elsewhere.
///
/// @param bytes     reserved while it is written
/// @param flow      its transfer while it is written
/// @param startedAt the VM as it was then
/// @param done      all of it is there
/// @param folder    the folder that contains the export's own folder; empty for the root of the volume
/// @param copy      the VM with its files in the export
public record VmExport(
        VmId vm,
        VolumeId volume,
        double bytes,
        long flow,
        SimTime startedAt,
        boolean done,
        String folder,
        @Nullable Vm copy) {
    public VmExport(VmId vm, VolumeId volume, double bytes, long flow, SimTime startedAt, boolean done) {
        this(vm, volume, bytes, flow, startedAt, done, "", null);
    }

    /// Returns an export that has just started.
    public static VmExport of(Vm vm, VolumeFolder parent, long flow, SimTime now) {
        VolumeFolder directory = parent.child(vm.id().title());
        VmDisks disks = vm.spec().disks();
        Vm copy = Vm.off(vm.id(), vm.spec().copiedTo(null, parent.volume()), vm.owner());
        for (HardDrive drive : VmDrives.of(copy)) {
            copy = drive.file().type() == DiskType.PASS_THROUGH
                    ? copy
                    : VmDrives.replace(
                            copy,
                            drive,
                            drive.file()
                                    .at(directory
                                            .child("Virtual Hard Disks")
                                            .file(drive.path()
                                                    .file()
                                                    .substring(
                                                            drive.path().file().lastIndexOf('\\') + 1))));
        }
        VmSpec spec = copy.spec().withFolders(VmFolders.allIn(directory));
        spec = spec.withDisks(spec.disks()
                .withCheckpoints(disks.checkpoints().stream()
                        .filter(one -> !one.merges())
                        .toList()));
        return new VmExport(
                vm.id(), parent.volume(), (double) disks.taken(), flow, now, false, parent.path(), copy.withSpec(spec));
    }

    public VolumeFolder directory() {
        return new VolumeFolder(volume, folder).child(vm.title());
    }

    /// Returns its disks, which are ordinary files once it is done.
    public List<VhdFile> files() {
        return copy == null
                ? List.of()
                : VmDrives.of(copy).stream()
                        .map(HardDrive::file)
                        .filter(file -> file.type() != DiskType.PASS_THROUGH)
                        .toList();
    }

    public VmExport whole() {
        return new VmExport(vm, volume, 0, 0, startedAt, true, folder, copy);
    }
}
