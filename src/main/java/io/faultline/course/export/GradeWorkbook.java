package io.faultline.course.export;

import io.faultline.course.classes.Member;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Writes grades with their weights and totals as an xlsx file. It has string and number cells, and no formulas.
final class GradeWorkbook {

    static final String CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    static final List<String> LEARNER_HEADINGS = List.of("Name", "ID number", "Username", "Email address", "Section");
    private static final List<String> TOTAL_HEADINGS =
            List.of("Total (%)", "Total is provisional", "Assignments counted", "Waiting for grading");
    private static final int FIRST_GRADE = LEARNER_HEADINGS.size();

    private static final int NOTICE_ROW = 0;
    private static final int MAXIMUM_ROW = 1;
    private static final int WEIGHT_ROW = 2;
    private static final int RELEASED_ROW = 3;
    private static final int HEADING_ROW = 4;

    private static final String HIGHLIGHT = "FAEDD5";

    /// Excel's limit for one cell.
    private static final int LONGEST_TEXT = 32_767;

    /// Excel reads `_x0041_` as the letter A unless the first underscore is escaped.
    private static final Pattern CHARACTER_ESCAPE = Pattern.compile("_(?=x\\p{XDigit}{4}_)");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Worksheet sheet;
    private final GradeMatrix matrix;
    private final int totalColumn;

    private GradeWorkbook(Worksheet sheet, GradeMatrix matrix) {
        this.sheet = sheet;
        this.matrix = matrix;
        totalColumn =
                FIRST_GRADE + matrix.columns().size() + matrix.finalExams().size();
    }

