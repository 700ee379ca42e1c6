package io.faultline.console.cmdlet.pipe;

import io.faultline.console.Rows;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Column;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What stands after a pipe: choosing, sorting, counting and laying out.
public final class PipeCmdlets {
    private PipeCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                WhereObject.cmdlet(),
                SelectObject.cmdlet(),
                MeasureObject.cmdlet(),
                GroupObject.cmdlet(),
                GetMember.cmdlet(),
                ForEachObject.cmdlet(),
                ConvertTo.json(),
                ConvertTo.csv(),
                ConvertTo.file(),
                ConvertFrom.csv(),
                JsonReader.cmdlet(),
                ConvertToHtml.cmdlet(),
                TextCmdlets.selectString(),
                JoinString.cmdlet(),
                TextCmdlets.splitPath(),
                TextCmdlets.joinPath(),
                TextCmdlets.unique(),
                GetRandom.cmdlet(),
                TextCmdlets.culture(),
                ConvertFrom.stringData(),
                CredentialCmdlets.secureString(),
                CredentialCmdlets.credential(),
                Cmdlet.of(
                        "Sort-Object",
                        Module.UTILITY,
                        "Sorts objects by property values.",
                        "Get-VM | Sort-Object Uptime -Descending",
                        (Body.Filter) PipeCmdlets::sorted,
                        property(),
                        Parameter.flag("CaseSensitive", "Distinguishes upper and lower case."),
                        Parameter.flag("Descending", "Sorts in descending order."),
                        Parameter.whole("Top", 1, Integer.MAX_VALUE, "Returns only the first objects (PowerShell 7)."),
                        Parameter.whole(
                                "Bottom", 1, Integer.MAX_VALUE, "Returns only the last objects (PowerShell 7)."),
                        Parameter.flag("Stable", "Keeps equal objects in order, as this simulator always does."),
                        Parameter.flag("Unique", "Removes duplicates from the results.")),
                Cmdlet.of(
                        "Format-Table",
                        Module.UTILITY,
                        "Formats the output as a table.",
                        "Get-ClusterNode | Format-Table Name, State",
                        (Body.Filter) (call, input) -> grouped(call, input, Rows.Format.TABLE),
                        property(),
                        Parameter.expression(
                                "GroupBy", "Displays a separate table for each value of the specified property."),
                        Parameter.flag("HideTableHeaders", "Omits the column headings."),
                        Parameter.flag("AutoSize", "Adjusts the column widths to fit the data."),
                        Parameter.flag(
                                "Wrap", "Displays long text in full. This simulator widens the column to do so.")),
                Cmdlet.of(
                        "Format-List",
                        Module.UTILITY,
                        "Formats the output as a list, with each property on a separate line.",
                        "Get-Cluster | Format-List *",
                        (Body.Filter) (call, input) -> grouped(call, input, Rows.Format.LIST),
                        property(),
                        Parameter.expression("GroupBy", "Displays a heading for each value of the specified property."),
                        Parameter.flag(
                                "Force",
                                "Includes hidden properties. This parameter has no effect in this simulator.")));
    }

    static Parameter property() {
        return Parameter.expression("Property", "Specifies the property names. Wildcards are permitted.")
                .at(0);
    }

    /// Without heads, or with more of them, it is a text.
    private static Listing grouped(Call call, Listing input, Rows.Format format) {
        if (!call.has("GroupBy") && !call.has("HideTableHeaders")) {
            return laidOut(call, input, format);
        }
        List<Chosen> by = Chosen.of(call, "GroupBy", input);
        Map<String, List<Row>> groups = new LinkedHashMap<>();
        for (Row row : input.rows()) {
            String name = by.isEmpty()
                    ? ""
                    : "\n   " + by.getFirst().label() + ": "
                            + Cells.text(by.getFirst().value(row)) + "\n\n";
            groups.computeIfAbsent(Budget.track(name), _ -> new ArrayList<>()).add(row);
        }
        List<Row> texts = new ArrayList<>();
        groups.forEach((name, rows) -> {
            String table = laidOut(call, input.with(rows), format).show().text();
            String shown = call.has("HideTableHeaders") ? table.replaceFirst(".*\n.*\n", "") : table;
            texts.add(Objects.row(name + shown));
        });
        return Listing.of(texts, input.errors());
    }

    private static Listing laidOut(Call call, Listing given, Rows.Format format) {
        Listing listing = withColumns(call, given, format);
        if (!call.has("Wrap") || listing.rows().isEmpty()) {
            return listing;
        }
        Row first = listing.rows().getFirst();
        List<Column> columns = listing.columns().isEmpty() && Cells.isCustom(first) ? every(first) : listing.columns();
        return listing.shown(columns.stream().map(Column::wrapping).toList(), format);
    }

    private static Listing withColumns(Call call, Listing given, Rows.Format format) {
        Listing input = given.opened();
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        List<Column> columns = input.rows().isEmpty()
                ? List.of()
                : sized(call, chosen, input.rows().getFirst());
        if (chosen.stream().anyMatch(one -> one.block() != null)) {
            return input.with(Chosen.rows(input.rows(), chosen))
                    .shown(call.has("Wrap") ? fitting(columns) : columns, format);
        }
        if (columns.isEmpty() && (call.has("AutoSize") || call.has("Wrap"))) {
            Listing view = DefaultViews.apply(input);
            return view.shown(fitting(view.columns()), format);
        }
        boolean all =
                columns.isEmpty() && format == Rows.Format.LIST && !input.rows().isEmpty();
        return input.shown(
                all ? every(input.rows().getFirst()) : columns.isEmpty() ? input.columns() : columns, format);
    }

    /// Widths count only if the first column has one. The columns without one then share the rest of the window,
    /// whose width is unknown here; that makes no difference to a last column that is aligned to the left.
    private static List<Column> sized(Call call, List<Chosen> chosen, Row first) {
        List<Column> columns = chosen.stream().map(Chosen::column).toList();
        if (columns.isEmpty() || columns.getFirst().width() == 0 || call.has("AutoSize")) {
            return fitting(columns);
        }
        Column last = columns.getLast();
        if (columns.subList(0, columns.size() - 1).stream().anyMatch(one -> one.width() == 0)
                || (last.width() == 0
                        && java.util.Objects.requireNonNullElseGet(
                                last.rightAligned(), () -> chosen.getLast().value(first) instanceof Number))) {
            throw Faults.notModelled("A table in which only some columns have a Width", new Span("", 0, 0));
        }
        return columns;
    }

    private static List<Column> fitting(List<Column> columns) {
        return columns.stream()
                .map(one -> new Column(one.label(), one.property(), one.divisor(), one.rightAligned(), 0))
                .toList();
    }

    private static List<Column> every(Row row) {
        return row.kind() == Kind.ENTRY
                ? List.of(Column.of(Objects.isPair(row) ? "Key" : "Name"), Column.of("Value"))
                : row.values().keySet().stream().map(Column::of).toList();
    }

    private static Listing sorted(Call call, Listing input) {
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        List<Keyed> keyed = input.rows().stream()
                .map(row -> new Keyed(row, keys(row, chosen)))
                .toList();
        List<Boolean> descending = chosen.isEmpty()
                ? List.of(call.has("Descending"))
                : chosen.stream()
                        .map(one -> java.util.Objects.requireNonNullElse(one.descending(), call.has("Descending")))
                        .toList();
        Comparator<Keyed> order = (left, right) -> compare(left, right, descending, call.has("CaseSensitive"));
        List<Row> rows = new ArrayList<>();
        Keyed previous = null;
        for (Keyed next : keyed.stream().sorted(order).toList()) {
            if (!call.has("Unique") || previous == null || order.compare(previous, next) != 0) {
                rows.add(next.row());
                previous = next;
            }
        }
        if (Stream.of("Top", "Bottom", "Stable").filter(call::has).count() > 1) {
            throw call.oneSet();
        }
        int end = Math.min(rows.size(), call.number("Top").orElse(rows.size()).intValue());
        int start = Math.max(0, end - call.number("Bottom").orElse(end).intValue());
        return input.with(rows.subList(start, end));
    }

    /// An object with its sort keys, which are evaluated once.
    private record Keyed(Row row, List<@Nullable Object> keys) {}

    private static List<@Nullable Object> keys(Row row, List<Chosen> chosen) {
        return Budget.track(
                chosen.isEmpty()
                        ? Collections.singletonList(whole(row))
                        : chosen.stream()
                                .<@Nullable Object>map(one -> one.value(row))
                                .toList());
    }

    private static int compare(Keyed left, Keyed right, List<Boolean> descending, boolean cased) {
        Budget.work(2);
        for (int i = 0; i < descending.size(); i++) {
            Object first = (descending.get(i) ? right : left).keys().get(i);
            Object second = (descending.get(i) ? left : right).keys().get(i);
            int order = compareKeys(first, second);
            if (order == 0 && cased && first instanceof String one && second instanceof String other) {
                order = other.compareTo(one); // lower case comes first
            }
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /// PowerShell compares a number with a string as numbers or as strings, depending on which its algorithm takes
    /// first. The order is certain only if the string is empty or begins with a letter.
    private static int compareKeys(@Nullable Object first, @Nullable Object second) {
        if (first instanceof String && second instanceof Number) {
            return -Integer.signum(compareKeys(second, first));
        }
        if (first instanceof Number && second instanceof String text) {
            if (!text.isEmpty() && !Character.isLetter(text.charAt(0))) {
                throw Faults.notModelled(
                        "Sorting numbers together with strings such as '" + text + "'", new Span("", 0, 0));
            }
            return text.isEmpty() ? 1 : -1;
        }
        return Compare.ORDER.compare(first, second);
    }

    /// A value itself, an object by its name.
    private static @Nullable Object whole(Row row) {
        Object value = Objects.value(row);
        return value instanceof Row ? row.name() : value;
    }
}
