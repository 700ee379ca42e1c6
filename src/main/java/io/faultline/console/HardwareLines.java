package io.faultline.console;

import io.faultline.console.cmdlet.vm.DiskFiles;
import io.faultline.console.syntax.Numbers;
import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.FileLayout;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.VhdMove;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.vm.DriveSlot;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Commands about what VMs ask of hosts, as lines.
final class HardwareLines {
    private HardwareLines() {}

    static String line(HardwareCommand command) {
        return switch (command) {
            case HardwareCommand.SetProcessor(var vm, var enabled, var mode) ->
                "Set-VMProcessor -VMName " + q(vm)
                        + (enabled == null ? "" : " -CompatibilityForMigrationEnabled $" + enabled)
                        + (mode == null ? "" : " -CompatibilityForMigrationMode " + mode);
            case HardwareCommand.UpdateVersion(var vm) -> "Update-VMVersion -Name " + q(vm) + " -Force";
            case HardwareCommand.SetDvd(var vm, String path, var change) ->
                switch (change) {
                    case IMAGE -> "Set-VMDvdDrive -VMName " + q(vm) + " -Path " + Quotes.quote(path);
                    case ADD -> "Add-VMDvdDrive -VMName " + q(vm) + " -Path " + Quotes.quote(path);
                    case REMOVE -> "Get-VMDvdDrive -VMName " + q(vm) + " | Remove-VMDvdDrive";
                };
            case HardwareCommand.DropSavedState(var vm) -> "Remove-VMSavedState -VMName " + q(vm);
            case HardwareCommand.MakeSwitch(var host, String name) ->
                "New-VMSwitch -Name " + Quotes.quote(name) + " -ComputerName " + q(host);
            case HardwareCommand.SetVmHost c -> host(c);
            case HardwareCommand.SetClusterMigration(var cluster, var which, var networks) ->
                "Get-ClusterResourceType -Name 'Virtual Machine' -Cluster " + q(cluster)
                        + " | Set-ClusterParameter -Name " + which + " -Value "
                        + Quotes.quote(networks.stream().map(NetworkId::name).collect(Collectors.joining(";")))
                        + " -Cluster " + q(cluster);
            case HardwareCommand.SetMemory c ->
                "Set-VMMemory -VMName " + q(c.vm())
                        + (c.dynamic() == null ? "" : " -DynamicMemoryEnabled $" + c.dynamic())
                        + option("StartupBytes", c.startup())
                        + option("MinimumBytes", c.minimum())
                        + option("MaximumBytes", c.maximum());
            case HardwareCommand.InstallFeature(var host, var feature) ->
                "Install-WindowsFeature -Name " + feature + " -ComputerName " + q(host);
            case HardwareCommand.SetSmbLimit(var host, long limit) ->
                (limit == 0
                                ? "Remove-SmbBandwidthLimit -Category LiveMigration"
                                : "Set-SmbBandwidthLimit -Category LiveMigration -BytesPerSecond " + limit)
                        + " -CimSession " + q(host);
            case HardwareCommand.EnableMigration(var host, boolean enabled) ->
                (enabled ? "Enable" : "Disable") + "-VMMigration -ComputerName " + q(host);
            case HardwareCommand.ChangeMigrationNetwork(var host, var change, var network) ->
                change + "-VMMigrationNetwork -Subnet " + q(network) + " -ComputerName " + q(host);
            case HardwareCommand.SetNetAdapter(var host, var network, boolean enabled) ->
                (enabled ? "Enable" : "Disable") + "-NetAdapter -Name " + q(network) + " -CimSession " + q(host);
            case HardwareCommand.NewVm c -> newVm(c);
            case HardwareCommand.SetProcessorCount(var vm, int count) ->
                "Set-VMProcessor -VMName " + q(vm) + " -Count " + count;
            case HardwareCommand.SetCheckpointType(var vm, var type) ->
                "Set-VM -Name " + q(vm) + " -CheckpointType " + type;
            case HardwareCommand.SetVmHostOptions(var host, var machines, var disks, var enhanced, var spanning) ->
                "Set-VMHost -ComputerName " + q(host) + said("VirtualMachinePath", machines)
                        + said("VirtualHardDiskPath", disks)
                        + (enhanced == null ? "" : " -EnableEnhancedSessionMode $" + enhanced)
                        + (spanning == null ? "" : " -NumaSpanningEnabled $" + spanning);
            case HardwareCommand.SetMigrationPriority(var host, var network, int priority) ->
                "Set-VMMigrationNetwork -Subnet " + q(network) + " -NewPriority " + priority + " -ComputerName "
                        + q(host);
            case HardwareCommand.SetVmOption(var vm, var which, int value) ->
                "Set-" + which.noun() + " -VMName " + q(vm) + " -" + which
                        + (which.isBoolean() ? " $" + (value == 1) : " " + value);
            case HardwareCommand.SetNotes(var vm, String notes) -> "Set-VM -Name " + q(vm) + " -Notes " + q(notes);
            case HardwareCommand.SetAutomaticActions(var vm, var start, var stop) ->
                "Set-VM -Name " + q(vm) + option("AutomaticStartAction", start) + option("AutomaticStopAction", stop);
            case HardwareCommand.DeleteVhd(var path) -> "Remove-Item -LiteralPath " + q(path);
            case HardwareCommand.NewVhd(var host, var path, long bytes, boolean fixed) ->
                "New-VHD" + file(path, host) + " -SizeBytes " + Numbers.print(bytes)
                        + (fixed ? " -Fixed" : " -Dynamic");
            case HardwareCommand.ResizeVhd(var host, var path, long bytes) ->
                "Resize-VHD" + file(path, host) + " -SizeBytes " + Numbers.print(bytes);
            case HardwareCommand.MountVhd(var host, var path, boolean readOnly) ->
                "Mount-VHD" + file(path, host) + (readOnly ? " -ReadOnly" : "");
            case HardwareCommand.DismountVhd(var host, var path) -> "Dismount-VHD" + file(path, host);
            case HardwareCommand.AddHardDrive(var vm, var slot, var path) ->
                "Add-VMHardDiskDrive -VMName " + q(vm) + slot("", slot) + " -Path " + q(path);
            case HardwareCommand.RemoveHardDrive(var vm, var slot) ->
                "Remove-VMHardDiskDrive -VMName " + q(vm) + slot("", slot);
            case HardwareCommand.SetHardDrive(var vm, var slot, var toSlot, var path) ->
                "Set-VMHardDiskDrive -VMName " + q(vm) + slot("", slot)
                        + (toSlot.equals(slot) ? "" : slot("To", toSlot)) + (path == null ? "" : " -Path " + q(path));
            case HardwareCommand.TakeCheckpoint(var vm, String name) ->
                "Checkpoint-VM -Name " + q(vm) + " -SnapshotName " + Quotes.quote(name);
            case HardwareCommand.ApplyCheckpoint(var vm, String name) ->
                "Restore-VMSnapshot -VMName " + q(vm) + " -Name " + Quotes.quote(name);
            case HardwareCommand.RemoveCheckpoint(var vm, String name) ->
                "Remove-VMSnapshot -VMName " + q(vm) + " -Name " + Quotes.quote(name);
            case HardwareCommand.NewFaultDomain(var cluster, var domain) ->
                "New-ClusterFaultDomain -Name " + Quotes.quote(domain.name()) + " -Type " + domain.type()
                        + said("Parent", domain.parent().isEmpty() ? null : domain.parent())
                        + said("Description", domain.description().isEmpty() ? null : domain.description())
                        + said("Location", domain.location().isEmpty() ? null : domain.location())
                        + " -CimSession " + q(cluster);
            case HardwareCommand.SetFaultDomain(var cluster, String name, var parent, var description, var location) ->
                "Set-ClusterFaultDomain -Name " + Quotes.quote(name) + said("Parent", parent)
                        + said("Description", description) + said("Location", location) + " -CimSession " + q(cluster);
            case HardwareCommand.RenameFaultDomain(var cluster, String name, String newName) ->
                "Set-ClusterFaultDomain -Name " + Quotes.quote(name) + said("NewName", newName) + " -CimSession "
                        + q(cluster);
            case HardwareCommand.RemoveFaultDomain(var cluster, String name) ->
                "Remove-ClusterFaultDomain -Name " + Quotes.quote(name) + " -CimSession " + q(cluster);
            case HardwareCommand.MeterVm(var vm, boolean on) ->
                (on ? "Enable" : "Disable") + "-VMResourceMetering -VMName " + q(vm);
            case HardwareCommand.ConnectVm(var vm, String net) ->
                (net.isEmpty() ? "Disconnect" : "Connect") + "-VMNetworkAdapter -VMName " + q(vm)
                        + (net.isEmpty() ? "" : " -SwitchName " + Quotes.quote(net));
            case HardwareCommand.RemoveVm(var vm) -> "Remove-VM -Name " + q(vm) + " -Force";
            case HardwareCommand.ResizeDisk(var vm, long bytes) ->
                "Resize-VHD -Path " + Quotes.quote(vm + DiskFiles.END) + " -SizeBytes " + Numbers.print(bytes);
            case HardwareCommand.SetChangeRate(var vm, double rate) ->
                "Set-VMLoad -Name " + q(vm) + " -ChangeRate " + Numbers.print(rate);
            case HardwareCommand.SetFailoverAddress(var vm, String address, String mask) ->
                "Set-VMNetworkAdapterFailoverConfiguration -VMName " + q(vm)
                        + (address.isEmpty()
                                ? " -ClearFailoverIPv4Settings"
                                : " -IPv4Address " + address + " -IPv4SubnetMask " + mask);
            case HardwareCommand.SetRemoteDesktopPort(var host, boolean open) ->
                (open ? "Enable" : "Disable") + "-NetFirewallRule -DisplayGroup 'Remote Desktop' -CimSession "
                        + q(host);
            case HardwareCommand.SetMigrationPort(var host, boolean open) ->
                (open ? "Repair" : "Invoke") + "-Fault -MigrationPort " + q(host);
        };
    }

