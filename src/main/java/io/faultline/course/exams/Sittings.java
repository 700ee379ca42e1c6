package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// How far learners are in a final exam. A sitting has one attempt at each part, and sittings are counted from 1.
///
/// @param latest for each learner, the last sitting in which they started each part
@NullMarked
record Sittings(int parts, Map<PersonId, Map<AssignmentId, Integer>> latest) {

    /// Those of an assignment that is not a final exam.
    static final Sittings NONE = new Sittings(0, Map.of());

    /// Returns the last sitting that a learner has started, or 0.
    int current(PersonId learner) {
        return of(learner).values().stream().max(Integer::compare).orElse(0);
    }

    /// Returns whether a learner has a sitting in which they have not started a part.
    boolean lacks(PersonId learner, AssignmentId part) {
        return of(learner).getOrDefault(part, 0) < current(learner);
    }

    /// Returns whether a learner has a sitting in which they have not started every part.
    boolean isUnfinished(PersonId learner) {
        int current = current(learner);
        return current > 0 && Collections.frequency(of(learner).values(), current) < parts;
    }

    private Map<AssignmentId, Integer> of(PersonId learner) {
        return latest.getOrDefault(learner, Map.of());
    }
}
