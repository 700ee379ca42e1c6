package io.faultline.advisor.facts;

/// The least time to move all VMs off the fullest host.
///
/// Present with live migration for host maintenance.
public record HostDrain(
        @Figure(value = "Data to copy", optional = true) long copiedBytes,
        @Figure("All figures specified") boolean complete,
        @Figure(value = "Drain time", optional = true) long drainSeconds,
        @Figure("Time permitted") long windowSeconds)
        implements DesignFact {}
