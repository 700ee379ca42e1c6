package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One object of a result: its properties with raw values, so that numbers compare as numbers.
///
/// @param values by the property's name, in order; enumerations as their words
/// @param known  name by which it goes on through a pipe, where the one that it shows could be another's; else empty
public record Row(Kind kind, Map<String, @Nullable Object> values, String known) implements ValueHolder {

    private static final String NAME = ".Name";
    private static final List<String> NAMES =
            List.of("Name", "VMName", "NodeAddress", "FriendlyName", "TaskName", "Cluster");

    public static Row of(Kind kind) {
        Budget.allocate(SizeEstimator.ROW_BYTES);
        return Budget.hold(new Row(kind, new LinkedHashMap<>(), ""));
    }

    /// For the one who builds it.
    public Row with(String name, @Nullable Object value) {
        Budget.read(name.length());
        Budget.allocate(SizeEstimator.ENTRY_BYTES
                + (value instanceof String ? SizeEstimator.shallow(value) : SizeEstimator.SCALAR_BYTES));
        values.put(name, value instanceof Enum<?> e ? e.toString() : value);
        return this;
    }

    /// The same object, which a pipe knows by this name.
    public Row known(String name) {
        return new Row(kind, values, name);
    }

    /// What the next cmdlet is told.
    public String handle() {
        return known.isEmpty() ? name() : known;
    }

    public String name() {
        for (String property : NAMES) {
            if (values.containsKey(property)) {
                Object name = values.get(property);
                return name instanceof Row || name instanceof Collection<?> || name instanceof Map<?, ?>
                        ? Budget.recursive(() -> Cells.text(name))
                        : name == null ? "" : name.toString();
            }
        }
        return "";
    }

    /// The property's name as it is spelled here; null when there is none. Objects are shown by their names, so
    /// `OwnerNode.Name` is what `OwnerNode` shows.
    public @Nullable String spelled(String property) {
        Budget.work(1 + property.length() / 16);
        if (values.containsKey(property)) {
            return property;
        }
        int end = property.length() - NAME.length();
        boolean inner = end > 0 && property.regionMatches(true, end, NAME, 0, NAME.length());
        return find(inner ? property.substring(0, end) : property);
    }

    private @Nullable String find(String property) {
        Budget.work(4 + values.size() * (1L + property.length() / 32) / 2);
        String head = kind.property() + ".";
        boolean under = property.regionMatches(true, 0, head, 0, head.length());
        String name = under ? property.substring(head.length()) : property;
        return values.keySet().stream()
                .filter(k -> k.equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }

    public @Nullable Object get(String property) {
        String name = spelled(property);
        return name == null ? null : values.get(name);
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(known);
        values.forEach((name, property) -> {
            // Short property names are shared by all objects of a kind.
            if (name.length() >= SizeEstimator.SHORT_STRING) {
                visitor.accept(name);
            }
            visitor.accept(property);
        });
    }

    @Override
    public long ownBytes() {
        return SizeEstimator.shallow(values);
    }
}
