package io.faultline.course.export;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// For Canvas's gradebook upload: five columns about the person, then one for each assignment, and a second
/// line with what each is worth. Canvas finds people by its ID, the SIS IDs, or the name, and an assignment
/// by the number in brackets behind its title (`lib/gradebook_importer.rb`). The number is Canvas's own: with
/// one of ours there, the grades could land in a column of somebody else, so it is written only where an
/// instructor has said it. Without it Canvas goes by the title, and offers to make a new column.
///
/// Canvas adds up points, so an assignment is worth 100 points for each unit of its weight. It ignores a last column
/// whose heading has "Final Grade".
final class CanvasCsv {

    private CanvasCsv() {}

    static String write(GradeMatrix table) {
        var sheet = new Sheet();
        var heading = new ArrayList<>(List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section"));
        var worth = new ArrayList<>(List.of("    Points Possible", "", "", "", ""));
        for (var column : table.columns()) {
            heading.add(Sheet.text(heading(column.heading(), column.assignment())));
            worth.add(maximum(column).stripTrailingZeros().toPlainString());
        }
        heading.addAll(Sheet.outcomeHeadings(table, " Final Grade"));
        table.finalExams().forEach(_ -> worth.add("(read only)"));
        sheet.row(heading);
        sheet.row(worth);
        for (var row : table.rows()) {
            var identity = row.learner().identity();
            var cells = new ArrayList<>(List.of(
                    Sheet.text(row.name()),
                    Sheet.text(identity.canvasId()),
                    Sheet.text(identity.studentId()),
                    Sheet.text(identity.login()),
                    Sheet.text(identity.section())));
            for (int i = 0; i < table.columns().size(); i++) {
                cells.add(points(table.columns().get(i), row.cells().get(i)));
            }
            cells.addAll(Sheet.outcomes(table, row));
            sheet.row(cells);
        }
        return sheet.toString();
    }

    static List<Member> findUnidentified(GradeMatrix table) {
        return table.rows().stream()
                .map(GradeMatrix.Row::learner)
                .filter(member -> Stream.of(
                                member.identity().canvasId(),
                                member.identity().studentId(),
                                member.identity().login())
                        .allMatch(String::isEmpty))
                .toList();
    }

    private static BigDecimal maximum(GradeMatrix.Column column) {
        return column.maximum() == 0
                ? BigDecimal.ZERO
                : column.assignment().weight().movePointRight(2);
    }

    /// A pending grade stays empty, as it is left out of the total.
    private static String points(GradeMatrix.Column column, GradeCell cell) {
        return cell.exactPoints()
                .filter(_ -> cell.status() != GradeCell.Status.TO_GRADE && column.maximum() > 0)
                .map(points -> points.multiply(maximum(column))
                        .divide(BigDecimal.valueOf(column.maximum()), 4, RoundingMode.HALF_UP)
                        .stripTrailingZeros())
                .map(points -> points.setScale(Math.max(2, points.scale())).toPlainString())
                .orElse("");
    }

    private static String heading(String title, Assignment column) {
        var plain = title.replaceAll("\\((\\d+)\\)\\s*$", "[$1]");
        return column.canvasId().isEmpty() ? plain : plain + " (" + column.canvasId() + ")";
    }
}