    static byte[] write(String className, GradeMatrix matrix, List<FinalExamResult> finalExam, Instant now) {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Faultline", "1.0")) {
            var grades = new GradeWorkbook(workbook.newWorksheet("Grades"), matrix);
            grades.writeHeader();
            int row = HEADING_ROW;
            for (var learner : matrix.rows()) {
                grades.writeLearner(++row, learner);
            }
            int exams = 0;
            for (var results : finalExam.stream()
                    .collect(Collectors.groupingBy(FinalExamResult::exam, LinkedHashMap::new, Collectors.toList()))
                    .values()) {
                FinalExamSheet.write(workbook.newWorksheet("Final exam" + (++exams == 1 ? "" : " " + exams)), results);
            }
            writeAbout(workbook.newWorksheet("About"), className, matrix, now);
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot write the grades", failure);
        }
        return bytes.toByteArray();
    }

    private void writeHeader() {
        text(sheet, NOTICE_ROW, 0, notice(matrix));
        if (!matrix.unreleased().isEmpty()) {
            sheet.style(NOTICE_ROW, 0).bold().fontColor("B02C0B").set();
        }
        text(sheet, MAXIMUM_ROW, 0, "Maximum points");
        text(sheet, WEIGHT_ROW, 0, "Weight");
        text(sheet, RELEASED_ROW, 0, "Released");
        var headings = new ArrayList<>(LEARNER_HEADINGS);
        for (var column : matrix.columns()) {
            int index = headings.size();
            headings.add(column.heading());
            sheet.value(MAXIMUM_ROW, index, column.maximum());
            sheet.value(WEIGHT_ROW, index, column.assignment().weight());
            text(sheet, RELEASED_ROW, index, column.assignment().isReleased() ? "Yes" : "No");
            sheet.style(RELEASED_ROW, index).horizontalAlignment("right").set();
        }
        matrix.finalExams()
                .forEach(index -> headings.add(matrix.columns().get(index).heading() + " result"));
        headings.addAll(TOTAL_HEADINGS);
        for (int column = 0; column < headings.size(); column++) {
            text(sheet, HEADING_ROW, column, headings.get(column));
            sheet.style(HEADING_ROW, column).bold().wrapText(true).set();
            sheet.width(column, column == 0 ? 32 : 18);
        }
        sheet.freezePane(1, HEADING_ROW + 1);
        sheet.setAutoFilter(HEADING_ROW, 0, HEADING_ROW + matrix.rows().size(), headings.size() - 1);
    }

    static void writeIdentity(Worksheet sheet, int row, Member learner) {
        var identity = learner.identity();
        var texts = List.of(
                learner.person().name(), identity.studentId(), identity.login(), identity.email(), identity.section());
        for (int column = 0; column < texts.size(); column++) {
            text(sheet, row, column, texts.get(column));
        }
    }

    private void writeLearner(int row, GradeMatrix.Row learner) {
        writeIdentity(sheet, row, learner.learner());
        var waiting = new ArrayList<String>();
        for (int i = 0; i < learner.cells().size(); i++) {
            var cell = learner.cells().get(i);
            int column = FIRST_GRADE + i;
            if (cell.points().isPresent()) {
                sheet.value(row, column, cell.points().get());
            } else if (cell.status() != GradeCell.Status.NOT_DUE) {
                sheet.value(row, column, cell.status().label());
                sheet.style(row, column).horizontalAlignment("right").set();
            }
            if (cell.status() == GradeCell.Status.TO_GRADE) {
                sheet.style(row, column).italic().fillColor(HIGHLIGHT).set();
                waiting.add(matrix.columns().get(i).heading());
            }
        }
        int outcomeColumn = FIRST_GRADE + learner.cells().size();
        for (String outcome : Sheet.outcomes(matrix, learner)) {
            text(sheet, row, outcomeColumn++, outcome);
        }
        var total = learner.total();
        total.percent().ifPresent(percent -> sheet.value(row, totalColumn, percent));
        sheet.style(row, totalColumn).bold().format("0.00").set();
        text(sheet, row, totalColumn + 1, total.provisional() ? "Yes" : "No");
        sheet.value(row, totalColumn + 2, total.counted());
        text(sheet, row, totalColumn + 3, String.join("; ", waiting));
    }

    private static void writeAbout(Worksheet about, String className, GradeMatrix matrix, Instant now) {
        var lines = List.of(
                List.of("Class", className),
                List.of("Exported", TIME.format(now)),
                List.of("Release", notice(matrix)),
                List.of(
                        "Total",
                        "The weighted average of the percentages of the exported assignments that count. "
                                + "It is a value, and does not change when you edit this workbook."),
                List.of("Missing", "Not started by the deadline. It counts as 0."),
                List.of("Overdue", "Started but not submitted by the deadline. It counts as 0 for now."),
                List.of("In progress, or empty", "Not yet due. It does not count."),
                List.of("Shaded points", "Answers wait for grading. The assignment does not count yet."),
                List.of("Provisional", "The learner has overdue work or answers that wait for grading."));
        for (int row = 0; row < lines.size(); row++) {
            text(about, row, 0, lines.get(row).getFirst());
            text(about, row, 1, lines.get(row).getLast());
            about.style(row, 0).bold().verticalAlignment("top").set();
            about.style(row, 1).wrapText(true).set();
        }
        about.width(0, 24);
        about.width(1, 100);
    }

    private static String notice(GradeMatrix matrix) {
        return matrix.unreleased().isEmpty()
                ? "All grades in this file are released."
                : "Contains unreleased grades: " + String.join("; ", matrix.unreleased());
    }

    /// The Text format keeps `007` and `=1+1` as text even after somebody edits the cell.
    static void text(Worksheet sheet, int row, int column, String value) {
        if (value.isEmpty()) {
            return;
        }
        var escaped = CHARACTER_ESCAPE.matcher(value).replaceAll("_x005F_");
        sheet.value(row, column, escaped.substring(0, Math.min(escaped.length(), LONGEST_TEXT)));
        // Excel can show more than 255 characters in the Text format as ####.
        if (value.length() <= 255) {
            sheet.style(row, column).format("@").set();
        }
    }
}
