package io.faultline.fabric.command;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.storage.DiskSetup;

/// Connects a host to a SAN and prepares its disks.
public sealed interface SanCommand extends Command {
    HostId host();

    /// `Start-Service MSiSCSI`
    record StartInitiator(HostId host) implements SanCommand {}

    /// `Set-Service MSiSCSI -StartupType`
    record SetInitiatorStartup(HostId host, boolean automatic) implements SanCommand {}

    /// `Register-IscsiSession`
    record RegisterSession(HostId host, String storage) implements SanCommand {}

    /// `New-IscsiTargetPortal`
    record AddTargetPortal(HostId host, String address) implements SanCommand {}

    /// `Set-Disk`, `Initialize-Disk`, `New-Partition`, `Format-Volume` or `Clear-Disk` for a SAN disk.
    ///
    /// @param value          see [DiskSetup.Step]
    /// @param partitionBytes the size of a new partition; 0 for all free space, and in other steps
    record PrepareLun(HostId host, VolumeId disk, DiskSetup.Step step, String value, String label, long partitionBytes)
            implements SanCommand {}
}
