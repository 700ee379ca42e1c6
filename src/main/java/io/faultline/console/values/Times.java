package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.DateFormat;
import io.faultline.console.rows.DateParser;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Spans;
import io.faultline.console.syntax.Span;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Conversions, arithmetic and methods of DateTime and TimeSpan values.
public final class Times {
    /// 10,000 years, which separate the earliest date from the latest.
    private static final double LONGEST_SECONDS = 3_652_500 * 86_400.0;

    private static final LocalDateTime FILE_TIME_ZERO = LocalDateTime.of(1601, 1, 1, 0, 0);

    private Times() {}

    /// Converts seconds to a duration, and fails the statement if they exceed what the console can represent.
    public static Duration ofSeconds(double seconds) {
        if (Double.isNaN(seconds) || Math.abs(seconds) > LONGEST_SECONDS) {
            throw outOfRange();
        }
        long whole = (long) seconds;
        return Duration.ofSeconds(whole, Math.round((seconds - whole) * 1e7) * 100);
    }

    private static Duration checked(Duration span) {
        if (Math.abs(span.toSeconds()) > LONGEST_SECONDS) {
            throw outOfRange();
        }
        return span;
    }

    private static ShellFailure outOfRange() {
        return Faults.operator(
                "ArgumentOutOfRangeException",
                "The value is out of range. Time spans of more than 10,000 years are not supported in this simulator.");
    }

    /// Converts a value as `[datetime]` does.
    public static DateTime toDate(@Nullable Object value) {
        if (value instanceof Number) {
            throw Faults.notModelled("Converting a number to a date", new Span("", 0, 0));
        }
        return value instanceof DateTime date
                ? date
                : DateParser.parse(Cells.text(value), DateTime.now()).orElseThrow(() -> notADate(value));
    }

    private static ShellFailure notADate(@Nullable Object value) {
        return Faults.operator(
                "FormatException", "String '" + Cells.text(value) + "' was not recognized as a valid DateTime.");
    }

    /// Converts a value as `[timespan]` does.
    static Duration toSpan(@Nullable Object value) {
        return checked(Spans.of(value == null ? Duration.ZERO : value)
                .orElseThrow(() -> Faults.operator(
                        "FormatException",
                        "String '" + Cells.text(value) + "' was not recognized as a valid TimeSpan.")));
    }

    /// Applies an arithmetic operator whose left operand is a DateTime or a TimeSpan.
    static Object calculate(Object left, String operator, @Nullable Object right) {
        return switch (left) {
            case DateTime date when operator.equals("+") -> date.plus(toSpan(right));
            case DateTime date
            when operator.equals("-") && right != null ->
                Spans.of(right).isPresent() ? date.plus(toSpan(right).negated()) : date.since(toDate(right));
            case Duration span when operator.equals("+") -> checked(span.plus(toSpan(right)));
            case Duration span when operator.equals("-") -> checked(span.minus(toSpan(right)));
            case Duration span
            when operator.equals("*") && right instanceof Number factor ->
                ofSeconds(Numeric.number(span) * factor.doubleValue());
            case Duration span
            when operator.equals("/") && right instanceof Number divisor ->
                ofSeconds(Numeric.number(span) / divisor.doubleValue());
            case Duration span
            when operator.equals("/") && right instanceof Duration divisor ->
                Numeric.number(span) / Numeric.number(divisor);
            default ->
                throw Faults.operator(
                        "NotADefinedOperationForType",
                        "The operation '[" + Numeric.type(left) + "] " + operator + " [" + Numeric.type(right)
                                + "]' is not defined.");
        };
    }

    static Object method(Duration span, String word, List<@Nullable Object> given, Span at) {
        if (given.size() > 1) {
            throw Overloads.invalid(word, given);
        }
        Object first = given.isEmpty() ? null : given.getFirst();
        return switch (word) {
            case "add" -> calculate(span, "+", first);
            case "subtract" -> calculate(span, "-", first);
            case "multiply" -> calculate(span, "*", first);
            case "divide" -> calculate(span, "/", first);
            case "negate" -> span.negated();
            case "duration" -> span.abs();
            case "compareto" -> (long) Integer.signum(span.compareTo(toSpan(first)));
            default -> throw Faults.notModelled("The method '" + word + "'", at);
        };
    }

