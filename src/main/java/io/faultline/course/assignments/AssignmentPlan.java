package io.faultline.course.assignments;

import io.faultline.lab.Mode;
import java.math.BigDecimal;

/// What an instructor wants to give to a class. The lab is pinned as it is offered now.
///
/// @param lab    id of a lab that is offered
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
}
