package io.faultline.fabric.command;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.FileLayout;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VhdMove;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.cluster.StartKind;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.task.UpdatingOptions;
import io.faultline.fabric.vm.CriticalErrorAction;
import io.faultline.fabric.vm.StopKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an administrator may do, each the cmdlet that its comment names.
public sealed interface OperatorCommand extends Command {
    /// `Move-ClusterVirtualMachineRole`; without a node the cluster chooses.
    record MoveVirtualMachineRole(VmId vm, @Nullable HostId node, MigrationType type) implements OperatorCommand {}

    /// `Move-ClusterVirtualMachineRole -Cancel`
    record CancelMigration(VmId vm) implements OperatorCommand {}

    /// `Move-VM`
    ///
    /// @param storage where its disks go along; nowhere when both hosts reach them
    /// @param asked   `-ComputerName`, a host that is asked for the VM; none means whoever has it
    /// @param layout  the folders on `storage`; null for its root
    record MoveVm(
            VmId vm,
            HostId to,
            @Nullable VolumeId storage,
            @Nullable HostId asked,
            @Nullable FileLayout layout,
            @Nullable String switchName)
            implements OperatorCommand {
        public MoveVm(
                VmId vm, HostId to, @Nullable VolumeId storage, @Nullable HostId asked, @Nullable FileLayout layout) {
            this(vm, to, storage, asked, layout, null);
        }

        /// Returns the same move with another switch on the destination; an empty name disconnects the adapter.
        public MoveVm withSwitch(String name) {
            return new MoveVm(vm, to, storage, asked, layout, name);
        }

        public MoveVm(VmId vm, HostId to, @Nullable VolumeId storage, @Nullable HostId asked) {
            this(vm, to, storage, asked, null);
        }

        public MoveVm(VmId vm, HostId to, @Nullable VolumeId storage) {
            this(vm, to, storage, null);
        }
    }

    /// `Export-VM`
    record ExportVm(VmId vm, VolumeId volume, String folder) implements OperatorCommand {
        public ExportVm(VmId vm, VolumeId volume) {
            this(vm, volume, "");
        }
    }

    /// `Import-VM`: the machine is on this host then, and its original is gone.
    ///
    /// @param directory the folder of the export; null for the latest one
    record ImportVm(VmId vm, HostId host, @Nullable VolumeFolder directory) implements OperatorCommand {
        public ImportVm(VmId vm, HostId host) {
            this(vm, host, null);
        }
    }

    /// `Move-VMStorage`
    ///
    /// @param files `-VHDs`, the first of which goes to `volume`; empty to move all files of the VM there
    /// @param layout where the files go; null if no folder changes
    record MoveVmStorage(
            VmId vm,
            VolumeId volume,
            List<VhdMove> files,
            @Nullable FileLayout layout) implements OperatorCommand {
        public MoveVmStorage {
            files = List.copyOf(files);
        }

        public MoveVmStorage(VmId vm, VolumeId volume, List<VhdMove> files) {
            this(vm, volume, files, null);
        }

        public MoveVmStorage(VmId vm, FileLayout layout) {
            this(vm, layout.destinations().getFirst(), layout.disks(), layout);
        }

        public MoveVmStorage(VmId vm, VolumeId volume) {
            this(vm, volume, List.of());
        }

        public MoveVmStorage(VmId vm, List<VhdMove> files) {
            this(vm, files.getFirst().to().volume(), files);
        }
    }

    /// `Start-VM`
    record StartVm(VmId vm) implements OperatorCommand {}

    /// `Stop-VM`, `Stop-VM -TurnOff`, `Save-VM`
    record StopVm(VmId vm, StopKind how) implements OperatorCommand {}

    /// `Suspend-ClusterNode`
    record SuspendNode(
            HostId node,
            boolean drain,
            boolean force,
            @Nullable HostId target) implements OperatorCommand {}

    /// `Resume-ClusterNode`
    record ResumeNode(HostId node, Failback failback) implements OperatorCommand {}

    /// `Start-ClusterNode`
    record StartNode(HostId node, StartKind kind) implements OperatorCommand {}

    /// `Stop-ClusterNode`
    ///
    /// @param asService whether it is `Stop-Service`, which does not protect the quorum
    record StopNode(HostId node, boolean asService) implements OperatorCommand {
        public StopNode(HostId node) {
            this(node, false);
        }
    }

    /// `Restart-Computer`
    record RestartHost(HostId host) implements OperatorCommand {}

