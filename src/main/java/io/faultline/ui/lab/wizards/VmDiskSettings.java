package io.faultline.ui.lab.wizards;

import io.faultline.console.CommandText;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.DiskType;
import io.faultline.fabric.vm.DriveSlot;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.ReplicatedDiskPreconditions;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.source.Quantity;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The hard drive page of a VM's settings: expands its virtual hard disks and adds a new one.
final class VmDiskSettings {
    private static final FieldSpec<Boolean> ADD = FormFields.checkBox("addDisk", "Add a new virtual hard disk");

    private final FabricState state;
    private final Vm vm;
    private final List<HardDrive> drives;
    private final VhdPath newPath;

    VmDiskSettings(FabricState state, Vm vm) {
        this.state = state;
        this.vm = vm;
        List<HardDrive> all = VmDrives.of(vm);
        drives = all.stream()
                .filter(drive -> drive.file().type() != DiskType.PASS_THROUGH)
                .toList();
        newPath = VmFields.newDiskPath(
                state,
                vm.spec().volume(),
                vm.id().title(),
                path -> all.stream()
                        .noneMatch(drive ->
                                DataDisk.name(drive.path().file()).equalsIgnoreCase(DataDisk.name(path.file()))));
    }

    FormSpec addTo(FormSpec form) {
        List<FieldSpec<?>> fields = new ArrayList<>();
        drives.forEach(drive -> fields.add(size(drive)));
        fields.add(ADD.validate(_ -> checkNewDrive()));
        fields.add(VmFields.DISK_SIZE.visibleWhen(values -> values.get(ADD)));
        fields.add(VmFields.FIXED_DISK.visibleWhen(values -> values.get(ADD)));
        return form.page("Hard Drives", fields)
                .check(VmFields.DISK_SIZE, values -> VmFields.checkSpace(state, newPath, values));
    }

    List<String> lines(FormValues values) {
        List<String> lines = new ArrayList<>();
        for (HardDrive drive : drives) {
            long bytes = values.get(size(drive));
            if (bytes != drive.file().bytes()) {
                lines.add("Resize-VHD" + path(drive.path()) + " -SizeBytes " + Quantity.print(bytes)
                        + VmFields.on(vm.owner()));
            }
        }
        if (values.get(ADD)) {
            lines.add(VmFields.newDiskCommand(state, vm.owner(), newPath, values));
            lines.add("Add-VMHardDiskDrive -VMName " + CommandText.quote(vm.id().title()) + " -ControllerType "
                    + freeSlot().orElseThrow().controllerType() + path(newPath) + VmFields.on(vm.owner()));
        }
        return lines;
    }

    private FieldSpec<Long> size(HardDrive drive) {
        return FormFields.size("size:" + drive.slot(), "Size of " + drive.path().file())
                .withDefault(drive.file().bytes())
                .help(drive.slot() + ", " + VmFields.fullPath(state, drive.path()))
                .validate(bytes -> bytes == drive.file().bytes() ? Optional.empty() : checkExpansion(drive, bytes));
    }

    private Optional<String> checkExpansion(HardDrive drive, long bytes) {
        VhdFile file = drive.file();
        if (bytes < file.bytes()) {
            return Optional.of("Enter at least " + Units.size(file.bytes()) + ". To shrink a disk, use Resize-VHD.");
        }
        long growth = file.resized(bytes).fileBytes() - file.fileBytes();
        return VmFields.checkDiskSize(bytes)
                .or(() -> VhdPreconditions.resize(state, vm, drive.path())
                        .map(refusal -> refusal.reason().equals("FileInUse")
                                ? "To expand this disk, turn off the virtual machine."
                                : refusal.text()))
                .or(() -> VhdPreconditions.space(state, drive.path().volume(), growth, SimTime.ZERO)
                        .map(Refusal::text));
    }

    private Optional<String> checkNewDrive() {
        Optional<DriveSlot> slot = freeSlot();
        if (slot.isEmpty()) {
            return Optional.of("The SCSI controller has no free location.");
        }
        return VhdPreconditions.change(state, vm, slot.get())
                .or(() -> VhdPreconditions.placement(state, vm, newPath))
                .or(() -> ReplicatedDiskPreconditions.uniqueName(state, vm, newPath))
                .map(Refusal::text);
    }

    /// Returns the boot location for the first disk, and otherwise a SCSI location, which needs no downtime.
    private Optional<DriveSlot> freeSlot() {
        List<DriveSlot> used = VmDrives.of(vm).stream().map(HardDrive::slot).toList();
        return DriveSlot.all(vm.spec().hardware().settings().generation()).stream()
                .filter(slot -> used.isEmpty() || (!slot.ide() && !used.contains(slot)))
                .findFirst();
    }

    private String path(VhdPath path) {
        return " -Path " + CommandText.quote(VmFields.fullPath(state, path));
    }
}
