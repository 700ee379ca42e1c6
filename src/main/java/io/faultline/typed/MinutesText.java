package io.faultline.typed;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a length of time in minutes, hours, days and weeks. A number without a unit means minutes.
final class MinutesText {

    private static final int LONGEST = 100;
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;
    private static final Pattern PART = Pattern.compile("\\G([\\d.,' ]+)(\\p{L}+|$)\\.?,? ?");
    private static final String EXAMPLES = "Enter a time such as 90 min, 2 h or 3 days.";

    private final Writing writing;

    MinutesText(Writing writing) {
        this.writing = writing;
    }

    Typed<BigDecimal> read(String typed) {
        String text = Plain.of(typed).toLowerCase(Locale.ROOT);
        if (text.isEmpty()) {
            return new Typed.Blank<>();
        }
        Typed<BigDecimal> unreadable =
                new Typed.Unclear<>(Plain.quote(typed) + " is not a length of time. " + EXAMPLES);
        if (text.length() > LONGEST) {
            return unreadable;
        }
        BigDecimal total = BigDecimal.ZERO;
        int end = 0;
        for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
            // In "2 days 3", the last unit could be hours or minutes.
            int unit = part.group(2).isEmpty() && end == 0 ? 1 : minutesPer(part.group(2));
            if (unit == 0) {
                return unreadable;
            }
            Typed<BigDecimal> number = writing.number(part.group(1));
            if (!(number instanceof Typed.Read<BigDecimal>(var amount))) {
                return number.fault().isPresent() ? number : unreadable;
            }
            total = total.add(amount.multiply(BigDecimal.valueOf(unit)));
        }
        if (end < text.length()) {
            return unreadable;
        }
        return total.stripTrailingZeros().scale() > 0
                ? new Typed.Unclear<>(Plain.quote(typed) + " is not a whole number of minutes. " + EXAMPLES)
                : new Typed.Read<>(total);
    }

    /// Returns 0 for an unknown unit.
    private static int minutesPer(String unit) {
        return switch (unit) {
            case "m", "min", "mins", "minute", "minutes" -> 1;
            case "h", "hr", "hrs", "hour", "hours" -> HOUR;
            case "d", "day", "days" -> DAY;
            case "w", "week", "weeks" -> 7 * DAY;
            default -> 0;
        };
    }
}
