package io.faultline.course.assignments;

/// Whether the assignments of a class can be worked on.
public enum ClassState {
    OPEN,
    /// Open attempts can be finished, but none can be started.
    CLOSED,
    /// Nothing can be started or continued.
    ARCHIVED
}
