package io.faultline.course.classes;

import io.faultline.account.person.PersonId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A destructive action that can be undone until it expires.
///
/// @param kind names the handler that undoes it
/// @param subjectId the ID of what was removed; its meaning depends on the kind, as does that of `detail`
/// @param learner the learner whom the description or the detail concerns; the action is deleted with that learner
/// @param description such as `Removed the assignment “Quorum”`
public record UndoableAction(
        long id,
        ClassId classId,
        String kind,
        long subjectId,
        Optional<PersonId> learner,
        String description,
        String detail,
        String doneBy,
        Instant doneAt) {

    public static final Duration UNDO_PERIOD = Duration.ofDays(1);

    public Instant expiresAt() {
        return doneAt.plus(UNDO_PERIOD);
    }
}
