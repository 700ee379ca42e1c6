package io.faultline.lti.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.WeightedTotal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// What changes in a course that was linked before 0.8.0 when it gets the weights of its class.
///
/// @param columns those whose maximum changes, that are added or that are cleared
/// @param zeros the number of zeros for missing work that would be sent for the first time
/// @param differences the learners whose totals differ now, the largest difference first
@NullMarked
public record WeightSwitch(List<Column> columns, long zeros, List<Difference> differences) {

    /// The maximum of a column, which is empty while it is not used.
    public record Column(String title, Optional<BigDecimal> before, Optional<BigDecimal> after) {}

    /// A learner's totals over the released grades, in percent.
    ///
    /// @param platform what a platform with its default settings calculates from the grades that it is sent
    public record Difference(String learner, Optional<BigDecimal> platform, Optional<BigDecimal> faultline) {

        BigDecimal amount() {
            return platform.orElse(BigDecimal.ZERO)
                    .subtract(faultline.orElse(BigDecimal.ZERO))
                    .abs();
        }
    }

    /// Compares the two ways to send the grades.
    ///
    /// @param sendsZeros whether the course gets zeros for missing work already
    /// @param all the assignments of the class, with the parts of final exams
    /// @param names those of the learners who have an account in the platform
    public static WeightSwitch of(
            boolean sendsZeros,
            boolean readsResults,
            List<Assignment> all,
            List<ReleasedGrades.Grade> grades,
            Map<PersonId, String> names) {
        ColumnMaxima before = ColumnMaxima.unweighted(all);
        ColumnMaxima after = ColumnMaxima.weighted(all);
        List<Column> columns = all.stream()
                .map(one -> new Column(one.title(), before.of(one.id()), after.of(one.id())))
                .filter(column -> !column.before().equals(column.after()))
                .toList();
        Map<PersonId, List<ReleasedGrades.Grade>> byLearner = grades.stream()
                .filter(grade -> names.containsKey(grade.learner()))
                .collect(Collectors.groupingBy(ReleasedGrades.Grade::learner));
        long zeros = byLearner.values().stream()
                .filter(_ -> !sendsZeros && readsResults)
                .flatMap(own -> after.select(own).stream())
                .filter(grade -> grade.cell().isMissing())
                .count();
        List<Difference> differences = byLearner.entrySet().stream()
                .map(own -> new Difference(
                        names.getOrDefault(own.getKey(), ""),
                        sumOfPoints(before.select(own.getValue()), sendsZeros),
                        total(own.getValue())))
                .filter(difference -> !difference.platform().equals(difference.faultline()))
                .sorted(Comparator.comparing(Difference::amount).reversed().thenComparing(Difference::learner))
                .toList();
        return new WeightSwitch(columns, zeros, differences);
    }

    private static Optional<BigDecimal> sumOfPoints(List<ReleasedGrades.Grade> grades, boolean sendsZeros) {
        List<ScoreValue> sent = grades.stream()
                .map(grade -> ScoreValue.of(grade, sendsZeros))
                .filter(value -> value.points().isPresent())
                .toList();
        int possible = sent.stream().mapToInt(ScoreValue::possible).sum();
        return sent.stream()
                .flatMap(value -> value.points().stream())
                .reduce(BigDecimal::add)
                .map(points -> points.movePointRight(2).divide(BigDecimal.valueOf(possible), 2, RoundingMode.HALF_UP));
    }

    private static Optional<BigDecimal> total(List<ReleasedGrades.Grade> grades) {
        return WeightedTotal.of(
                        GradeMatrix.Column.of(grades.stream()
                                .map(ReleasedGrades.Grade::assignment)
                                .toList()),
                        grades.stream().map(ReleasedGrades.Grade::cell).toList())
                .percent();
    }
}
