package io.faultline.advisor.facts;

/// A link that replication crosses, and the load on it.
///
/// Present for each such link.
public record LinkLoad(
        @Figure("Link") String name,
        @Figure(value = "Link speed", optional = true) long linkBitsPerSecond,
        @Figure(value = "Peak writes", optional = true) long writeBytesPerSecond,

        @Figure(value = "Peak writes in bits", optional = true)
        long writeBitsPerSecond,

        @Figure("All writes specified") boolean complete,
        @Figure("Minimum for this technology") long minimumBitsPerSecond,
        @Figure("Required with headroom") long requiredBitsPerSecond,

        @Figure(value = "Write rate supported", optional = true)
        long supportedBytesPerSecond,

        @Figure("Link to a new site") boolean proposed)
        implements DesignFact {}
