package io.faultline.grading;

import io.faultline.grading.HealthResult.Deduction;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/// Limits the points of an attempt with critical damage to 30 %, from scoring rules 6.
///
/// The points are scaled instead of cut off, so that better work still ranks higher.
public final class GradeLimit {

    private GradeLimit() {}

    /// Returns the points that remain, rounded down to whole points if a limit applies, and never more than before.
    ///
    /// @param points after all other deductions
    /// @param damage the deductions that are not waived
    public static BigDecimal apply(BigDecimal points, int possible, List<Deduction> damage) {
        List<Deduction> critical =
                damage.stream().filter(Deduction::limitsGrade).toList();
        if (critical.isEmpty()) {
            return points;
        }
        // What the same cause costs in checks and constraints is not charged a second time.
        int overlap = critical.stream().mapToInt(one -> one.overlap().points()).sum();
        return points.add(BigDecimal.valueOf(overlap))
                .min(BigDecimal.valueOf(possible))
                .multiply(BigDecimal.valueOf(100L - critical.getFirst().percent(), 2))
                .setScale(0, RoundingMode.FLOOR)
                .min(points);
    }
}
