package io.faultline.coordination;

/// Work that waits in a table and that any server may take. Its length is published as a metric.
public interface StoredQueue {
    /// Returns the value of the metric's label `queue`.
    String name();

    /// Counts the items that wait or are being processed, on all servers together.
    long length();
}
