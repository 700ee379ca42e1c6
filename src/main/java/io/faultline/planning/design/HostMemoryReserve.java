package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;

/// The memory of a host that VMs cannot use.
public final class HostMemoryReserve {

    private HostMemoryReserve() {}

    /// Returns the bytes for the management operating system and, in a pool, for the metadata of the stated cache.
    public static long bytes(Holdings stated, boolean pooled, ProductLimits limits) {
        return stated.hostReserveBytes(limits) + (pooled ? cacheBytes(stated, limits) : 0);
    }

    /// Returns the bytes of cache metadata in each server; 0 unless the cache drives are stated.
    public static long cacheBytes(Holdings stated, ProductLimits limits) {
        double terabytes = InputBounds.of(stated, CACHE_DRIVES).least()
                * (double) InputBounds.of(stated, CACHE_DRIVE_SIZE).least()
                / 0x1p40;
        return Math.round(terabytes * limits.get(ProductLimit.S2D_CACHE_MEMORY).doubleValue());
    }
}
