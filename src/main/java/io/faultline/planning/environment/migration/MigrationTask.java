package io.faultline.planning.environment.migration;

import java.util.List;

/// One piece of the work of leaving VMware.
///
/// @param vms the names of the VMs that it singles out; empty if it concerns all or none
public record MigrationTask(Kind kind, String title, String detail, List<String> vms) {

    /// The subject of a task. The names are part of the JSON advice.
    public enum Kind {
        HOSTS,
        STORAGE,
        APPLIANCES,
        UNSUPPORTED_GUESTS,
        UNKNOWN_GUESTS,
        TOOLS,
        FIRMWARE,
        RAW_DISKS,
        SHARED_DISKS,
        CONVERSION,
        TEMPLATES,
        OUT_OF_SCOPE,
        OPERATIONS
    }
}
