package io.faultline.course.grades;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/// A learner's weighted average over the assignments that count so far.
///
/// ```
/// 100 × Σ (weight × points ÷ maximum points) ÷ Σ weight
/// ```
///
/// @param percent rounded once, to two decimal places, half up; empty if no assignment counts
/// @param counted the number of assignments in the average
/// @param weighted the number of assignments with a weight and a maximum above zero
/// @param provisional whether one of those [is pending][GradeCell#isPending]
public record WeightedTotal(Optional<BigDecimal> percent, int counted, int weighted, boolean provisional) {

    /// The total of a withdrawn learner.
    public static final WeightedTotal NONE = new WeightedTotal(Optional.empty(), 0, 0, false);

    /// Calculates the total of one cell for each column.
    public static WeightedTotal of(List<GradeMatrix.Column> columns, List<GradeCell> cells) {
        return of(columns, cells, 2);
    }

    static WeightedTotal of(List<GradeMatrix.Column> columns, List<GradeCell> cells, int decimals) {
        // The sum is kept as a fraction, because a quotient such as 1/3 has no exact decimal form.
        var numerator = BigDecimal.ZERO;
        var denominator = BigDecimal.ONE;
        var weights = BigDecimal.ZERO;
        int counted = 0;
        int weighted = 0;
        boolean provisional = false;
        for (int i = 0; i < columns.size(); i++) {
            var weight = columns.get(i).assignment().weight();
            var maximum = BigDecimal.valueOf(columns.get(i).maximum());
            if (weight.signum() == 0 || maximum.signum() == 0) {
                continue;
            }
            weighted++;
            provisional |= cells.get(i).isPending();
            var points = cells.get(i).countedPoints();
            if (points.isPresent()) {
                var term = weight.multiply(points.get());
                numerator = numerator.multiply(maximum).add(term.multiply(denominator));
                denominator = denominator.multiply(maximum);
                weights = weights.add(weight);
                counted++;
            }
        }
        Optional<BigDecimal> percent = counted == 0
                ? Optional.empty()
                : Optional.of(numerator
                        .movePointRight(2)
                        .divide(denominator.multiply(weights), decimals, RoundingMode.HALF_UP));
        return new WeightedTotal(percent, counted, weighted, provisional);
    }
}
