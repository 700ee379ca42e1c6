package io.faultline.workbench;

import io.faultline.workbench.model.AttemptId;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/// What is known elsewhere of attempts that somebody was given to do. `course` answers; this room asks through
/// here, and knows no assignments.
public interface Givens {

    /// Nobody was given anything.
    Givens NONE = new Givens() {
        @Override
        public Set<AttemptId> of(Collection<AttemptId> attempts) {
            return Set.of();
        }

        @Override
        public boolean isWithheld(AttemptId attempt) {
            return false;
        }

        @Override
        public boolean isReleased(AttemptId attempt) {
            return true;
        }

        @Override
        public void replace(AttemptId current, AttemptId retry) {}
    };

    /// Returns the title of the assignment that an attempt counts for.
    default Optional<String> findTitle(AttemptId attempt) {
        return Optional.empty();
    }

    /// Returns whether an assigned attempt counts only as done or not done.
    default boolean isUngraded(AttemptId attempt) {
        return false;
    }

    /// Returns the checks that a regrade has excluded for all later submissions of an attempt's assignment.
    default Set<String> findExcludedChecks(AttemptId attempt) {
        return Set.of();
    }

    /// Those of these that are no practice.
    Set<AttemptId> of(Collection<AttemptId> attempts);

    /// Whether its owner may not be told yet what it came to, though it is handed in.
    boolean isWithheld(AttemptId attempt);

    /// Whether its owner may read what people look for when they mark it: others may still be at work.
    boolean isReleased(AttemptId attempt);

    /// Makes a retry count in place of the current try, without using up an attempt. It joins the caller's transaction.
    void replace(AttemptId current, AttemptId retry);
}
