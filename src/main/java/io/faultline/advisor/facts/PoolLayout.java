package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;
import io.faultline.spaces.Resiliency;

/// The servers, drives and resiliency of a Storage Spaces Direct pool.
///
/// Present with a pool.
public record PoolLayout(
        @Figure("Servers in the pool") int servers,
        @Figure("Nodes at the primary site") int primaryNodes,
        @Figure("Nodes at the second site") int secondaryNodes,
        @Figure("Capacity drives per server") int capacityDrives,
        @Figure("Hard disks") boolean hardDisks,
        @Figure("Cache drives per server") int cacheDrives,

        @Figure(value = "Cache memory per server", optional = true)
        long cacheMemoryBytes,

        @Figure("Resiliency") String resiliency,
        @Figure("Fewest servers for this resiliency") int minimumServers,
        @Figure("Most servers for this resiliency") int maximumServers,
        @Figure("Nested resiliency") boolean nested,
        @Figure("Server failures that volumes tolerate") int toleratedServers)
        implements DesignFact {

    /// Returns the same pool for its volumes of another resiliency.
    public PoolLayout with(Resiliency type) {
        return new PoolLayout(
                servers,
                primaryNodes,
                secondaryNodes,
                capacityDrives,
                hardDisks,
                cacheDrives,
                cacheMemoryBytes,
                type.toString(),
                type.minimumServers(),
                type.maximumServers(),
                type.isNested(),
                type.toleratedServers());
    }
}