    static String moveVhds(OperatorCommand.MoveVmStorage c) {
        return "Move-VMStorage -VMName " + q(c.vm()) + vhds(c.files());
    }

    static String layout(FileLayout layout) {
        return " -VirtualMachinePath " + q(layout.folders().configuration())
                + " -SnapshotFilePath " + q(layout.folders().checkpoints())
                + " -SmartPagingFilePath " + q(layout.folders().smartPaging())
                + (layout.disks().isEmpty() ? "" : vhds(layout.disks()));
    }

    private static String vhds(List<VhdMove> files) {
        return files.stream()
                .map(file -> "@{SourceFilePath=" + q(file.from()) + "; DestinationFilePath=" + q(file.to()) + "}")
                .collect(Collectors.joining(", ", " -VHDs @(", ")"));
    }

    private static String newVm(HardwareCommand.NewVm c) {
        VhdPath path = c.disk();
        String disk = c.diskBytes() > 0
                ? " -NewVHDPath " + q(path == null ? c.name() + DiskFiles.END : path) + " -NewVHDSizeBytes "
                        + Numbers.print(c.diskBytes())
                : path == null ? " -NoVHD" : " -VHDPath " + q(path);
        return "New-VM -Name " + q(c.name()) + " -MemoryStartupBytes " + Numbers.print(c.memoryBytes())
                + (c.generation() == 1 ? "" : " -Generation " + c.generation())
                + " -Path " + q(new VolumeFolder(c.volume(), c.folder())) + disk
                + (c.switchName().isEmpty() ? "" : " -SwitchName " + q(c.switchName()))
                + switch (c.devices()) {
                    case LEGACY -> "";
                    case WINDOWS_DEFAULT -> c.generation() == 1 ? " -BootDevice IDE" : " -BootDevice VHD";
                    case WITH_DVD -> " -BootDevice CD";
                }
                + " -ComputerName " + q(c.host());
    }

    private static String file(VhdPath path, HostId host) {
        return " -Path " + q(path) + " -ComputerName " + q(host);
    }

    private static String slot(String prefix, DriveSlot slot) {
        return option(prefix + "ControllerType", slot.controllerType())
                + option(prefix + "ControllerNumber", slot.controllerNumber())
                + option(prefix + "ControllerLocation", slot.controllerLocation());
    }

    private static String host(HardwareCommand.SetVmHost c) {
        return "Set-VMHost -ComputerName " + q(c.host())
                + option("VirtualMachineMigrationAuthenticationType", c.authentication())
                + option("VirtualMachineMigrationPerformanceOption", c.performance())
                + option("MaximumVirtualMachineMigrations", c.maximumLive())
                + option("MaximumStorageMigrations", c.maximumStorage())
                + (c.anyNetwork() == null ? "" : " -UseAnyNetworkForMigration $" + c.anyNetwork());
    }

    private static String option(String name, @Nullable Object value) {
        return value == null ? "" : " -" + name + " " + value;
    }

    private static String said(String parameter, @Nullable String text) {
        return text == null ? "" : " -" + parameter + " " + Quotes.quote(text);
    }

    private static String q(Object name) {
        return Quotes.quote(name.toString());
    }
}
