package io.faultline.fabric.command;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;

/// How hosts come to their shared disks, and a cluster to its own.
public sealed interface StorageCommand extends Command {
    /// `Connect-IscsiTarget`: to all shared disks of one storage.
    record ConnectTarget(HostId host, String storage, boolean persistent) implements StorageCommand {
        public ConnectTarget(HostId host, String storage) {
            this(host, storage, true);
        }
    }

    /// `Add-ClusterDisk`
    record AddClusterDisk(ClusterId cluster, VolumeId volume) implements StorageCommand {}

    /// `Add-ClusterSharedVolume`
    record AddSharedVolume(ClusterId cluster, VolumeId volume) implements StorageCommand {}

    /// `Remove-ClusterSharedVolume`
    record RemoveSharedVolume(ClusterId cluster, VolumeId volume) implements StorageCommand {}

    /// `Invoke-Fault -SharePermission`, `Repair-Fault -SharePermission`: whether the computer account of a host may use
    /// the files on a share.
    record SetShareAccess(HostId host, VolumeId volume, boolean granted) implements StorageCommand {}
}
