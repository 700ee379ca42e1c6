package io.faultline.console.values;

import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Span;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The cultures that the console formats with, and the parts of them that scripts use.
public enum Culture implements NetObject {
    CURRENT("CultureInfo"),
    INVARIANT("CultureInfo"),
    TEXT_INFO("TextInfo"),
    DATE_TIME_FORMAT("DateTimeFormatInfo");

    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\d']*+");

    /// The standard formats in which the invariant culture differs from en-US.
    private static final Pattern DIFFERING = Pattern.compile("[dDfFgGtTUyY]?|[cCpP]\\d*");

    private final String type;

    Culture(String type) {
        this.type = type;
    }

    static Culture of(@Nullable Object value) {
        if (value instanceof Culture culture) {
            return culture;
        }
        if (value != null && !Cells.text(value).equalsIgnoreCase("en-US")) {
            throw Faults.notModelled("The culture '" + Cells.text(value) + "'", new Span("", 0, 0));
        }
        return CURRENT;
    }

    /// `$value.ToString($format, $culture)`
    static String format(Object value, String format, @Nullable Object culture, Span at) {
        if (of(culture) == INVARIANT && DIFFERING.matcher(format).matches()) {
            throw Faults.notModelled("The format '" + format + "' in the invariant culture", at);
        }
        return NetFormat.text(value, format);
    }

    @Override
    public String typeName() {
        return "System.Globalization." + type;
    }

    @Override
    public Object property(String name, Span at) {
        return switch (this == CURRENT || this == INVARIANT ? name : "") {
            case "name" -> toString();
            case "textinfo" -> TEXT_INFO;
            case "datetimeformat" -> DATE_TIME_FORMAT;
            default -> throw Faults.notModelled("The property '" + name + "' of a " + type, at);
        };
    }

    @Override
    public Object call(String method, List<@Nullable Object> arguments, Span at) {
        Object argument = Objects.whole(arguments);
        if (this == TEXT_INFO && method.equals("totitlecase")) {
            return WORD.matcher(Texts.scanned(Cells.text(argument)))
                    .replaceAll(word -> word.group().equals(word.group().toUpperCase(Locale.ROOT))
                            ? word.group()
                            : capitalized(word.group()));
        }
        if (this == DATE_TIME_FORMAT
                && method.matches("get(abbreviated)?monthname")
                && argument instanceof Number month
                && month.longValue() >= 1
                && month.longValue() <= 12) {
            String name = capitalized(Month.of(month.intValue()).name());
            return method.contains("abbreviated") ? name.substring(0, 3) : name;
        }
        throw Overloads.unsupported(method, arguments, at);
    }

    private static String capitalized(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1).toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return this == CURRENT ? "en-US" : this == INVARIANT ? "" : typeName();
    }
}
