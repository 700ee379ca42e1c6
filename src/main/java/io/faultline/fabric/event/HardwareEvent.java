package io.faultline.fabric.event;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.FileLayout;
import io.faultline.fabric.HostId;
import io.faultline.fabric.MigrationAuthentication;
import io.faultline.fabric.MigrationPerformance;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.FaultDomain;
import io.faultline.fabric.host.WindowsFeature;
import io.faultline.fabric.migration.ClusterMigration;
import io.faultline.fabric.migration.HostMigration;
import io.faultline.fabric.vm.CheckpointType;
import io.faultline.fabric.vm.CompatibilityMode;
import io.faultline.fabric.vm.DriveSlot;
import io.faultline.fabric.vm.StartAction;
import io.faultline.fabric.vm.StopAction;
import io.faultline.fabric.vm.VmOption;
import io.faultline.kernel.Aside;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a VM asks of its host, and what a host offers to VMs that come, was changed.
public sealed interface HardwareEvent extends Event {
    /// Counts from the next start on.
    ///
    /// @param enabled CompatibilityForMigrationEnabled
    record VmProcessorSet(VmId vm, boolean enabled, CompatibilityMode mode) implements HardwareEvent {}

    /// @param version "10.0"
    record VmVersionUpdated(VmId vm, String version) implements HardwareEvent {}

    /// @param path    empty when the image was taken out
    /// @param removed the whole drive is gone
    record VmDvdSet(VmId vm, String path, boolean removed) implements HardwareEvent {}

    /// Its saved memory is gone: it is off.
    record VmSavedStateDropped(VmId vm) implements HardwareEvent {}

    /// @param switchName of the new virtual switch
    record VirtualSwitchMade(HostId host, String switchName) implements HardwareEvent {}

    /// Its firewall lets live migrations through, or no more.
    record MigrationPortSet(HostId host, boolean open) implements HardwareEvent {}

    record RemoteDesktopPortSet(HostId host, boolean open) implements HardwareEvent {}

    /// What it is told about migrations; the fields are those of [HostMigration].
    record VmHostSet(
            HostId host,
            boolean enabled,
            MigrationAuthentication authentication,
            MigrationPerformance performance,
            int maximumLive,
            int maximumStorage,
            boolean anyNetwork,
            List<NetworkId> networks)
            implements HardwareEvent {
        public static VmHostSet of(HostId host, HostMigration now) {
            return new VmHostSet(
                    host,
                    now.enabled(),
                    now.authentication(),
                    now.performance(),
                    now.maximumLive(),
                    now.maximumStorage(),
                    now.anyNetwork(),
                    now.networks());
        }

        public HostMigration migration() {
            return new HostMigration(
                    enabled, authentication, performance, maximumLive, maximumStorage, anyNetwork, networks);
        }
    }

    record WindowsFeatureInstalled(HostId host, WindowsFeature feature) implements HardwareEvent {}

    /// What live migrations may send by SMB.
    ///
    /// @param bytesPerSecond 0 when the limit was taken away
    record SmbLimitSet(HostId host, long bytesPerSecond) implements HardwareEvent {}

    /// Which networks its live migrations use, or in which order.
    record ClusterMigrationSet(ClusterId cluster, ClusterMigration.Which which, List<NetworkId> networks)
            implements HardwareEvent {}

    /// @param dynamic whether its memory follows what it asks for; else it has `startupBytes`
    record VmMemorySet(VmId vm, boolean dynamic, long startupBytes, long minimumBytes, long maximumBytes)
            implements HardwareEvent {}

    /// It was given more memory, or gave some back.
    record VmMemoryAssigned(VmId vm, long bytes) implements HardwareEvent {}

    /// There is another VM, which is off.
    ///
    /// @param switchName that it is connected to; empty for none
    record VmMade(
            VmId vm,
            HostId host,
            VolumeId volume,
            long memoryBytes,
            long diskBytes,
            String switchName,
            boolean generation2)
            implements HardwareEvent {}

    /// It is gone. Its virtual hard disk files stay on their volumes.
    record VmRemoved(VmId vm, HostId host) implements HardwareEvent {}

    /// Its adapter is on another virtual switch.
    ///
    /// @param switchName empty for none
    record VmConnected(VmId vm, String switchName) implements HardwareEvent {}

    /// It can go back to where it is now.
    ///
    /// @param memoryBytes that were saved with it
    record VmCheckpointCreated(VmId vm, String checkpoint, long memoryBytes) implements HardwareEvent {}

    /// What its guest wrote since its newest checkpoint takes more of its volume.
    ///
    /// @param bytes written since
    record VmCheckpointGrew(
            VmId vm, String checkpoint, long bytes, @Aside boolean lowSpace) implements HardwareEvent {}

