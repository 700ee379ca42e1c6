package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// Arithmetic of `[decimal]`: a whole number of 96 bits with up to 28 decimal places.
final class Decimals {
    private static final int PLACES = 28;
    private static final int BITS = 96;

    private Decimals() {}

    static BigDecimal of(@Nullable Object value) {
        if (value instanceof BigDecimal decimal) {
            return decimal;
        }
        if (value instanceof Long || (value instanceof String text && text.matches("-?\\d{1,29}(\\.\\d{1,28})?"))) {
            return fitted(new BigDecimal(value.toString()).stripTrailingZeros());
        }
        double number = Numeric.number(value);
        if (!Double.isFinite(number)) {
            throw overflow();
        }
        return fitted(new BigDecimal(number).round(new MathContext(15)).stripTrailingZeros());
    }

    static BigDecimal calculate(BigDecimal left, String operator, BigDecimal right) {
        Budget.work(Budget.FORMAT);
        if (right.signum() == 0 && (operator.equals("/") || operator.equals("%"))) {
            throw Faults.divided();
        }
        return fitted(
                switch (operator) {
                    case "+" -> left.add(right);
                    case "-" -> left.subtract(right);
                    case "*" -> left.multiply(right);
                    case "/" -> left.divide(right, new MathContext(2 * PLACES));
                    default -> left.remainder(right);
                });
    }

    private static BigDecimal fitted(BigDecimal value) {
        for (int scale = Math.clamp(value.scale(), 0, PLACES); scale >= 0; scale--) {
            BigDecimal rounded = value.setScale(scale, RoundingMode.HALF_EVEN);
            if (rounded.unscaledValue().bitLength() <= BITS) {
                return rounded;
            }
        }
        throw overflow();
    }

    private static ShellFailure overflow() {
        return Faults.operator("OverflowException", "Value was either too large or too small for a Decimal.");
    }
}
