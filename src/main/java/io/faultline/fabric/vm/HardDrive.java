package io.faultline.fabric.vm;

import io.faultline.fabric.VhdPath;

/// A virtual hard disk as it is attached to a VM.
///
/// @param share    its part of the changes that the guest writes, 0 to 1
/// @param implicit whether it is the disk that is named after the VM, which has no [DataDisk]
public record HardDrive(DriveSlot slot, VhdFile file, double share, boolean implicit) {
    public VhdPath path() {
        return file.path();
    }
}
