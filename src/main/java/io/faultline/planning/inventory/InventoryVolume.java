package io.faultline.planning.inventory;

import io.faultline.spaces.Resiliency;
import org.jspecify.annotations.Nullable;

/// A datastore or Cluster Shared Volume.
///
/// @param cluster    empty if unknown
/// @param resiliency of a Storage Spaces Direct volume
/// @param kind       null if unknown
public record InventoryVolume(
        String name,
        String cluster,
        @Nullable Long sizeBytes,
        @Nullable Resiliency resiliency,
        @Nullable Kind kind) {

    public enum Kind {
        /// On an array or file server that several hosts access.
        SHARED,
        /// Accessible to one host only.
        LOCAL,
        /// On the pooled local drives of the hosts: vSAN or Storage Spaces Direct. A vSAN size is raw capacity.
        POOLED
    }

    /// Creates a volume of an unknown kind.
    public InventoryVolume(String name, String cluster, @Nullable Long sizeBytes, @Nullable Resiliency resiliency) {
        this(name, cluster, sizeBytes, resiliency, null);
    }
}
