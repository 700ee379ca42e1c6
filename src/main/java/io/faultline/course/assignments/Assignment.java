package io.faultline.course.assignments;

import io.faultline.course.classes.ClassId;
import io.faultline.lab.Mode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/// A lab that a class has been given, or a final exam, or one of its parts.
///
/// @param canvasId   Canvas's own number of the column that the grades go to; empty where none is known
/// @param releasedAt since when learners see what people gave for it
/// @param exam the final exam that it is a part of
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
        AssignmentKind kind,
        Optional<AssignmentId> exam) {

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
                AssignmentKind.GRADED,
                Optional.empty());
    }

    public boolean isPractice() {
        return kind == AssignmentKind.PRACTICE;
    }

    public boolean isFinalExam() {
        return kind == AssignmentKind.FINAL_EXAM;
    }

    public boolean isPartOfFinalExam() {
        return kind == AssignmentKind.EXAM_PART;
    }

    /// Returns the ID of the final exam for one of its parts, and otherwise its own.
    public AssignmentId wholeId() {
        return exam.orElse(id);
    }

    /// Returns the title of a part without that of its exam, as `incident 1` for `Final exam: incident 1`.
    public String partName() {
        return title.substring(title.lastIndexOf(':') + 1).strip();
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