    static Object method(DateTime date, String word, List<@Nullable Object> given, Span at) {
        Object first = given.isEmpty() ? null : given.getFirst();
        return switch (word) {
            case "toshorttimestring" -> DateFormat.format(date, "t");
            case "tolongtimestring" -> DateFormat.format(date, "T");
            case "toshortdatestring" -> DateFormat.format(date, "d");
            case "tolongdatestring" -> DateFormat.format(date, "D");
            case "tolocaltime" -> date.in(DateTime.Zone.LOCAL); // all hosts use UTC
            case "touniversaltime" -> date.in(DateTime.Zone.UTC);
            case "isdaylightsavingtime" -> false;
            case "tofiletime", "tofiletimeutc" -> Spans.ticks(Duration.between(FILE_TIME_ZERO, date.local()));
            case "compareto" ->
                (long) Integer.signum(date.local().compareTo(toDate(first).local()));
            case "add", "addticks" -> calculate(date, "+", first);
            case "subtract" -> calculate(date, "-", first);
            case "addmilliseconds" -> date.plus(ofSeconds(Numeric.number(first) / 1_000));
            case "addseconds" -> date.plus(ofSeconds(Numeric.number(first)));
            case "addminutes" -> date.plus(ofSeconds(Numeric.number(first) * 60));
            case "addhours" -> date.plus(ofSeconds(Numeric.number(first) * 3_600));
            case "adddays" -> date.plus(ofSeconds(Numeric.number(first) * 86_400));
            case "addmonths" -> date.at(date.local().plusMonths(whole(first)));
            case "addyears" -> date.at(date.local().plusYears(whole(first)));
            default -> throw Faults.notModelled("The method '" + word + "'", at);
        };
    }

    /// Limits a number to a range that is too large for any date but cannot overflow.
    private static int whole(@Nullable Object value) {
        return Math.clamp((long) Math.rint(Numeric.number(value)), -1_000_000, 1_000_000);
    }

    /// Calls a static method of `[datetime]`.
    static Object callStatic(String word, List<@Nullable Object> given, Span at) {
        DateTime now = DateTime.now();
        Object first = given.isEmpty() ? null : given.getFirst();
        Object second = given.size() < 2 ? null : given.get(1);
        try {
            return switch (word) {
                case "parse" -> toDate(first);
                case "parseexact" ->
                    DateParser.parseExact(Cells.text(first), Cells.text(second), now)
                            .orElseThrow(() -> notADate(first));
                case "compare" -> method(toDate(first), "compareto", Arrays.<@Nullable Object>asList(second), at);
                case "fromfiletime", "fromfiletimeutc" ->
                    now.at(FILE_TIME_ZERO)
                            .in(word.endsWith("utc") ? DateTime.Zone.UTC : DateTime.Zone.LOCAL)
                            .plus(toSpan(first instanceof Number ? first : Numeric.cast("long", first)));
                case "isleapyear" -> Year.isLeap(whole(first));
                case "daysinmonth" ->
                    (long) YearMonth.of(whole(first), whole(second)).lengthOfMonth();
                case "new" -> {
                    if (given.size() != 3 && given.size() != 6) {
                        throw Faults.notModelled("This constructor of [datetime]", at);
                    }
                    int[] parts =
                            Arrays.copyOf(given.stream().mapToInt(Times::whole).toArray(), 6);
                    yield now.at(LocalDate.of(parts[0], parts[1], parts[2]).atTime(parts[3], parts[4], parts[5]))
                            .in(DateTime.Zone.UNSPECIFIED);
                }
                default -> throw Faults.notModelled("[datetime]::" + word, at);
            };
        } catch (DateTimeException invalid) {
            throw Faults.operator(
                    "ArgumentOutOfRangeException", "The parameters describe an un-representable DateTime.");
        }
    }
}
