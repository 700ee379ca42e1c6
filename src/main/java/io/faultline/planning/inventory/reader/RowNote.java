package io.faultline.planning.inventory.reader;

import io.faultline.units.Units;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A note on the rows of a table that have the same problem in the same column.
///
/// @param column  quoted; empty for a problem of the whole row
/// @param message describes the first row
/// @param rows    the first row numbers
/// @param values  the first distinct values, quoted; empty if the message quotes none
record RowNote(String table, String column, String message, int count, List<Integer> rows, List<String> values) {

    private static final int MOST_LISTED = 5;

    static RowNote of(String table, int row, String column, String message, List<String> values) {
        return new RowNote(table, column, message, 1, List.of(row), values);
    }

    RowNote plus(RowNote later) {
        return new RowNote(
                table, column, message, count + later.count, first(rows, later.rows), first(values, later.values));
    }

    private static <T> List<T> first(List<T> earlier, List<T> later) {
        return Stream.concat(earlier.stream(), later.stream())
                .distinct()
                .limit(MOST_LISTED)
                .toList();
    }

    String text() {
        String place = count == 1
                ? "row " + rows.getFirst()
                : Units.count(count) + " rows ("
                        + rows.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + (count > rows.size() ? ", …)" : ")");
        String others = values.size() > 1
                ? " The same applies to " + String.join(", ", values.subList(1, values.size())) + "."
                : "";
        return table + ", " + place + (column.isEmpty() ? "" : ", column " + column) + ": " + message + others;
    }
}
