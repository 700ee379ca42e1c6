package io.faultline.planning.inventory.reader.merge;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Chooses among the values of merged rows, and collects one warning for each kind of choice.
final class MergeNotes {
    private static final int MOST_VMS = 20;
    private static final int MOST_VALUES = 8;

    private final Map<String, Set<String>> vmsByMessage = new LinkedHashMap<>();
    private final UnaryOperator<String> quote;

    MergeNotes(UnaryOperator<String> quote) {
        this.quote = quote;
    }

    void add(String message, List<VmRow> rows, List<String> values) {
        vmsByMessage
                .computeIfAbsent(message, _ -> new LinkedHashSet<>())
                .add(quote.apply(rows.getFirst().vm().name())
                        + (values.isEmpty() ? "" : " (" + list(values, MOST_VALUES) + ")"));
    }

    <T extends Comparable<T>> @Nullable T largest(
            String field, List<VmRow> rows, Function<InventoryVm, @Nullable T> value, Function<T, String> format) {
        List<T> values = new ArrayList<>();
        for (VmRow row : rows) {
            T found = value.apply(row.vm());
            if (found != null) {
                values.add(found);
            }
        }
        List<String> shown = values.stream().distinct().map(format).toList();
        if (shown.size() > 1) {
            add("Merged rows differ in " + field + ". The largest value is used", rows, shown);
        }
        return values.isEmpty() ? null : Collections.max(values);
    }

    String first(String field, List<VmRow> rows, Function<InventoryVm, String> value) {
        List<String> values = rows.stream()
                .map(VmRow::vm)
                .map(value)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        if (values.size() > 1) {
            add(
                    "Merged rows differ in " + field + ". The first value is used",
                    rows,
                    values.stream().map(quote).toList());
        }
        return values.isEmpty() ? "" : values.getFirst();
    }

    void report(Consumer<String> warning) {
        vmsByMessage.forEach((message, vms) -> warning.accept(message + ": " + list(vms, MOST_VMS) + "."));
    }

    private static String list(Collection<String> values, int most) {
        return values.stream().limit(most).collect(Collectors.joining(", "))
                + (values.size() > most ? " and " + Units.count(values.size() - most) + " more" : "");
    }
}
