package io.faultline.course.export;

import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// For Moodle's "Import: CSV file". It gives every new grade item a maximum of 100, so the file has the weighted
/// total as its only grade. Whoever imports maps one column to the user, so the headings are Moodle's own words.
/// A row without the mapped value would be taken for the person before it or stop the whole import
/// (`grade/import/csv/classes/load_data.php`): such people are left out and named.
final class MoodleCsv {

    private MoodleCsv() {}

    static List<Member> leftOut(GradeMatrix table, ExportShape shape) {
        return table.rows().stream()
                .map(GradeMatrix.Row::learner)
                .filter(member -> key(shape).apply(member.identity()).isEmpty())
                .toList();
    }

    static String write(GradeMatrix table, ExportShape shape) {
        var sheet = new Sheet();
        var heading = new ArrayList<>(List.of("ID number", "Username", "Email address", "Name", "Total"));
        heading.addAll(Sheet.outcomeHeadings(table, " result"));
        sheet.row(heading);
        for (var row : table.rows()) {
            var identity = row.learner().identity();
            if (!key(shape).apply(identity).isEmpty()) {
                var cells = new ArrayList<>(List.of(
                        Sheet.text(identity.studentId()),
                        Sheet.text(identity.login()),
                        Sheet.text(identity.email()),
                        Sheet.text(row.name())));
                cells.add(total(row));
                cells.addAll(Sheet.outcomes(table, row));
                sheet.row(cells);
            }
        }
        return sheet.toString();
    }

    /// A total is not final while a grade is pending, and Moodle could not tell.
    private static String total(GradeMatrix.Row row) {
        boolean pending = row.cells().stream().anyMatch(cell -> cell.status() == GradeCell.Status.TO_GRADE);
        return row.total()
                .percent()
                .filter(_ -> !pending)
                .map(BigDecimal::toPlainString)
                .orElse("");
    }

    private static Function<Identity, String> key(ExportShape shape) {
        return switch (shape) {
            case MOODLE_BY_ID_NUMBER -> Identity::studentId;
            case MOODLE_BY_USERNAME -> Identity::login;
            case MOODLE_BY_EMAIL, CANVAS, SPREADSHEET, WORKBOOK -> Identity::email;
        };
    }
}
