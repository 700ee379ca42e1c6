package io.faultline.course.grades;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.course.marks.GradeOverride;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// A learner's line in the gradebook of an assignment.
///
/// @param attempts how many there are
/// @param counting the attempt that the grade comes from; none while none is handed in
/// @param latest   the attempt that was begun last, which shows how far the learner is
/// @param award    a grade that a person set whatever the attempts say
/// @param possible what the assignment is worth
public record GradeRow(
        Member learner,
        int attempts,
        Optional<AttemptGrade> counting,
        Optional<AttemptGrade> latest,
        Optional<GradeOverride> award,
        int possible,
        boolean released) {

    /// Returns the line of a learner, whose best attempt counts.
    ///
    /// @param candidates those of the attempts that the grade can come from
    public static GradeRow of(
            Assignment assignment,
            Member member,
            List<AttemptGrade> grades,
            List<AttemptGrade> candidates,
            Optional<GradeOverride> award) {
        var counting = candidates.stream()
                .filter(AttemptGrade::counts)
                .reduce((one, other) -> other.sheet().isWorthMoreThan(one.sheet()) ? other : one);
        return new GradeRow(
                member,
                grades.size(),
                counting,
                grades.isEmpty() ? Optional.empty() : Optional.of(grades.getLast()),
                award,
                assignment.lab().possible(),
                assignment.isReleased());
    }

    /// What counts, on the scale of the assignment; empty where there is no grade yet.
    public Optional<BigDecimal> points() {
        return award.map(GradeOverride::points)
                .or(() -> counting.map(grade -> grade.sheet().pointsOf(possible)));
    }

    /// What the machine alone says of the attempt that counts, or of the latest.
    public Optional<BigDecimal> automatic() {
        return shown().map(grade -> grade.sheet().scale(grade.sheet().automatic(), possible));
    }

    /// What people added to that or took away; empty where nobody did.
    public Optional<BigDecimal> byHand() {
        return shown().flatMap(grade ->
                grade.sheet().byHand().map(points -> grade.sheet().scale(points, possible)));
    }

    /// Points of texts that nobody has read yet.
    public BigDecimal waiting() {
        return shown().filter(AttemptGrade::isHandedIn)
                .map(grade -> grade.sheet().waiting())
                .orElse(BigDecimal.ZERO);
    }

    public boolean needsLook() {
        return shown().filter(grade -> grade.sheet().needsLook()).isPresent();
    }

    private Optional<AttemptGrade> shown() {
        return counting.or(() -> latest);
    }
}