    /// `Stop-Computer`
    record StopHost(HostId host) implements OperatorCommand {}

    /// `Start-Host`, our own: the power button, or the lights-out card.
    record StartHost(HostId host) implements OperatorCommand {}

    /// `Install-HostUpdate`, our own: patches a host, which restarts it.
    record UpdateHost(HostId host) implements OperatorCommand {}

    /// `Install-HostOperatingSystem`, our own: another release of Windows Server, from scratch.
    record InstallHost(HostId host, WindowsVersion version) implements OperatorCommand {}

    /// `Invoke-CauRun`
    record StartUpdatingRun(ClusterId cluster, UpdatingOptions options) implements OperatorCommand {}

    /// `Stop-CauRun`
    record StopUpdatingRun(ClusterId cluster) implements OperatorCommand {}

    /// `New-Cluster`
    ///
    /// @param addresses `-StaticAddress`; none means that DHCP gives one
    record CreateCluster(String name, List<HostId> nodes, boolean noStorage, List<String> addresses)
            implements OperatorCommand {
        public CreateCluster {
            nodes = List.copyOf(nodes);
            addresses = List.copyOf(addresses);
        }

        public CreateCluster(String name, List<HostId> nodes, boolean noStorage) {
            this(name, nodes, noStorage, List.of());
        }
    }

    /// `Stop-Cluster`
    record StopCluster(ClusterId cluster) implements OperatorCommand {}

    /// `Remove-Cluster`
    record RemoveCluster(ClusterId cluster) implements OperatorCommand {}

    /// Removes the cluster configuration from a host that is no longer a node.
    record ClearNode(HostId host) implements OperatorCommand {}

    /// `Add-ClusterNode`
    record AddNode(ClusterId cluster, HostId host) implements OperatorCommand {}

    /// `Remove-ClusterNode`
    ///
    /// @param cleanUp -CleanUpDisks: with its drives, once what they hold is on those of other nodes
    record RemoveNode(HostId node, boolean cleanUp) implements OperatorCommand {
        public RemoveNode(HostId node) {
            this(node, false);
        }
    }

    /// `Update-ClusterFunctionalLevel`
    record RaiseFunctionalLevel(ClusterId cluster, boolean whatIf) implements OperatorCommand {}

    /// `Add-ClusterVirtualMachineRole`
    record AddRole(ClusterId cluster, VmId vm) implements OperatorCommand {}

    /// `Remove-ClusterGroup`
    record RemoveRole(VmId vm, boolean resources) implements OperatorCommand {}

    /// `(Get-Cluster).Property = value`
    record SetClusterProperty(ClusterId cluster, ClusterProperty property, int value) implements OperatorCommand {}

    /// `Set-ClusterQuorum`; without a witness the nodes alone vote.
    ///
    /// @param diskOnly `-DiskOnly`: the nodes have no votes
    record SetQuorum(ClusterId cluster, @Nullable Witness witness, boolean diskOnly) implements OperatorCommand {
        public SetQuorum(ClusterId cluster, @Nullable Witness witness) {
            this(cluster, witness, false);
        }
    }

    /// `(Get-Cluster).PreferredSite = "Lyon"`; none when it is empty.
    record SetPreferredSite(ClusterId cluster, @Nullable String site) implements OperatorCommand {}

    /// `(Get-ClusterNode HV01).NodeWeight = value`
    record SetNodeWeight(HostId node, int weight) implements OperatorCommand {}

    /// `(Get-ClusterGroup SQL01).Priority = value`
    record SetRolePriority(VmId vm, int priority) implements OperatorCommand {}

    /// `Move-ClusterSharedVolume`; without a node the cluster chooses.
    record MoveCsv(VolumeId volume, @Nullable HostId node) implements OperatorCommand {}

    /// `Suspend-ClusterResource -RedirectedAccess`, and `Resume-ClusterResource`
    record RedirectCsv(VolumeId volume, boolean on) implements OperatorCommand {}

    /// `Suspend-VM`
    record SuspendVm(VmId vm) implements OperatorCommand {}

    /// `Resume-VM`
    record ResumeVm(VmId vm) implements OperatorCommand {}

    /// `Set-VM -AutomaticCriticalErrorAction -AutomaticCriticalErrorActionTimeout`; what is not named stays.
    record SetCriticalError(
            VmId vm,
            @Nullable CriticalErrorAction action,
            @Nullable Integer minutes) implements OperatorCommand {}
}
