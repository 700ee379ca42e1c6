package io.faultline.console.rows;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Rows with raw values become the plain values that leave the room: texts for people, values for programs.
final class Rendering {
    private Rendering() {}

    static Rows of(List<Row> rows, List<Column> all, Rows.Format format, List<ShellError> errors) {
        List<Column> columns = all.stream().filter(Column::isShown).toList();
        List<List<String>> cells = new ArrayList<>();
        List<SequencedMap<String, @Nullable Object>> values = new ArrayList<>();
        int[] widths = new int[columns.size()];
        for (Row row : rows) {
            List<String> line = Budget.scoped(
                    () -> columns.stream().map(c -> Budget.track(cell(row, c))).toList());
            cells.add(line);
            Arrays.setAll(widths, i -> Math.max(widths[i], line.get(i).length()));
            SequencedMap<String, @Nullable Object> raw = new LinkedHashMap<>();
            all.forEach(c -> raw.put(c.property(), Cells.plain(row.get(c.property()))));
            Budget.allocate(SizeEstimator.shallow(raw));
            Budget.hold(new Row(row.kind(), raw, ""));
            values.add(raw);
        }
        List<String> labels = columns.stream().map(Column::label).toList();
        Budget.padded(paddedSize(labels, cells, widths, format));
        List<Boolean> right = columns.stream()
                .map(c -> !rows.isEmpty()
                        && rows.stream()
                                .allMatch(r -> r.get(c.property()) instanceof Number
                                        && !r.kind().isLeft()))
                .toList();
        return new Rows(labels, cells, values, right, format, errors);
    }

    private static String cell(Row row, Column column) {
        Object value = row.get(column.property());
        return value instanceof Map<?, ?> table ? Cells.text(table.keySet()) : Cells.text(value, column.divisor());
    }

    /// A table pads every cell to the widest of its column, and a list pads every label to the longest.
    private static long paddedSize(List<String> labels, List<List<String>> cells, int[] widths, Rows.Format format) {
        if (format == Rows.Format.TABLE) {
            return cells.size()
                    * IntStream.range(0, widths.length)
                            .mapToLong(i -> Math.max(widths[i], labels.get(i).length()) + 1L)
                            .sum();
        }
        long label = labels.stream().mapToLong(String::length).max().orElse(0);
        return cells.stream()
                .flatMap(List::stream)
                .mapToLong(cell -> label + cell.length())
                .sum();
    }
}
