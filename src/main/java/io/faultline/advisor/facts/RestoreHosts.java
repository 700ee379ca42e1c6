package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The hosts to which backups would be restored.
///
/// Present with backup.
public record RestoreHosts(
        @Figure("Restore hosts stated to be available") boolean arranged,

        @Figure(value = "Memory at the second site", optional = true)
        long availableBytes,

        @Figure(value = "Memory required", optional = true) long requiredBytes,

        @Figure(value = "Memory per host there", optional = true)
        long hostBytes,

        @Figure("Largest VM") long largestVmBytes)
        implements DesignFact {}
