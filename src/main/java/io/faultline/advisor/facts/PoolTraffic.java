package io.faultline.advisor.facts;

/// The least traffic that writes cause between the servers of a pool.
///
/// Present if the pool can be built.
public record PoolTraffic(
        @Figure(value = "Peak writes", optional = true) long writeBytesPerSecond,
        @Figure("All writes specified") boolean complete,

        @Figure(value = "Traffic per node and direction", optional = true)
        long requiredBitsPerSecond,

        @Figure(value = "Storage network", optional = true) long networkBitsPerSecond)
        implements DesignFact {}
