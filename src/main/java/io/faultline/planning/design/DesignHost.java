package io.faultline.planning.design;

import io.faultline.advisor.Processor;
import io.faultline.fabric.WindowsVersion;
import java.util.Optional;

/// One host of a design.
///
/// @param primarySite  false for a host at the second site
/// @param clusterNode  whether it is a node of the design's failover cluster
/// @param votes        whether it has a NodeWeight of 1; false outside a cluster
/// @param sizedLike    for a host that must be bought, the processor of the hosts that it is modeled on
public record DesignHost(
        String name,
        boolean primarySite,
        Processor processor,
        int cores,
        long memoryBytes,
        WindowsVersion windows,
        boolean clusterNode,
        boolean votes,
        Optional<Processor> sizedLike) {

    /// Creates a host that need not be bought.
    public DesignHost(
            String name,
            boolean primarySite,
            Processor processor,
            int cores,
            long memoryBytes,
            WindowsVersion windows,
            boolean clusterNode,
            boolean votes) {
        this(name, primarySite, processor, cores, memoryBytes, windows, clusterNode, votes, Optional.empty());
    }

    /// Returns whether the host must be bought.
    public boolean isNew() {
        return sizedLike.isPresent();
    }

    /// Returns the host as it was planned before its processor was chosen.
    public DesignHost withPlannedProcessor() {
        return new DesignHost(
                name,
                primarySite,
                sizedLike.orElse(processor),
                cores,
                memoryBytes,
                windows,
                clusterNode,
                votes,
                sizedLike);
    }

    /// Returns whether production VMs run here: at the primary site, or on any node of a stretch cluster.
    public boolean runsProduction() {
        return primarySite || clusterNode;
    }
}
