package io.faultline.course.audit;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.workbench.model.AttemptId;
import java.util.Optional;

/// What an entry of the audit is about, as far as it is about one thing.
public record AuditSubject(
        Optional<AssignmentId> assignment,
        Optional<PersonId> learner,
        Optional<AttemptId> attempt,
        Optional<String> check) {

    /// The subject of a change that affects the whole server.
    public static final AuditSubject SERVER =
            new AuditSubject(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /// The subject of a change to a class as a whole.
    public static final AuditSubject NONE = SERVER;

    public static AuditSubject of(PersonId learner) {
        return new AuditSubject(Optional.empty(), Optional.of(learner), Optional.empty(), Optional.empty());
    }

    public static AuditSubject of(AssignmentId assignment) {
        return new AuditSubject(Optional.of(assignment), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static AuditSubject of(AssignmentId assignment, PersonId learner) {
        return new AuditSubject(Optional.of(assignment), Optional.of(learner), Optional.empty(), Optional.empty());
    }

    /// @param check empty for the whole attempt
    public static AuditSubject of(AssignmentId assignment, PersonId learner, AttemptId attempt, String check) {
        return new AuditSubject(
                Optional.of(assignment),
                Optional.of(learner),
                Optional.of(attempt),
                Optional.of(check).filter(id -> !id.isEmpty()));
    }
}
