package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.command.HardwareCommand.ResizeDisk;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent.VmDiskResized;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.kernel.Turn;

/// Resize-VHD. A replica keeps its size: its disk is resized by hand (`05_replica/online grow`).
final class DiskSize {
    private static final long LARGEST = 64L << 40;

    private DiskSize() {}

    static void set(ResizeDisk c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        boolean old = !turn.state().host(vm.owner()).windows().isAtLeast(WindowsVersion.WS2012R2);
        if (!Hardware.answers(c.vm(), vm.owner(), turn)
                || Checkpoints.lacksStorage(vm, turn)
                || old && !Hardware.isOff(vm, turn)) {
            return;
        }
        if (c.bytes() <= 0 || c.bytes() > LARGEST) {
            refuse(turn, c.vm(), "InvalidParameter", "SizeBytes", "The maximum size of a virtual hard disk is 64 TB.");
        } else if (!vm.spec().disks().checkpoints().isEmpty()) {
            refuse(
                    turn,
                    c.vm(),
                    Refusal.of(
                            "0xC03A0023",
                            "HasCheckpoints",
                            "The virtual hard disk of " + c.vm() + " cannot be resized while it has checkpoints",
                            "",
                            "Remove the checkpoints first."));
        } else if (vm.spec().disks().own() == 0) {
            VmDrives.of(vm).stream()
                    .findFirst()
                    .ifPresentOrElse(
                            drive -> VhdFiles.resize(vm.owner(), vm, drive.path(), c.bytes(), turn),
                            () -> refuse(
                                    turn, c.vm(), "0x80070002", "FileNotFound", c.vm() + " has no virtual hard disk."));
        } else if (c.bytes() != vm.spec().disks().own()) {
            turn.emit(new VmDiskResized(c.vm(), c.bytes()));
        }
    }
}
