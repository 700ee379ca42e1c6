package io.faultline.lti.grades;

import io.faultline.course.ReleasedGrades;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The maximum points of the grade columns of a course. Moodle and Canvas add up points by default, so a maximum in
/// proportion to the weight gives them the total of the class.
@NullMarked
public record ColumnMaxima(Map<AssignmentId, BigDecimal> used) {

    /// Moodle stores a course's sum of points with five digits before the decimal point.
    private static final BigDecimal LARGEST_SUM = BigDecimal.valueOf(50_000);

    /// Returns the maxima of a course that has the weights of its class, or of one that has not been switched yet.
    ///
    /// @param all the assignments of its class, with the parts of final exams
    public static ColumnMaxima of(boolean weighted, List<Assignment> all) {
        return weighted ? weighted(all) : unweighted(all);
    }

    /// A weight of 1 is worth 100 points, or a tenth of that as often as the sum requires.
    public static ColumnMaxima weighted(List<Assignment> all) {
        List<Assignment> counted = all.stream()
                .filter(one -> !one.isPartOfFinalExam()
                        && one.weight().signum() > 0
                        && one.lab().possible() > 0)
                .toList();
        BigDecimal weights = counted.stream().map(Assignment::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
        int digits = 2;
        while (weights.movePointRight(digits).compareTo(LARGEST_SUM) > 0) {
            digits--;
        }
        Map<AssignmentId, BigDecimal> maxima = new LinkedHashMap<>();
        for (Assignment one : counted) {
            maxima.put(one.id(), one.weight().movePointRight(digits).setScale(5, RoundingMode.UP));
        }
        return new ColumnMaxima(maxima);
    }

    public static ColumnMaxima unweighted(List<Assignment> all) {
        Map<AssignmentId, BigDecimal> maxima = new LinkedHashMap<>();
        all.stream()
                .filter(one -> !one.isFinalExam() && one.lab().possible() > 0)
                .forEach(
                        one -> maxima.put(one.id(), BigDecimal.valueOf(one.lab().possible())));
        return new ColumnMaxima(maxima);
    }

    /// Returns the maximum of an assignment; empty if it needs no column.
    public Optional<BigDecimal> of(AssignmentId id) {
        return Optional.ofNullable(used.get(id)).map(maximum -> {
            BigDecimal plain = maximum.stripTrailingZeros();
            return plain.scale() < 0 ? plain.setScale(0) : plain;
        });
    }

    /// Returns those of the grades, and of the grades of their parts, that have a column.
    public List<ReleasedGrades.Grade> select(List<ReleasedGrades.Grade> grades) {
        return grades.stream()
                .flatMap(grade -> Stream.concat(Stream.of(grade), grade.parts().stream()))
                .filter(grade -> used.containsKey(grade.assignment().id()))
                .toList();
    }
}
