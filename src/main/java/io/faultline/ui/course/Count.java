package io.faultline.ui.course;

import io.faultline.units.Plural;
import java.math.BigDecimal;

/// Numbers with what they count, as one says them.
public final class Count {

    private Count() {}

    public static String learners(long number) {
        return Plural.of(number, "learner");
    }

    /// `12.5`, `12`: no nought that says nothing.
    public static String points(BigDecimal points) {
        return points.signum() == 0 ? "0" : points.stripTrailingZeros().toPlainString();
    }

    /// `12.5 of 20`.
    public static String pointsOf(BigDecimal points, int maximum) {
        return points(points) + " of " + maximum;
    }
}
