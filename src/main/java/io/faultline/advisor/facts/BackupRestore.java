package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The restore of all backed-up VMs.
///
/// Present with backup.
public record BackupRestore(
        @Figure(value = "Data to restore", optional = true, storage = true)
        long dataBytes,

        @Figure(value = "Restore time", optional = true) long restoreSeconds,
        @Figure(value = "Rate required", optional = true) long requiredBytesPerSecond,

        @Figure(value = "Measured restore rate", optional = true)
        long rateBytesPerSecond,

        @Figure(value = "Network of the restore hosts", optional = true)
        long networkBytesPerSecond)
        implements DesignFact {}
