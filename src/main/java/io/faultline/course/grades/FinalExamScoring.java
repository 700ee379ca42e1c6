package io.faultline.course.grades;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.grades.FinalExamResult.Outcome;
import io.faultline.course.grades.GradeCell.Status;
import io.faultline.grading.GradeLimit;
import io.faultline.lab.course.FinalExamPlan;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Combines the grades of the parts of a final exam into its points and outcome.
///
/// ```
/// 100 × Σ (share × points ÷ maximum points) ÷ Σ share
/// ```
///
/// The build is essential: unless it passes, the points are scaled below the pass mark, as for a missed essential
/// outcome of a lab.
///
/// @param parts in their order; the build is the first, except in a migrated exam whose build was removed
/// @param passMark that of the first part
@NullMarked
public record FinalExamScoring(List<Assignment> parts, PassMark passMark) {

    private static final int POINTS = 100;

    /// Returns the result of one sitting, given a grade for each part.
    public GradeCell score(List<LearnerGrade> sitting) {
        Set<Status> statuses = sitting.stream().map(LearnerGrade::status).collect(Collectors.toSet());
        if (statuses.equals(Set.of(Status.MISSING))) {
            Outcome missed = hasBuild() ? Outcome.BUILD_MISSING : Outcome.BELOW_PASS_MARK;
            return new GradeCell(Status.MISSING, Optional.empty(), Optional.of(missed));
        }
        if (statuses.stream().anyMatch(status -> !status.hasPoints() && !status.countsAsZero())) {
            Status status = statuses.size() == 1 ? sitting.getFirst().status() : Status.IN_PROGRESS;
            return new GradeCell(status, Optional.empty(), Optional.of(Outcome.PENDING));
        }
        BigDecimal points = total(parts, sitting, 2);
        Outcome outcome = outcome(sitting.getFirst().row(), points);
        if (outcome == Outcome.BUILD_MISSING || outcome == Outcome.BUILD_NOT_PASSED) {
            points = new GradeLimit.MissedEssentials(List.of(FinalExamPlan.BUILD_ID), passMark.percent())
                    .limit(points, POINTS, _ -> true);
        }
        Status status = Stream.of(Status.TO_GRADE, Status.OVERDUE)
                .filter(statuses::contains)
                .findFirst()
                .orElse(Status.GRADED);
        return new GradeCell(
                status, Optional.of(points), Optional.of(status == Status.GRADED ? outcome : Outcome.PENDING));
    }

    /// Returns the index of the sitting that counts: a passed one before others, then the one with the most points, and
    /// of equals the first. While none has points, it is the last.
    public static int best(List<GradeCell> sittings) {
        Comparator<GradeCell> byResult = Comparator.comparing(
                        (GradeCell cell) -> cell.outcome().equals(Optional.of(Outcome.PASSED)))
                .thenComparing(cell -> cell.points().orElseThrow());
        return IntStream.range(0, sittings.size())
                .boxed()
                .filter(index -> sittings.get(index).points().isPresent())
                .max(Comparator.comparing(sittings::get, byResult).thenComparing(Comparator.reverseOrder()))
                .orElse(sittings.size() - 1);
    }

    /// Returns the points of a sitting before any scaling. A part without points counts as 0.
    public static BigDecimal total(List<Assignment> parts, List<LearnerGrade> sitting, int decimals) {
        List<GradeCell> cells = sitting.stream()
                .map(part -> GradeCell.graded(part.cell().points().orElse(BigDecimal.ZERO)))
                .toList();
        return WeightedTotal.of(GradeMatrix.Column.of(parts), cells, decimals)
                .percent()
                .orElse(BigDecimal.ZERO);
    }

    public boolean hasBuild() {
        return parts.getFirst().lab().id().equals(FinalExamPlan.BUILD_ID);
    }

    private Outcome outcome(GradeRow first, BigDecimal points) {
        if (hasBuild() && first.points().isEmpty()) {
            return Outcome.BUILD_MISSING;
        }
        if (hasBuild() && passMark.fails(first)) {
            return Outcome.BUILD_NOT_PASSED;
        }
        return points.compareTo(BigDecimal.valueOf(passMark.percent())) >= 0 ? Outcome.PASSED : Outcome.BELOW_PASS_MARK;
    }
}
