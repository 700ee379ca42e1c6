package io.faultline.course.assignments;

import org.jspecify.annotations.NullMarked;

/// What an assignment is for. The names are stored.
@NullMarked
public enum AssignmentKind {
    GRADED,
    /// Done or not done, with all feedback and Undo. It is released from the start.
    PRACTICE,
    /// One assignment with parts and no lab of its own. It has the dates, terms, exceptions, release and weight.
    FINAL_EXAM,
    /// A lab of a final exam. It has the attempts, scores, overrides and regrades, and its weight is its share.
    EXAM_PART
}
