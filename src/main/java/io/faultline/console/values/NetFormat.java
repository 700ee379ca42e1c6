package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.DateFormat;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.EnumValue;
import io.faultline.console.rows.SpanFormat;
import io.faultline.console.rows.Version;
import io.faultline.console.syntax.Span;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// .NET's texts with places in them, as `-f` fills them: `'{0,-8} {1:N2} GB'`.
public final class NetFormat {
    private static final Pattern PLACE =
            Pattern.compile("\\{\\{|}}|\\{(\\d{1,4}) *+(?:, *+(-?\\d{1,4}) *+)?(?::([^{}]*+))?}|[{}]");

    private NetFormat() {}

    public static String of(String format, List<@Nullable Object> values) {
        StringBuilder text = new StringBuilder();
        Matcher place = PLACE.matcher(format);
        while (place.find()) {
            Budget.work(Budget.FORMAT);
            place.appendReplacement(text, Matcher.quoteReplacement(filled(place, values)));
            Budget.length(text.length());
        }
        place.appendTail(text);
        Budget.length(text.length());
        return Budget.track(text.toString());
    }

    private static String filled(Matcher place, List<@Nullable Object> values) {
        if (place.group().length() == 1) {
            throw Faults.operator(
                    "FormatError", "Error formatting a string: Input string was not in a correct format.");
        }
        if (place.group(1) == null) {
            return place.group().substring(1);
        }
        int index = Integer.parseInt(place.group(1));
        if (index >= values.size()) {
            throw Faults.operator(
                    "FormatError",
                    "Error formatting a string: Index (zero based) must be greater than or equal to zero and less than the size of the argument list.");
        }
        String text = place.group(3) == null
                ? values.get(index) instanceof Collection<?> ? "System.Object[]" : Cells.formatted(values.get(index))
                : text(values.get(index), place.group(3));
        int width = place.group(2) == null ? 0 : Integer.parseInt(place.group(2));
        String blanks = " ".repeat(Math.max(0, Math.abs(width) - text.length()));
        return width < 0 ? text + blanks : blanks + text;
    }

    /// A number as its format says; what is no number stays as it is.
    public static String text(@Nullable Object value, String format) {
        // The expressions below backtrack over a long format.
        Budget.work(Budget.FORMAT + 10L * format.length() + (long) format.length() * format.length() / 16);
        if (value instanceof DateTime time) {
            return DateFormat.format(time, format);
        }
        if (value instanceof Duration span) {
            return SpanFormat.format(span, format);
        }
        if (value instanceof EnumValue member && format.equalsIgnoreCase("D")) {
            return Long.toString(member.value());
        }
        if (value instanceof NetObject object && !format.isEmpty()) {
            throw Faults.notModelled("Formatting a " + object.typeName(), new Span("", 0, 0));
        }
        if (value instanceof Version version) {
            return new Version(version.parts().stream()
                            .limit(Math.max(0, (long) Numeric.number(format)))
                            .toList())
                    .toString();
        }
        return value instanceof Number number ? NumberFormats.format(number, format) : Cells.text(value);
    }
}
