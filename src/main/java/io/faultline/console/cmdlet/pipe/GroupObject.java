package io.faultline.console.cmdlet.pipe;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Span;
import io.faultline.console.values.Faults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// `Get-VM | Group-Object State`: what is alike, and how many there are.
final class GroupObject {
    private static final String TYPE = "Microsoft.PowerShell.Commands.GroupInfo";

    private GroupObject() {}

    static boolean isGroup(Row row) {
        return row.known().equals(TYPE);
    }

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "Group-Object",
                Module.UTILITY,
                "Groups objects that have the same value for a property.",
                "Get-VM | Group-Object State",
                (Body.Filter) GroupObject::apply,
                PipeCmdlets.property(),
                Parameter.flag("CaseSensitive", "Distinguishes upper and lower case."),
                Parameter.flag("NoElement", "Omits the members of each group from the results."),
                Parameter.flag("AsHashTable", "Returns the groups as a hashtable whose keys are the property values."),
                Parameter.flag("AsString", "Converts the hashtable keys to strings. "));
    }

    /// @param values those of the properties that its members share
    private record Group(List<@Nullable Object> values, List<@Nullable Object> members) {}

    private static Listing apply(Call call, Listing input) {
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        Map<Object, Group> groups = new TreeMap<>(
                call.has("CaseSensitive")
                        ? Compare.ORDER.thenComparing(Cells::text, Comparator.reverseOrder())
                        : Compare.ORDER);
        for (Row row : input.rows()) {
            if (chosen.isEmpty() && row.kind() == Kind.SELECTED) {
                throw Faults.notModelled("Grouping custom objects without -Property", new Span("", 0, 0));
            }
            List<@Nullable Object> values = Budget.track(
                    chosen.isEmpty()
                            ? Collections.singletonList(Objects.value(row))
                            : chosen.stream()
                                    .<@Nullable Object>map(one -> one.value(row))
                                    .toList());
            Object key = values.size() == 1
                    ? values.getFirst()
                    : Budget.scoped(() -> Cells.joined(values, ", ", Cells::text));
            String name = Cells.expanded(key);
            Budget.work(10L + name.length());
            groups.computeIfAbsent(
                            key instanceof Number && !call.has("AsString") ? key : name,
                            _ -> new Group(values, new ArrayList<>()))
                    .members()
                    .add(Objects.value(row));
        }
        if (call.has("AsHashTable")) {
            Map<Object, Object> table = new LinkedHashMap<>();
            groups.forEach((name, group) -> table.put(name, group.members()));
            return Listing.of(List.of(Objects.row(table)), input.errors());
        }
        List<Row> rows = new ArrayList<>();
        groups.forEach((name, group) -> {
            Row row = Row.of(Kind.SELECTED)
                    .with("Values", group.values())
                    .with("Count", group.members().size());
            rows.add((call.has("NoElement") ? row : row.with("Group", group.members()))
                    .with("Name", Cells.text(name))
                    .known(TYPE));
        });
        return Listing.of(rows, input.errors());
    }
}
