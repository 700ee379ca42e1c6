package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The link that carries backups to another location, and the load on it.
///
/// Present with backup.
public record BackupTransfer(
        @Figure(value = "Backup interval", optional = true) long intervalSeconds,
        @Figure("Link") String name,
        @Figure(value = "Link speed", optional = true) long linkBitsPerSecond,
        @Figure(value = "Sized for", traced = false) String basis,
        @Figure(value = "Change rate", optional = true) long changeBytesPerSecond,
        @Figure("All writes specified") boolean complete,

        @Figure(value = "Required with headroom", optional = true)
        long requiredBitsPerSecond,

        @Figure(value = "Transfer time of one backup", optional = true)
        long transferSeconds,

        @Figure(value = "Transfer time of a first backup", optional = true)
        long firstCopySeconds,

        @Figure(value = "Highest write rate", sparse = true) long writeLimitBytesPerSecond,

        @Figure(value = "Demand / capacity with planning values", sparse = true)
        double plannedLoad,

        @Figure(value = "Link speed or its planning value", sparse = true)
        long plannedBitsPerSecond,

        @Figure(value = "Transfer time that the RPO leaves out", sparse = true)
        long uncountedSeconds)
        implements DesignFact {

    /// Creates the fact with the figures of fact model 5.
    public BackupTransfer(
            long intervalSeconds,
            String name,
            long linkBitsPerSecond,
            String basis,
            long changeBytesPerSecond,
            boolean complete,
            long requiredBitsPerSecond,
            long transferSeconds,
            long firstCopySeconds,
            long writeLimitBytesPerSecond,
            double plannedLoad) {
        this(
                intervalSeconds,
                name,
                linkBitsPerSecond,
                basis,
                changeBytesPerSecond,
                complete,
                requiredBitsPerSecond,
                transferSeconds,
                firstCopySeconds,
                writeLimitBytesPerSecond,
                plannedLoad,
                0,
                0);
    }

    /// Creates the fact with the figures of fact model 4.
    public BackupTransfer(
            long intervalSeconds,
            String name,
            long linkBitsPerSecond,
            String basis,
            long changeBytesPerSecond,
            boolean complete,
            long requiredBitsPerSecond,
            long transferSeconds,
            long firstCopySeconds) {
        this(
                intervalSeconds,
                name,
                linkBitsPerSecond,
                basis,
                changeBytesPerSecond,
                complete,
                requiredBitsPerSecond,
                transferSeconds,
                firstCopySeconds,
                0,
                0);
    }
}
