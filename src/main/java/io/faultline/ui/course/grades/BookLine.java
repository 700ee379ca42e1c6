package io.faultline.ui.course.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Lateness;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.PassMark;
import io.faultline.workbench.model.Standing;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A learner's line in the gradebook, worked out once: the table sorts and filters thousands of them without asking.
///
/// @param ids       what a text filter looks in besides the name
/// @param notes     what qualifies the status
/// @param steps     done; -1 where nothing is begun
/// @param belowPass the points that enter the total do not pass
/// @param outcome of a final exam, which also has `parts`
record BookLine(
        PersonId learner,
        String name,
        String sortName,
        String ids,
        boolean left,
        GradeCell.Status status,
        List<String> notes,
        int steps,
        int of,
        Optional<BigDecimal> automatic,
        Optional<BigDecimal> byHand,
        Optional<BigDecimal> points,
        BigDecimal waiting,
        boolean needsLook,
        boolean notChecked,
        Optional<Lateness> late,
        boolean belowPass,
        Optional<FinalExamResult.Outcome> outcome,
        List<GradeCell> parts) {

    static BookLine of(LearnerGrade grade, PassMark pass) {
        GradeRow row = grade.row();
        var shown = row.counting().or(row::latest);
        var standing = shown.map(AttemptGrade::standing);
        var identity = row.learner().identity();
        return new BookLine(
                row.learner().person().id(),
                row.learner().person().name(),
                row.learner().sortName(),
                String.join(" ", identity.studentId(), identity.login(), identity.email(), identity.section()),
                !row.learner().isIn(),
                grade.status(),
                notes(row),
                standing.map(Standing::stepsDone).orElse(-1),
                standing.map(Standing::steps).orElse(0),
                row.automatic(),
                row.byHand(),
                row.points().or(grade.cell()::points).or(grade.cell()::countedPoints),
                row.waiting(),
                grade.withAttempts().stream().anyMatch(one -> one.row().needsLook()),
                shown.filter(one -> one.sheet().inputs().needsHealthReview()).isPresent(),
                shown.flatMap(AttemptGrade::late),
                grade.cell()
                        .outcome()
                        .map(FinalExamResult.Outcome::isFailure)
                        .orElseGet(() -> grade.status().countsAsZero()
                                ? pass.percent() > 0
                                : (grade.status() == GradeCell.Status.GRADED && pass.fails(row))),
                grade.cell().outcome(),
                grade.parts().stream().map(LearnerGrade::cell).toList());
    }

    /// Returns the status, or for a final exam that is graded whether it is passed.
    String statusLabel() {
        return outcome.filter(_ -> status == GradeCell.Status.GRADED)
                .map(FinalExamResult.Outcome::shortLabel)
                .orElse(status.label());
    }

    /// Practice that has not passed was submitted too, although its status has no points.
    boolean isHandedIn() {
        return points.isPresent() && status != GradeCell.Status.MISSING && status != GradeCell.Status.OVERDUE;
    }

    boolean waits() {
        return status == GradeCell.Status.TO_GRADE;
    }

    boolean contains(String text) {
        var wanted = text.strip().toLowerCase(Locale.ROOT);
        return name.toLowerCase(Locale.ROOT).contains(wanted)
                || ids.toLowerCase(Locale.ROOT).contains(wanted);
    }

    private static List<String> notes(GradeRow row) {
        List<String> notes = new ArrayList<>();
        if (row.award().isPresent()
                || row.counting().filter(one -> one.sheet().isOverridden()).isPresent()) {
            notes.add("overridden");
        }
        row.latest()
                .filter(one -> !one.isHandedIn() && row.points().isPresent())
                .ifPresent(one -> notes.add("attempt " + one.attempt().number() + " in progress"));
        return notes;
    }
}
