package io.faultline.planning.design;

/// Where Hyper-V Replica or Azure Site Recovery keeps the replicas of a group of VMs.
public enum ReplicaTarget {
    NONE,
    /// Another host at the primary site.
    LOCAL_HOST,
    SECONDARY_SITE,
    AZURE_REGION
}
