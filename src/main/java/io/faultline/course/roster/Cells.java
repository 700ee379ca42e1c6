package io.faultline.course.roster;

import io.faultline.source.Problem;
import io.faultline.source.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

/// Cuts text into rows of cells. Which sign stands between the cells is seen in the first lines: the one that makes
/// the most known headings of one of them, else the one that most of them have.
final class Cells {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    private Cells() {}

    static char separator(List<String> firstLines) {
        ToLongFunction<Character> headings = sign -> firstLines.stream()
                .flatMap(line -> parse(line, sign, new Problems()).stream())
                .mapToLong(Row::headings)
                .max()
                .orElse(0);
        ToLongFunction<Character> cut = sign ->
                firstLines.stream().filter(line -> line.indexOf(sign) > 0).count();
        return SEPARATORS.stream()
                .max(Comparator.comparingLong(headings)
                        .thenComparingLong(cut)
                        .thenComparing(sign -> sign == '\t' && cut.applyAsLong(sign) > 0)
                        .thenComparing(Comparator.comparing(SEPARATORS::indexOf).reversed()))
                .orElseThrow();
    }

    /// All rows that are not blank, up to the first that cannot be read. Lines that were saved as one quoted cell
    /// each, as after a table was opened in a spreadsheet of another country, are cut once more.
    static List<Row> parse(String text, char separator, Problems problems) {
        var rows = cut(text, separator, problems);
        if (rows.stream().anyMatch(row -> row.cells().size() > 1) || text.indexOf('"') < 0) {
            return rows;
        }
        var again = rows.stream()
                .flatMap(row -> cut(row.cell(0), separator, new Problems()).stream()
                        .limit(1)
                        .map(inner -> new Row(row.line(), inner.cells())))
                .toList();
        return again.stream().anyMatch(row -> row.headings() > 1) ? again : rows;
    }

    private static List<Row> cut(String text, char separator, Problems problems) {
        var format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreEmptyLines(false)
                .setTrim(true)
                .get();
        var rows = new ArrayList<Row>();
        int line = 1;
        try (var parser = CSVParser.parse(text, format)) {
            var records = parser.iterator();
            while (records.hasNext()) {
                var row = new Row(line, records.next().toList());
                if (!row.isBlank()) {
                    rows.add(row);
                }
                line = (int) parser.getCurrentLineNumber() + 1;
            }
        } catch (IOException | UncheckedIOException | IllegalStateException broken) {
            problems.add(
                    Problem.at(RosterText.FILE, line, "", "The columns cannot be separated from this row on.")
                            .maybe(
                                    "Check this row for a quotation mark (\") that is not closed or is followed by other text."));
        }
        return rows;
    }
}
