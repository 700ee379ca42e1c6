package io.faultline.console.rows;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.syntax.Numbers;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// PowerShell's comparisons. The left value says how: as numbers when it is one and the right can be one, else as
/// texts, where case does not count unless asked.
public final class Compare {
    /// For sorting: numbers before texts, nothing before everything.
    public static final Comparator<@Nullable Object> ORDER = (left, right) -> {
        int byType = Integer.compare(rank(left), rank(right));
        return byType != 0 ? byType : order(left, right, false);
    };

    private Compare() {}

    /// Only values of the same rank are compared with each other when sorting.
    private static int rank(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Number _ -> 1;
            case EnumValue member when member.number() != null -> 2;
            case Duration _ -> 3;
            case DateTime _ -> 4;
            case Version _ -> 6;
            default -> 5;
        };
    }

    /// @param operator one of [#OPERATORS] that knows no patterns of its own
    public static boolean test(@Nullable Object left, String operator, @Nullable Object right, boolean cased) {
        return switch (operator) {
            case "eq" -> isSame(left, right, cased);
            case "ne" -> !isSame(left, right, cased);
            case "gt" -> order(left, right, cased) > 0;
            case "ge" -> order(left, right, cased) >= 0;
            case "lt" -> order(left, right, cased) < 0;
            case "le" -> order(left, right, cased) <= 0;
            case "like" -> Wildcard.matches(Cells.text(right), Cells.text(left), cased);
            case "notlike" -> !Wildcard.matches(Cells.text(right), Cells.text(left), cased);
            case "in" -> isAmong(right, left, cased);
            case "notin" -> !isAmong(right, left, cased);
            case "contains" -> isAmong(left, right, cased);
            case "notcontains" -> !isAmong(left, right, cased);
            default -> throw new IllegalArgumentException(operator);
        };
    }

    private static boolean isAmong(@Nullable Object many, @Nullable Object one, boolean cased) {
        return many instanceof Collection<?> c
                ? c.stream().anyMatch(x -> isSame(x, one, cased))
                : isSame(many, one, cased);
    }

    private static boolean isSame(@Nullable Object left, @Nullable Object right, boolean cased) {
        if (left == null || right == null || left instanceof Boolean) {
            Budget.work(1);
        }
        if (left == null || right == null) {
            return left == right;
        }
        return switch (left) {
            case Boolean b -> b == Objects.isTrue(right);
            case Map<?, ?> _ -> isIdentical(left, right);
            case Row row when row.kind() == Kind.CAPTURE -> isIdentical(left, right);
            case Row row
            when row.kind() == Kind.SELECTED && row.known().isEmpty() && right instanceof Row ->
                isIdentical(left, right);
            case Number _ when right instanceof String && number(right).isEmpty() -> false;
            case DateTime date -> date(right, date).isPresent() && order(left, right, cased) == 0;
            case Duration _ -> Spans.of(right).isPresent() && order(left, right, cased) == 0;
            case EnumValue member
            when right instanceof EnumValue other -> {
                Budget.work(1);
                yield member.name().equals(other.name());
            }
            default -> order(left, right, cased) == 0;
        };
    }

    private static Optional<DateTime> date(@Nullable Object value, DateTime calendar) {
        return value instanceof DateTime date
                ? Optional.of(date)
                : value instanceof String text
                        ? DateParser.parse(
                                text,
                                new DateTime(calendar.clock(), DateTime.now().micros()))
                        : Optional.empty();
    }

    /// A time as the lab's clock shows it has no fraction, so it equals every instant of that second.
    private static int orderDates(DateTime left, Object right) {
        DateTime other = date(right, left).orElseThrow(() -> incomparable(left, right));
        boolean rounded = right instanceof String text && DateParser.isClockText(text);
        return (rounded ? left.local().withNano(0) : left.local()).compareTo(other.local());
    }

    /// A string names another member of the same enumeration, or gives its number.
    private static int orderMembers(EnumValue left, String right) {
        if (left.name().equalsIgnoreCase(right)) {
            return 0;
        }
        Optional<Long> other = left.convert(right).map(EnumValue::number).or(() -> Numbers.whole(right));
        return left.number() != null && other.isPresent()
                ? Long.compare(left.value(), other.get())
                : left.name().compareToIgnoreCase(right);
    }

    private static ShellFailure incomparable(Object left, Object right) {
        return ValueErrors.invalid(
                "ComparisonFailure",
                "Could not compare \"" + Cells.text(left) + "\" to \"" + Cells.text(right) + "\".");
    }

    private static int order(@Nullable Object left, @Nullable Object right, boolean cased) {
        Budget.work(1);
        if (left instanceof Long first && right instanceof Long second) {
            return Long.compare(first, second);
        }
        if (left == null && right instanceof Number number) {
            return number.doubleValue() < 0 ? 1 : -1;
        }
        if (right == null && left instanceof Number number) {
            return number.doubleValue() < 0 ? -1 : 1;
        }
        if (left instanceof Version version && right != null) {
            return version.compareTo(Version.of(right));
        }
        if (left instanceof Number first && right instanceof Number second) {
            return Double.compare(first.doubleValue(), second.doubleValue());
        }
        if (left instanceof DateTime date && right != null) {
            return orderDates(date, right);
        }
        if (left instanceof String text && right instanceof DateTime date && DateParser.isClockText(text)) {
            return -Integer.signum(orderDates(date, text));
        }
        if (left instanceof Duration span && right != null) {
            return span.compareTo(Spans.of(right).orElseThrow(() -> incomparable(span, right)));
        }
        if (left instanceof EnumValue member && right instanceof String text) {
            return orderMembers(member, text);
        }
        boolean unnumbered = left instanceof EnumValue member && member.number() == null && !(right instanceof Number);
        Optional<Double> a =
                left instanceof String || (left instanceof Character && right instanceof String) || unnumbered
                        ? Optional.empty()
                        : number(left);
        Optional<Double> b = a.isPresent() ? number(right) : a;
        if (a.isPresent() && b.isPresent()) {
            return Double.compare(a.get(), b.get());
        }
        if (left instanceof Number && right instanceof String) {
            throw incomparable(left, right);
        }
        String one = Cells.text(left);
        String other = Cells.text(right);
        int order = Collation.compare(one, other);
        return cased && order == 0 ? other.compareTo(one) : order; // lower case comes first
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isIdentical(Object left, Object right) {
        Budget.work(1);
        return left == right;
    }

    /// Also of a text that says one; a time counts in seconds.
    public static Optional<Double> number(@Nullable Object value) {
        return switch (value) {
            case Number n -> Optional.of(n.doubleValue());
            case Duration d -> Optional.of(Spans.ticks(d) / 1e7);
            case EnumValue member -> Optional.of((double) member.value());
            case Boolean b -> Optional.of(b ? 1.0 : 0.0);
            case Character c -> Optional.of((double) c);
            case String s when Cells.text(s).isBlank() -> Optional.of(0.0);
            case String s ->
                Numbers.amount(s.strip().replace(",", ""))
                        .map(Number::doubleValue)
                        .or(() -> Spans.parse(s).flatMap(Compare::number));
            case null, default -> Optional.empty();
        };
    }
}