    /// It is where it was then, and off.
    record VmCheckpointApplied(VmId vm, String checkpoint) implements HardwareEvent {}

    /// A checkpoint is gone; what was written since is being merged.
    record VmCheckpointRemoved(
            VmId vm, String checkpoint, long bytes, @Aside long flow) implements HardwareEvent {}

    /// The file of a removed checkpoint is gone, and its space free.
    record VmCheckpointMerged(VmId vm, String checkpoint) implements HardwareEvent {}

    record VmDiskResized(VmId vm, long bytes) implements HardwareEvent {}

    record VmProcessorCountSet(VmId vm, int processorCount) implements HardwareEvent {}

    /// The checkpoint type of a VM changed.
    record VmCheckpointTypeSet(VmId vm, CheckpointType checkpointType) implements HardwareEvent {}

    /// A merge stopped with this many bytes left, because the host or a volume of the VM is unavailable.
    record VmCheckpointMergeInterrupted(VmId vm, String checkpoint, long bytes) implements HardwareEvent {}

    /// An interrupted merge continues.
    record VmCheckpointMergeResumed(VmId vm, String checkpoint, long bytes, long flow) implements HardwareEvent {}

    /// The configuration of a new VM was stored in a folder.
    record VmFolderCreated(VmId vm, VolumeId volume, String path) implements HardwareEvent {}

    /// A migration that has started will put the files of the VM in these folders.
    record VmFileMovePlanned(VmId vm, FileLayout fileLayout) implements HardwareEvent {}

    /// Drive C: of a host became part of the simulation.
    record SystemVolumeAdded(HostId host, VolumeId volume, long bytes) implements HardwareEvent {}

    /// The general Hyper-V settings of a host changed. An empty path is the default.
    record VmHostOptionsSet(
            HostId host,
            String virtualMachinePath,
            String virtualHardDiskPath,
            boolean enhancedSessionMode,
            boolean numaSpanning)
            implements HardwareEvent {}

    /// The priority of a live migration network changed. Lower values are preferred.
    record MigrationPrioritySet(HostId host, NetworkId network, int migrationPriority) implements HardwareEvent {}

    record VmOptionSet(VmId vm, VmOption vmOption, int optionValue) implements HardwareEvent {}

    record VmNotesSet(VmId vm, String vmNotes) implements HardwareEvent {}

    record VmAutomaticActionsSet(VmId vm, StartAction automaticStartAction, StopAction automaticStopAction)
            implements HardwareEvent {}

    /// A virtual hard disk file that no VM used was deleted.
    record VhdDeleted(VolumeId volume, String path) implements HardwareEvent {}

    /// An empty virtual hard disk file was created. No VM uses it yet.
    record VhdCreated(VolumeId volume, String path, long bytes, boolean fixedSize) implements HardwareEvent {}

    /// The disk of a new VM was created at a path other than the default.
    record VhdPlaced(VmId vm, VolumeId volume, String path) implements HardwareEvent {}

    record VhdAttached(VmId vm, VolumeId volume, String path, DriveSlot driveSlot) implements HardwareEvent {}

    /// The VM no longer uses the file, which stays on its volume.
    record VhdDetached(VmId vm, VolumeId volume, String path) implements HardwareEvent {}

    /// @param vm that uses the file; null if it is detached
    record VhdResized(@Nullable VmId vm, VolumeId volume, String path, long bytes) implements HardwareEvent {}

    record VhdMounted(HostId host, VolumeId volume, String path, boolean readOnly) implements HardwareEvent {}

    record VhdDismounted(HostId host, VolumeId volume, String path, boolean readOnly) implements HardwareEvent {}

    /// Its guest writes another amount anew to its disks.
    record VmChangeRateSet(VmId vm, double bytesPerSecond) implements HardwareEvent {}

    /// @param address that its adapter gets after a failover to its replica; empty for none
    record FailoverAddressSet(VmId vm, String address, String mask) implements HardwareEvent {}

    /// What it uses is measured from now on, or no more.
    record VmMetered(VmId vm, boolean on) implements HardwareEvent {}

    /// A cluster knows another site, rack or chassis.
    ///
    /// @param parent what it stands in; empty for nothing
    record FaultDomainMade(ClusterId cluster, String domain, FaultDomain.Type type, String parent)
            implements HardwareEvent {}

    /// A fault domain stands in another one.
    ///
    /// @param parent empty for none
    record FaultDomainSet(ClusterId cluster, String domain, String parent) implements HardwareEvent {}

    record FaultDomainDescribed(ClusterId cluster, String domain, String description, String location)
            implements HardwareEvent {}

    record FaultDomainRenamed(ClusterId cluster, String domain, String newName) implements HardwareEvent {}

    record FaultDomainRemoved(ClusterId cluster, String domain) implements HardwareEvent {}
}
