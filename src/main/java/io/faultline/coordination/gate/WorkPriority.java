package io.faultline.coordination.gate;

/// Whose work goes first, from the most to the least urgent.
public enum WorkPriority {
    /// Part of an exam. It is never refused or slowed down.
    EXAM,
    /// Part of an attempt that has begun. It is admitted during overload too.
    OPEN_ATTEMPT,
    /// Everything else. It is refused during overload.
    NEW_WORK
}
