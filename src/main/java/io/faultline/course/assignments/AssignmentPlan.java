package io.faultline.course.assignments;

import io.faultline.lab.Mode;
import java.math.BigDecimal;

/// What an instructor wants to give to a class. The lab is pinned as it is offered now.
///
/// @param lab    id of a lab that is offered; empty for the final exam
/// @param title  empty for the lab's own
/// @param weight of its grade beside those of others
public record AssignmentPlan(
        String lab,
        String title,
        Mode mode,
        Dates dates,
        AttemptRule attempts,
        LateRule late,
        SeedKind seeds,
        BigDecimal weight,
        AssignmentKind kind) {

    /// Plans an ordinary graded assignment.
    public AssignmentPlan(
            String lab,
            String title,
            Mode mode,
            Dates dates,
            AttemptRule attempts,
            LateRule late,
            SeedKind seeds,
            BigDecimal weight) {
        this(lab, title, mode, dates, attempts, late, seeds, weight, AssignmentKind.GRADED);
    }

    /// Plans the final exam of the course, with one attempt and no credit for late work.
    public static AssignmentPlan ofFinalExam(Dates dates, BigDecimal weight) {
        return new AssignmentPlan(
                "",
                "Final exam",
                Mode.EXAM,
                dates,
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.PER_LEARNER,
                weight,
                AssignmentKind.FINAL_EXAM);
    }
}
