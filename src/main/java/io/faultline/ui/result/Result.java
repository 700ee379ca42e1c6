package io.faultline.ui.result;

import io.faultline.course.grades.Deduction;
import io.faultline.course.grades.GradeSheet;
import io.faultline.course.grades.HealthGrade;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.Variant;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/// All that the result page tells of.
///
/// @param lab as it is read in this attempt
/// @param own whoever looks is the one who did it
/// @param purpose what it is for, which says what its owner may be told yet
/// @param assigned empty for practice
record Result(
        AttemptId attempt,
        Lab lab,
        Mode mode,
        Variant variant,
        LearnerView view,
        LocalTime startsAt,
        Optional<Receipt> receipt,
        boolean own,
        Purpose purpose,
        Optional<AssignedResult> assigned) {

    static Result of(Attempt attempt, Lab lab, Optional<AssignedResult> assigned) {
        return new Result(
                attempt.id(),
                lab,
                attempt.mode(),
                attempt.variant(),
                attempt.view(),
                attempt.startsAt(),
                attempt.handedIn(),
                !attempt.isReadOnly(),
                attempt.purpose(),
                assigned);
    }

    String title() {
        return assigned.map(one -> one.report().assignment().title()).orElse(lab.title());
    }

    /// Returns the gradebook's calculation, which takes precedence over the automatic result.
    Optional<GradeSheet> graded() {
        return assigned.flatMap(one -> one.report().sheet());
    }

    /// Returns the health result that was stored with the submission.
    HealthGrade health() {
        return HealthGrade.of(view.totals().health(), view.totals().score().possible());
    }

    /// Returns whether a regrade has changed what hints and constraint violations cost.
    boolean hasRegradedDeductions() {
        return graded().map(GradeSheet::inputs)
                .filter(inputs -> inputs.voided() != view.totals().score().voided()
                        || inputs.deductions().stream()
                                        .mapToInt(Deduction::points)
                                        .sum()
                                != view.totals().score().penalty() - health().penalty())
                .isPresent();
    }

    /// Its owner may not be told yet what it came to.
    boolean withheld() {
        return purpose == Purpose.WITHHELD;
    }

    /// Whether it may be told what a person looks for in a text: not while others may still write it.
    boolean tellsRubric() {
        return !own || isOver() && purpose != Purpose.UNRELEASED && purpose != Purpose.WITHHELD;
    }

    boolean isPractice() {
        return purpose == Purpose.PRACTICE;
    }

    /// Returns whether the attempt is submitted and its points may be shown.
    boolean isFinal() {
        return isOver() && showsPoints();
    }

    boolean isOver() {
        return view.isSubmitted();
    }

    boolean showsPoints() {
        return view.allows(Aid.POINTS);
    }

    Moment at(SimTime time) {
        return new Moment(attempt, time, Moments.dayAndTime(time, startsAt));
    }

    List<Row> rows(Step step) {
        return lab.checksOf(step).stream().map(check -> Row.of(this, check)).toList();
    }

    /// Returns the rows of checks that only the revision of a regrade has.
    List<Row> addedRows() {
        return graded().stream()
                .flatMap(grade -> grade.checks().stream())
                .filter(line -> lab.check(line.result().check()).isEmpty())
                .map(line -> Row.added(assigned.orElseThrow(), lab, line))
                .toList();
    }

    /// Of one step, before hints and house rules.
    StepScore score(Step step) {
        return StepScore.of(rows(step));
    }
}
