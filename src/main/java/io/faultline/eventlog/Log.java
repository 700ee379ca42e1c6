package io.faultline.eventlog;

/// A log of a host, as `Get-WinEvent -LogName` calls it (`10_events`).
public enum Log {
    SYSTEM("System"),
    CLUSTERING("Microsoft-Windows-FailoverClustering/Operational"),
    HIGH_AVAILABILITY("Microsoft-Windows-Hyper-V-High-Availability-Admin"),
    VMMS("Microsoft-Windows-Hyper-V-VMMS-Admin"),
    WORKER("Microsoft-Windows-Hyper-V-Worker-Admin"),
    SPACES("Microsoft-Windows-StorageSpaces-Driver/Operational"),
    SPACES_DIAGNOSTIC("Microsoft-Windows-StorageSpaces-Driver/Diagnostic"),
    STORAGE_BUS("Microsoft-Windows-FailoverClustering-SoftwareStorageBusTarget/Operational"),
    UPDATING("Microsoft-Windows-ClusterAwareUpdating-Management/Admin");

    static final String HEAD = "Microsoft-Windows-";

    private final String channel;

    Log(String channel) {
        this.channel = channel;
    }

    /// Its short name, as the tree of Event Viewer ends.
    public String title() {
        return channel.startsWith(HEAD) ? channel.substring(HEAD.length()) : channel;
    }

    @Override
    public String toString() {
        return channel;
    }
}
