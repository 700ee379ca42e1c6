package io.faultline.console;

import io.faultline.connectivity.SanAccess;
import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.command.SanCommand;
import io.faultline.fabric.command.StorageCommand;

/// Commands about shared disks, as lines.
final class StorageLines {
    private StorageLines() {}

    static String line(StorageCommand command) {
        return switch (command) {
            case StorageCommand.ConnectTarget(var host, String storage, boolean persistent) ->
                "Connect-IscsiTarget -NodeAddress " + Quotes.quote(SanAccess.defaultAddress(storage))
                        + " -IsPersistent $" + persistent + " -CimSession " + q(host);
            case StorageCommand.AddClusterDisk(var cluster, var volume) ->
                "Add-ClusterDisk -InputObject " + q(volume) + Unsaid.cluster(cluster);
            case StorageCommand.AddSharedVolume(var cluster, var volume) ->
                "Add-ClusterSharedVolume -Name " + q(volume) + Unsaid.cluster(cluster);
            case StorageCommand.RemoveSharedVolume(var cluster, var volume) ->
                "Remove-ClusterSharedVolume -Name " + q(volume) + Unsaid.cluster(cluster);
            case StorageCommand.SetShareAccess(var host, var volume, boolean granted) ->
                (granted ? "Repair" : "Invoke") + "-Fault -SharePermission " + q(host) + " -Volume " + q(volume);
        };
    }

    static String line(SanCommand command) {
        String host = q(command.host());
        return switch (command) {
            case SanCommand.StartInitiator _ -> "Set-Service -Name MSiSCSI -Status Running -ComputerName " + host;
            case SanCommand.SetInitiatorStartup c ->
                "Set-Service -Name MSiSCSI -StartupType " + (c.automatic() ? "Automatic" : "Manual") + " -ComputerName "
                        + host;
            case SanCommand.RegisterSession c ->
                "Register-IscsiSession -SessionIdentifier " + q(SanAccess.sessionId(c.host(), c.storage()))
                        + " -CimSession " + host;
            case SanCommand.AddTargetPortal c ->
                "New-IscsiTargetPortal -TargetPortalAddress " + q(c.address()) + " -CimSession " + host;
            case SanCommand.PrepareLun c -> step(c, "-InputObject " + q(c.disk())) + " -CimSession " + host;
        };
    }

    private static String step(SanCommand.PrepareLun c, String disk) {
        return switch (c.step()) {
            case ONLINE -> "Set-Disk " + disk + " -IsOffline $false";
            case OFFLINE -> "Set-Disk " + disk + " -IsOffline $true";
            case WRITABLE -> "Set-Disk " + disk + " -IsReadOnly $false";
            case READ_ONLY -> "Set-Disk " + disk + " -IsReadOnly $true";
            case CLEAR -> "Clear-Disk " + disk;
            case CLEAR_WITH_DATA -> "Clear-Disk " + disk + " -RemoveData";
            case INITIALIZE -> "Initialize-Disk " + disk + " -PartitionStyle " + c.value();
            case PARTITION ->
                "New-Partition " + disk
                        + (c.partitionBytes() == 0 ? " -UseMaximumSize" : " -Size " + c.partitionBytes())
                        + (c.value().isEmpty() ? "" : " -DriveLetter " + c.value());
            case FORMAT ->
                "Format-Volume " + disk + " -FileSystem " + c.value()
                        + (c.label().isEmpty() ? "" : " -NewFileSystemLabel " + q(c.label()));
        };
    }

    private static String q(Object name) {
        return Quotes.quote(name.toString());
    }
}
