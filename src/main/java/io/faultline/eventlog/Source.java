package io.faultline.eventlog;

/// Who writes an entry, as `Get-WinEvent -ProviderName` calls it.
enum Source {
    CLUSTERING(Log.HEAD + "FailoverClustering"),
    HIGH_AVAILABILITY(Log.HEAD + "Hyper-V-High-Availability"),
    VMMS(Log.HEAD + "Hyper-V-VMMS"),
    WORKER(Log.HEAD + "Hyper-V-Worker"),
    VM_SWITCH(Log.HEAD + "Hyper-V-VmSwitch"),
    SPACES(Log.HEAD + "StorageSpaces-Driver"),
    STORAGE_BUS(Log.HEAD + "FailoverClustering-SoftwareStorageBusTarget"),
    UPDATING(Log.HEAD + "ClusterAwareUpdating-Management"),
    POWER(Log.HEAD + "Kernel-Power"),
    EVENT_LOG("EventLog"),
    SERVICES("Service Control Manager"),
    USER32("User32"),
    ERROR_REPORTING(Log.HEAD + "WER-SystemErrorReporting"),
    DCOM(Log.HEAD + "DistributedCOM"),
    DNS_CLIENT(Log.HEAD + "DNS-Client"),
    TIME_SERVICE(Log.HEAD + "Time-Service"),
    DISK("disk");

    private final String provider;

    Source(String provider) {
        this.provider = provider;
    }

    String provider() {
        return provider;
    }
}
