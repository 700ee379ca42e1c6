package io.faultline.course.assignments;

import io.faultline.account.person.PersonId;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;

/// A learner's attempt at an assignment.
///
/// @param number 1, 2, 3… of this learner at this assignment
/// @param sitting of a final exam, counted from 1; always 1 for any other assignment
public record AssignedAttempt(
        AttemptId id, AssignmentId assignment, PersonId learner, int number, Instant openedAt, int sitting) {

    public AssignedAttempt(AttemptId id, AssignmentId assignment, PersonId learner, int number, Instant openedAt) {
        this(id, assignment, learner, number, openedAt, 1);
    }

    /// Returns the number that decides its credit. A part that was skipped before has the credit of its sitting.
    public int creditNumber() {
        return Math.max(number, sitting);
    }
}
