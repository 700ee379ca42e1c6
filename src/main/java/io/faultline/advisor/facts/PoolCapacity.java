package io.faultline.advisor.facts;

/// The usable capacity of a pool, and the demand on it including growth.
///
/// Present if the pool can be built.
public record PoolCapacity(
        @Figure("Usable capacity") long usableBytes,

        @Figure(value = "Capacity required", optional = true)
        long requiredBytes,

        @Figure("Capacity free") double freePercent,
        @Figure("Drives specified") boolean drivesStated,
        @Figure("Inventory lacks sizes") boolean incompleteInventory,
        @Figure("Usable with decimal drive sizes") long decimalBytes,
        @Figure("Free with decimal drive sizes") double decimalFreePercent,
        @Figure("Volumes") int volumes,
        @Figure("Largest volume") long largestVolumeBytes,
        @Figure("Volume limit") int maximumVolumes,
        @Figure("Volume size limit") long maximumVolumeBytes)
        implements DesignFact {}
