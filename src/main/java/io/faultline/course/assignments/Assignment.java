package io.faultline.course.assignments;

import io.faultline.course.classes.ClassId;
import io.faultline.lab.Mode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/// A lab that a class has been given.
///
/// @param canvasId   Canvas's own number of the column that the grades go to; empty where none is known
/// @param releasedAt since when learners see what people gave for it
public record Assignment(
        AssignmentId id,
        ClassId classId,
        String title,
        PinnedLab lab,
        Mode mode,
        Dates dates,
        AttemptRule attempts,
        LateRule late,
        SeedKind seeds,
        BigDecimal weight,
        String canvasId,
        Optional<Instant> releasedAt,
        EditedRubrics rubrics,
        AssignmentKind kind) {

    /// Creates an assignment that uses the rubrics of its lab.
    public Assignment(
            AssignmentId id,
            ClassId classId,
            String title,
            PinnedLab lab,
            Mode mode,
            Dates dates,
            AttemptRule attempts,
            LateRule late,
            SeedKind seeds,
            BigDecimal weight,
            String canvasId,
            Optional<Instant> releasedAt) {
        this(
                id,
                classId,
                title,
                lab,
                mode,
                dates,
                attempts,
                late,
                seeds,
                weight,
                canvasId,
                releasedAt,
                EditedRubrics.NONE,
                AssignmentKind.GRADED);
    }

    public boolean isPractice() {
        return kind == AssignmentKind.PRACTICE;
    }

    public boolean isPartOfFinalExam() {
        return kind == AssignmentKind.FINAL_EXAM;
    }

    public boolean isReleased() {
        return releasedAt.isPresent();
    }

    /// The dates that hold for somebody.
    public Dates datesFor(Optional<Allowance> allowance) {
        return dates.extendedBy(allowance);
    }

    /// The attempts that somebody has.
    public AttemptRule attemptsFor(Optional<Allowance> allowance) {
        return allowance
                .flatMap(Allowance::attempts)
                .map(most -> new AttemptRule(most, attempts.factors()))
                .orElse(attempts);
    }
}
