package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The bandwidth that live migration has and needs.
///
/// Present with live migration.
public record MigrationLoad(
        @Figure("Host network") long networkBitsPerSecond,
        @Figure("Network specified") boolean networkStated,
        @Figure(value = "WAN link", optional = true) long wanBitsPerSecond,

        @Figure(value = "Memory write rate", optional = true)
        long dirtyBytesPerSecond,

        @Figure(value = "Required for one migration", optional = true)
        long singleBitsPerSecond,

        @Figure("Required for simultaneous migrations") long requiredBitsPerSecond,
        @Figure("Speed of one TCP stream") long streamBitsPerSecond)
        implements DesignFact {}
