package io.faultline.design;

import io.faultline.advisor.Processor;
import io.faultline.fabric.WindowsVersion;

/// One host of a design.
///
/// @param primarySite  false for a host at the second site
/// @param clusterNode  whether it is a node of the design's failover cluster
/// @param votes        whether it has a NodeWeight of 1; false outside a cluster
public record DesignHost(
        String name,
        boolean primarySite,
        Processor processor,
        int cores,
        long memoryBytes,
        WindowsVersion windows,
        boolean clusterNode,
        boolean votes) {

    /// Returns whether production VMs run here: at the primary site, or on any node of a stretch cluster.
    public boolean runsProduction() {
        return primarySite || clusterNode;
    }
}
