package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Values as PowerShell passes them on: a list of one is the one, a list of none is nothing, and a pipe takes lists
/// apart. In a pipe each value is a [Row].
public final class Objects {
    private static final String VALUE = "Value";

    private Objects() {}

    /// What a pipe makes of it.
    public static List<@Nullable Object> list(@Nullable Object value) {
        return value == null
                ? List.of()
                : value instanceof Collection<?> many ? Budget.track(new ArrayList<>(many)) : single(value);
    }

    private static List<@Nullable Object> single(Object value) {
        Budget.work(1);
        List<@Nullable Object> one = new ArrayList<>();
        one.add(value);
        return one;
    }

    public static @Nullable Object whole(List<? extends @Nullable Object> values) {
        return values.isEmpty() ? null : values.size() == 1 ? values.getFirst() : values;
    }

    public static Row row(@Nullable Object value) {
        if (value instanceof Row row) {
            return row;
        }
        Row parts = TimeParts.of(value);
        if (parts != null) {
            return parts;
        }
        Map<String, @Nullable Object> values = LinkedHashMap.newLinkedHashMap(1);
        values.put(VALUE, value);
        String known = value instanceof Map<?, ?> ? "" : Cells.text(value);
        Budget.allocate(SizeEstimator.shallow(values) + SizeEstimator.shallow(known));
        return Budget.hold(new Row(Kind.VALUE, values, known));
    }

    public static @Nullable Object value(Row row) {
        if (row.time() != null) {
            return row.time();
        }
        return row.kind() == Kind.VALUE
                ? row.values().get(VALUE)
                : row.kind() == Kind.EXPANDED ? row.values().values().iterator().next() : row;
    }

    /// Its names with what they stand for, as one sees them.
    public static List<Row> entries(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry -> map instanceof KeyValuePairs
                        ? Row.of(Kind.ENTRY)
                                .with("Key", entry.getKey())
                                .with("Value", entry.getValue())
                                .with("Name", entry.getKey())
                        : Row.of(Kind.ENTRY)
                                .with("Name", entry.getKey())
                                .with("Value", entry.getValue())
                                .with("Key", entry.getKey()))
                .toList();
    }

    /// Returns whether an entry is that of a generic dictionary.
    public static boolean isPair(Row entry) {
        return entry.values().keySet().iterator().next().equals("Key");
    }

    /// Returns whether a value can stand for a name in a pipeline.
    public static boolean isName(@Nullable Object value) {
        return value instanceof String || value instanceof Reference || value instanceof EnumValue;
    }

    /// PowerShell's idea of true.
    public static boolean isTrue(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Boolean b -> b;
            case Number n -> n.doubleValue() != 0;
            case String s -> !s.isEmpty();
            case EnumValue member -> member.number() == null || member.value() != 0;
            case Collection<?> c
            when c.size() < 2 ->
                !c.isEmpty() && Budget.recursive(() -> isTrue(c.iterator().next()));
            default -> true;
        };
    }
}
