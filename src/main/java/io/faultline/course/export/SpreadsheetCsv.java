package io.faultline.course.export;

import io.faultline.course.grades.GradeMatrix;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// For a double click: spreadsheets take the signs of their own country. Where numbers have a comma, a semicolon
/// stands between the cells.
public final class SpreadsheetCsv {

    private SpreadsheetCsv() {}

    /// Rows of texts.
    public static String write(List<List<String>> rows, Locale country) {
        var sheet = sheet(country);
        rows.forEach(row -> sheet.row(row.stream().map(Sheet::exact).toList()));
        return sheet.toString();
    }

    /// With the mark by which a spreadsheet knows the letters; Moodle and Canvas pass it over.
    public static byte[] bytes(String csv) {
        return ('\uFEFF' + csv).getBytes(StandardCharsets.UTF_8);
    }

    private static Sheet sheet(Locale country) {
        return new Sheet(point(country) == ',' ? ';' : ',');
    }

    private static char point(Locale country) {
        return DecimalFormatSymbols.getInstance(country).getDecimalSeparator();
    }

    static String write(GradeMatrix table, Locale country) {
        char point = point(country);
        var sheet = sheet(country);
        var heading = new ArrayList<>(List.of("Name", "ID number", "Username", "Email address", "Section"));
        table.columns().forEach(column -> heading.add(Sheet.exact(column.heading())));
        heading.addAll(Sheet.outcomeHeadings(table, " result"));
        sheet.row(heading);
        for (var row : table.rows()) {
            var identity = row.learner().identity();
            var cells = new ArrayList<>(List.of(
                    Sheet.exact(row.name()),
                    Sheet.exact(identity.studentId()),
                    Sheet.exact(identity.login()),
                    Sheet.exact(identity.email()),
                    Sheet.exact(identity.section())));
            row.cells().forEach(cell -> cells.add(Sheet.points(cell).replace('.', point)));
            cells.addAll(Sheet.outcomes(table, row));
            sheet.row(cells);
        }
        return sheet.toString();
    }
}
