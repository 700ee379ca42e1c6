package io.faultline.ui.course.roster;

import io.faultline.course.membership.LearnerWork;
import io.faultline.units.Plural;

/// Describes what a learner has done.
final class WorkSummary {

    private WorkSummary() {}

    /// Returns text such as `2 assignment attempts (1 not handed in), 1 practice attempt and 0 workshops`.
    static String of(LearnerWork work) {
        return Plural.of(work.assignmentAttempts(), "assignment attempt", "assignment attempts")
                + (work.unfinished() == 0 ? "" : " (" + work.unfinished() + " not handed in)")
                + ", " + Plural.of(work.practiceAttempts(), "practice attempt", "practice attempts")
                + " and " + Plural.of(work.workshops(), "workshop", "workshops");
    }
}
