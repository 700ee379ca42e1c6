package io.faultline.console;

import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a query answers.
///
/// @param columns heads
/// @param cells   a list for each row, as people read them
/// @param values  the same for programs: by property name, in order, numbers as numbers
/// @param right   columns of numbers, which stand on the right
/// @param widths  the fixed width of each column in a text table; 0 to fit its contents
/// @param errors  what went wrong beside it, as a host that does not answer
public record Rows(
        List<String> columns,
        List<List<String>> cells,
        List<SequencedMap<String, @Nullable Object>> values,
        List<Boolean> right,
        List<Integer> widths,
        Format format,
        List<ShellError> errors)
        implements Reply {

    /// The only key in [#values] of a row that is a single value, such as a date, and not an object.
    public static final String SCALAR = "(value)";

    /// How it is shown.
    public enum Format {
        /// Not decided yet.
        AUTO,
        TABLE,
        LIST,
        /// The values of one property, without its name.
        VALUES,
        /// The findings of tests, by categories.
        REPORT
    }

    /// Whether it is read as a text, and not as a table.
    public boolean isText() {
        return format == Format.REPORT || format == Format.VALUES && errors.isEmpty();
    }

    public boolean isEmpty() {
        return cells.isEmpty();
    }

    /// Returns the number of characters in its cells, counting at least one for each.
    public long characters() {
        long characters = 0;
        for (List<String> row : cells) {
            for (String cell : row) {
                characters += cell.length() + 1L;
            }
        }
        return characters;
    }

    /// As the console prints it.
    public String text() {
        return switch (format) {
            case LIST -> TableText.list(this);
            case REPORT -> ReportText.of(this);
            case VALUES -> cells.stream().map(List::getFirst).collect(Collectors.joining("\n"));
            case AUTO, TABLE -> TableText.table(this);
        };
    }
}
