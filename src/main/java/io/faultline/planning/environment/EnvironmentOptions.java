package io.faultline.planning.environment;

/// Which part of an inventory is used.
///
/// @param cluster           one of [InventoryClusters#summaries()]; empty for the one with the most VMs
/// @param includePoweredOff whether VMs that are off count as running
/// @param secondSite        the cluster that is the second site; empty for the one that has the replicas, if any
public record EnvironmentOptions(String cluster, boolean includePoweredOff, String secondSite) {

    public static final EnvironmentOptions DEFAULT = new EnvironmentOptions("", false);

    public EnvironmentOptions(String cluster, boolean includePoweredOff) {
        this(cluster, includePoweredOff, "");
    }
}
