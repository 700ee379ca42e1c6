package io.faultline.ui.result;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.AttemptReport;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.GradeSheet;
import io.faultline.course.grades.PassMark;
import io.faultline.ui.course.Count;
import io.faultline.ui.verdict.Grade;
import io.faultline.ui.verdict.Points;
import java.math.BigDecimal;
import java.util.Optional;

/// The grade of a submitted attempt on the scale of its assignment, and whether it passes.
final class GradeFigure extends Div {

    /// @param row the gradebook row of this attempt by itself
    GradeFigure(AssignedResult assigned, GradeRow row) {
        addClassName("result-score");
        GradeSheet sheet = row.counting().orElseThrow().sheet();
        BigDecimal points = row.points().orElseThrow();
        int maximum = row.possible();
        PassMark pass = PassMark.of(assigned.pinned()).applyingTo(row);
        boolean overridden = row.award().isPresent() || sheet.isOverridden();
        BigDecimal pending = overridden
                ? BigDecimal.ZERO
                : sheet.bestCase().pointsOf(maximum).subtract(points);
        add(
                ResultHead.figure(label(assigned.report(), row), Count.points(points), "of " + Points.of(maximum)),
                new ScoreBar(points.doubleValue(), pending.doubleValue(), maximum),
                verdict(row, sheet, pass, overridden));
        if (pending.signum() > 0) {
            add(new Paragraph("Answers still to be graded by your instructor can add up to " + Count.points(pending)
                    + " to this score."));
        }
        if (row.award().isEmpty() && sheet.possible().intValue() != maximum) {
            add(new Paragraph("Scaled from "
                    + Count.pointsOf(sheet.points(), sheet.possible().intValue()) + " points after a regrade."));
        }
        assignmentGrade(assigned.report()).ifPresent(this::add);
    }

    /// States the grade of the attempt in one line, if it may be shown.
    static Optional<Paragraph> sentence(AttemptReport report) {
        return report.alone()
                .flatMap(row -> row.points()
                        .map(points -> new Paragraph(
                                report.overall().isEmpty()
                                        ? "Automatic score: " + Count.pointsOf(points, row.possible())
                                                + " points. The grades are not released yet."
                                        : label(report, row) + ": " + Count.pointsOf(points, row.possible())
                                                + " points.")));
    }

    /// Explains the grade of the assignment, unless it is simply that of this attempt.
    static Optional<Paragraph> assignmentGrade(AttemptReport report) {
        boolean part = report.assignment().isPartOfFinalExam();
        if (part && report.overall().filter(row -> row.points().isEmpty()).isPresent()) {
            return Optional.of(
                    new Paragraph("This attempt does not count, because the exam’s grade is that of another sitting."));
        }
        return report.overall()
                .flatMap(row -> row.points().flatMap(points -> {
                    String grade =
                            (part ? "In the sitting that counts, this part has " : "The grade for the assignment is ")
                                    + Count.pointsOf(points, row.possible());
                    return row.award()
                            .map(award -> new Paragraph(grade + ", set by " + award.grader()
                                    + (part ? ": “" : " in place of the grades of all attempts: “") + award.reason()
                                    + "”"))
                            .or(() -> counting(row)
                                    .filter(_ -> !report.alone()
                                            .flatMap(GradeFigure::counting)
                                            .equals(counting(row)))
                                    .map(best -> new Paragraph(
                                            new Span(grade + ", from "),
                                            new Anchor("/result/" + best.id(), "attempt " + best.number()),
                                            new Span("."))));
                }));
    }

    private static Optional<AssignedAttempt> counting(GradeRow row) {
        return row.counting().map(AttemptGrade::attempt);
    }

    private static String label(AttemptReport report, GradeRow row) {
        if (report.overall().isEmpty()) {
            return "Automatic score; the grades are not released yet";
        }
        String grade = row.released() ? "Released grade" : "Unreleased grade";
        return row.award().isEmpty() && report.overall().get().attempts() > 1
                ? grade + " of attempt " + counting(row).orElseThrow().number()
                : grade;
    }

    private static Div verdict(GradeRow row, GradeSheet sheet, PassMark pass, boolean overridden) {
        String rule = "The pass mark is " + pass.percent() + "%"
                + (overridden || pass.apart().isEmpty()
                        ? "."
                        : " without predictions; this attempt has " + Count.points(pass.percentOf(sheet)) + "%.");
        if (!overridden && sheet.inputs().voided()) {
            return verdict(Grade.VOIDED, "No points", "A constraint violation voided this attempt.");
        }
        if (!pass.fails(row)) {
            return verdict(Grade.PASSED, "Passed", rule);
        }
        return !overridden && sheet.waiting().signum() > 0 && pass.passes(sheet.bestCase())
                ? verdict(Grade.UNDECIDED, "Grading pending", rule)
                : verdict(Grade.NOT_PASSED, "Not passed", rule);
    }

    private static Div verdict(Grade grade, String title, String detail) {
        Span sign = grade.state().glyph();
        sign.add(new Span(title));
        var line = new Div(sign, new Span(detail));
        line.addClassNames("result-grade", "assigned");
        return line;
    }
}
