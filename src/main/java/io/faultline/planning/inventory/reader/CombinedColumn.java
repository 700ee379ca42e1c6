package io.faultline.planning.inventory.reader;

import io.faultline.source.table.SourceTable;
import io.faultline.source.table.TableRow;
import io.faultline.source.table.TextTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Divides a column such as `vCPU / RAM / Disk` into one column for each value.
final class CombinedColumn {
    private static final Pattern HEADING = Pattern.compile(
            "(?i)(v?cpus?|cores) ?/ ?(ram|memory)( \\(?[mg]i?b\\)?)?( ?/ ?(disk|storage)( \\(?[mgt]i?b\\)?)?)?");

    private CombinedColumn() {}

    /// Returns the same table if it has no such column, or has another one for memory.
    static MappedTable divide(MappedTable table) {
        List<String> titles = table.header().titles();
        Optional<String> heading =
                titles.stream().filter(HEADING.asMatchPredicate()).findFirst();
        if (heading.isEmpty() || table.proposal().has(VmField.MEMORY)) {
            return table;
        }
        int column = titles.indexOf(heading.get());
        int parts = heading.get().split("/", -1).length;
        SourceTable source = table.source();
        var divided = new SourceTable(
                source.label(),
                source.name(),
                source.delimited(),
                source.hidden(),
                (receiver, unreadable) ->
                        source.rows().scan(row -> receiver.test(divide(row, column, parts)), unreadable));
        return MappedTable.of(divided, divided.head()).orElse(table);
    }

    private static TableRow divide(TableRow row, int column, int parts) {
        String text = row.text(column);
        String[] values = text.split("/", -1);
        boolean fits = values.length == parts;
        // A lone number could be any of the values, so it must not be readable as one.
        String unclear = (TableCursor.isPlaceholder(text) || TextTables.isRule(text)) ? "" : text + " / ?";
        List<Object> cells = new ArrayList<>();
        for (int at = 0; at < row.size(); at++) {
            if (at == column) {
                IntStream.range(0, parts).forEach(part -> cells.add(fits ? values[part] : unclear));
            } else {
                cells.add(row.value(at));
            }
        }
        return TableRow.of(row.number(), cells);
    }
}
