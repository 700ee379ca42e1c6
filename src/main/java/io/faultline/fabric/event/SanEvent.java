package io.faultline.fabric.event;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.storage.DiskSetup;

/// A change to the iSCSI initiator of a host, or to a SAN disk that it prepares.
public sealed interface SanEvent extends Event {
    HostId host();

    record InitiatorSet(HostId host, boolean serviceRunning, boolean automaticStart) implements SanEvent {}

    record TargetPortalAdded(HostId host, String portal) implements SanEvent {}

    record IscsiPersistenceSet(HostId host, String storage, boolean persistent) implements SanEvent {}

    /// A session that was not persistent ended with a restart.
    record IscsiSessionEnded(HostId host, String storage) implements SanEvent {}

    /// A host initialized, partitioned or formatted a LUN.
    ///
    /// @param setting        the partition style, drive letter or file system of the step; otherwise empty
    /// @param partitionBytes the size of the data partition after the step; 0 if there is none
    record LunPrepared(
            HostId host, VolumeId volume, DiskSetup.Step preparation, String setting, String label, long partitionBytes)
            implements SanEvent {}
}
