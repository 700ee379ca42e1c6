package io.faultline.course.assignments;

import org.jspecify.annotations.NullMarked;

/// What an assignment is for. The names are stored.
@NullMarked
public enum AssignmentKind {
    GRADED,
    /// Done or not done, with all feedback and Undo. It is released from the start.
    PRACTICE,
    /// A part of the one final exam of its class. The parts share their dates, pauses, extensions and release.
    FINAL_EXAM
}
