package io.faultline.ui.field;

import io.faultline.typed.Typed;
import io.faultline.typed.Writing;
import java.math.BigDecimal;
import java.util.Locale;

/// Reads a typed number that must lie in a range.
///
/// @param max      inclusive; `Integer.MAX_VALUE` or more is described as having no upper limit
/// @param decimals the most decimal places allowed
/// @param unit     may be typed after the number; empty if there is none
public record NumberRange(long min, long max, int decimals, String unit) {
    public Typed<BigDecimal> read(Writing writing, String text) {
        String bare =
                text.strip().replaceFirst("(?<=[KMGkmg])b(ps|/s)$", "bit/s").replaceFirst("Bps$", "B/s");
        boolean hasUnit = !unit.isEmpty() && bare.toLowerCase(Locale.ROOT).endsWith(unit.toLowerCase(Locale.ROOT));
        return writing.number(
                        hasUnit ? bare.substring(0, bare.length() - unit.length()) : bare,
                        BigDecimal.valueOf(max).min(decimals == 0 ? BigDecimal.TEN : new BigDecimal("4.5")),
                        number -> check(writing, number).fault().isEmpty())
                .then(number -> check(writing, number));
    }

    private Typed<BigDecimal> check(Writing writing, BigDecimal number) {
        String quoted = "“" + writing.shown(number) + "” ";
        boolean tooSmall = number.compareTo(BigDecimal.valueOf(min)) < 0;
        if (tooSmall && max >= Integer.MAX_VALUE) {
            return new Typed.Unclear<>(quoted + "is less than " + min + ".");
        }
        if (tooSmall || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            return new Typed.Unclear<>(quoted + "is not between " + min + " and " + max + ".");
        }
        if (number.stripTrailingZeros().scale() <= decimals) {
            return new Typed.Read<>(number);
        }
        return new Typed.Unclear<>(quoted
                + (decimals == 0
                        ? "is not a whole number. Enter it without decimal places."
                        : "has more than " + decimals + " decimal places. Round the value."));
    }
}
