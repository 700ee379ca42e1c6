package io.faultline.planning.inventory;

import org.jspecify.annotations.Nullable;

/// A physical host. Numbers are positive, or null if unknown.
///
/// @param cluster   empty for a standalone host
/// @param site      its site fault domain; empty if unknown
/// @param processor as the file prints it; empty if unknown
/// @param cores     physical cores of all sockets
/// @param votes     false if its NodeWeight is 0
/// @param cpuUsagePercent from 0 to 100, when the inventory was taken or at its measured peak
public record InventoryHost(
        String name,
        String cluster,
        String site,
        @Nullable Long memoryBytes,
        String processor,
        @Nullable Integer sockets,
        @Nullable Integer cores,
        @Nullable Integer logicalProcessors,
        boolean votes,
        @Nullable Integer cpuUsagePercent) {

    /// Creates a host whose processor usage is unknown.
    public InventoryHost(
            String name,
            String cluster,
            String site,
            @Nullable Long memoryBytes,
            String processor,
            @Nullable Integer sockets,
            @Nullable Integer cores,
            @Nullable Integer logicalProcessors,
            boolean votes) {
        this(name, cluster, site, memoryBytes, processor, sockets, cores, logicalProcessors, votes, null);
    }

    /// Returns a host of which only the name and the cluster are known.
    public static InventoryHost named(String name, String cluster) {
        return new InventoryHost(name, cluster, "", null, "", null, null, null, true);
    }

    public InventoryHost withCluster(String newCluster) {
        return new InventoryHost(
                name,
                newCluster,
                site,
                memoryBytes,
                processor,
                sockets,
                cores,
                logicalProcessors,
                votes,
                cpuUsagePercent);
    }
}
