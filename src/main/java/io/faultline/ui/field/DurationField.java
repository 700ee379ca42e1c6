package io.faultline.ui.field;

import com.vaadin.flow.component.html.Span;
import io.faultline.typed.Typed;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A number of seconds, minutes or hours that may also be entered in other units, such as `5 min` or `4 min 50 s`.
public final class DurationField extends TypedField<BigDecimal> {
    private static final Pattern PART = Pattern.compile("\\G\\s*([\\d.,]+)\\s*(\\p{L}+)\\s*");

    private final FigureField number;
    private final int decimals;
    private final BigDecimal unitSeconds;

    /// @param unit the unit of the value; see [#isTimeUnit]
    /// @param most the largest absolute value
    public DurationField(String unit, long most, int decimals) {
        super("");
        this.number = new FigureField("", -most, most).withDecimals(decimals).in(unit);
        this.decimals = decimals;
        this.unitSeconds = seconds(unit).orElseThrow();
        setSuffixComponent(new Span(unit));
        getElement().setAttribute("inputmode", "decimal");
    }

    public static boolean isTimeUnit(String unit) {
        return seconds(unit).isPresent();
    }

    private static Optional<BigDecimal> seconds(String unit) {
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "s", "sec", "secs", "second", "seconds" -> Optional.of(BigDecimal.ONE);
            case "m", "min", "mins", "minute", "minutes" -> Optional.of(BigDecimal.valueOf(60));
            case "h", "hour", "hours" -> Optional.of(BigDecimal.valueOf(3600));
            default -> Optional.empty();
        };
    }

    @Override
    Typed<BigDecimal> typed(String text) {
        return number.typed(converted(text).map(number::shown).orElse(text));
    }

    /// Returns the sum in the field's unit, if the text consists of numbers with units of time.
    private Optional<BigDecimal> converted(String text) {
        BigDecimal total = BigDecimal.ZERO;
        int end = 0;
        for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
            Optional<BigDecimal> amount = number.typed(part.group(1)).value();
            Optional<BigDecimal> seconds = seconds(part.group(2));
            if (amount.isEmpty() || seconds.isEmpty()) {
                return Optional.empty();
            }
            total = total.add(amount.get().multiply(seconds.get()));
        }
        return end > 0 && end == text.length()
                ? Optional.of(total.divide(unitSeconds, decimals, RoundingMode.HALF_UP)
                        .stripTrailingZeros())
                : Optional.empty();
    }

    @Override
    String shown(BigDecimal value) {
        return number.shown(value);
    }
}
