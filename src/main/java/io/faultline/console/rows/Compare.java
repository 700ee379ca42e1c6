package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import io.faultline.console.syntax.Numbers;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// PowerShell's comparisons. The left value says how: as numbers when it is one and the right can be one, else as
/// texts, where case does not count unless asked.
public final class Compare {
    /// For sorting: numbers before texts, nothing before everything.
    public static final Comparator<@Nullable Object> ORDER = (left, right) -> {
        boolean numbers = left instanceof Number || left instanceof Duration || left instanceof DateTime;
        return numbers == (right instanceof Number || right instanceof Duration || right instanceof DateTime)
                ? order(left, right, false)
                : left == null ? -1 : right == null ? 1 : numbers ? -1 : 1;
    };

    private Compare() {}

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
        return left == null || right == null
                ? left == right
                : left instanceof Boolean b ? b == isTrue(right) : order(left, right, cased) == 0;
    }

    /// `$true -eq 'false'` holds in PowerShell, and surprises everybody; the words count here.
    private static boolean isTrue(Object value) {
        return value instanceof String s && s.equalsIgnoreCase("false") ? false : Objects.isTrue(value);
    }

    private static int order(@Nullable Object left, @Nullable Object right, boolean cased) {
        Budget.work(1);
        if (left instanceof Number first && right instanceof Number second) {
            return Double.compare(first.doubleValue(), second.doubleValue());
        }
        Optional<Double> a = left instanceof String ? Optional.empty() : number(left);
        Optional<Double> b = a.isPresent() ? number(right) : a;
        if (a.isPresent() && b.isPresent()) {
            return Double.compare(a.get(), b.get());
        }
        String one = Cells.text(left);
        String other = Cells.text(right);
        return cased ? one.compareTo(other) : one.compareToIgnoreCase(other);
    }

    /// Also of a text that says one; a time counts in seconds.
    public static Optional<Double> number(@Nullable Object value) {
        return switch (value) {
            case Number n -> Optional.of(n.doubleValue());
            case Duration d -> Optional.of(d.toNanos() / 1e9);
            case DateTime d -> Optional.of(d.seconds());
            case Boolean b -> Optional.of(b ? 1.0 : 0.0);
            case String s when Cells.text(s).isBlank() -> Optional.of(0.0);
            case String s -> Numbers.amount(s.strip()).map(Number::doubleValue).or(() -> Spans.seconds(s));
            case null, default -> Optional.empty();
        };
    }
}
