package io.faultline.course.export;

import io.faultline.course.classes.Member;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeMatrix;
import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// Writes grades in one of the export formats.
public final class GradeFiles {

    private GradeFiles() {}

    /// Returns the file for a matrix. A workbook also gets the results of the final exam.
    ///
    /// @param className its ASCII letters and digits become part of the file name
    /// @param country of whoever opens it, for a spreadsheet
    public static GradeExport write(
            String className,
            GradeMatrix matrix,
            List<FinalExamResult> finalExam,
            ExportShape shape,
            Locale country,
            Instant now) {
        var plain = Normalizer.normalize(className, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        var stem = plain.isEmpty() ? "grades" : "grades-" + plain;
        return switch (shape) {
            case WORKBOOK ->
                new GradeExport(
                        stem + ".xlsx",
                        GradeWorkbook.CONTENT_TYPE,
                        GradeWorkbook.write(className, matrix, finalExam, now),
                        matrix,
                        List.of());
            case SPREADSHEET -> csv(stem, SpreadsheetCsv.write(matrix, country), matrix, List.of());
            case CANVAS -> csv(stem + "-canvas", CanvasCsv.write(matrix), matrix, List.of());
            case MOODLE_BY_EMAIL, MOODLE_BY_ID_NUMBER, MOODLE_BY_USERNAME ->
                csv(stem + "-moodle", MoodleCsv.write(matrix, shape), matrix, MoodleCsv.leftOut(matrix, shape));
        };
    }

    private static GradeExport csv(String stem, String text, GradeMatrix matrix, List<Member> leftOut) {
        return new GradeExport(stem + ".csv", "text/csv;charset=utf-8", SpreadsheetCsv.bytes(text), matrix, leftOut);
    }
}
