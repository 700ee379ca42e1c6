package io.faultline.course.export;

import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/// Writes rows of cells. A text that a spreadsheet would take for a formula gets an apostrophe in front:
/// names and titles come from strangers, and whoever opens the file must not run what they wrote (CWE-1236).
/// Numbers are our own.
final class Sheet {

    private static final String FORMULA_SIGN = "[=+\\-@＝＋－＠]";

    private static final Pattern FORMULA =
            Pattern.compile("^[\\s\\p{Z}\\p{Cf}]*" + FORMULA_SIGN + ".*|^[\\t\\r\\n].*", Pattern.DOTALL);

    /// A spreadsheet that expects semicolons or tabs starts a new cell inside a comma-separated value, quoted or
    /// not.
    private static final Pattern INNER_FORMULA = Pattern.compile("(?<=[;\\t\\r\\n])(?=\"*" + FORMULA_SIGN + ")");

    private static final String MONTH = "(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?"
            + "|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?)";

    /// Numbers, times, dates and truth values, except short whole numbers, which a spreadsheet shows unchanged.
    private static final Pattern CONVERTED = Pattern.compile("(?i)(?!(0|[1-9]\\d{0,10})$)"
            + "([($€£.]?\\d[\\d.,:/ -]*(e[+-]?\\d+|[%)€]|[ap]m)?|true|false"
            + "|" + MONTH + "[- ]?\\d[\\d, -]*|\\d{1,2}[-. ]*" + MONTH + "[\\d -]*)");

    private final StringBuilder text = new StringBuilder();
    private final CSVPrinter printer;

    Sheet() {
        this(',');
    }

    /// @param separator stands between the cells
    Sheet(char separator) {
        try {
            printer = new CSVPrinter(
                    text, CSVFormat.DEFAULT.builder().setDelimiter(separator).get());
        } catch (IOException cannotBe) {
            throw new UncheckedIOException(cannotBe);
        }
    }

    void row(List<String> cells) {
        try {
            printer.printRecord(cells);
        } catch (IOException cannotBe) {
            throw new UncheckedIOException(cannotBe);
        }
    }

    static String text(String value) {
        var guarded = INNER_FORMULA.matcher(value).replaceAll("'");
        return FORMULA.matcher(value).matches() ? "'" + guarded : guarded;
    }

    /// The same sign by sign: a spreadsheet would make 7 of `007`, 1.2E+12 of a long number, and a day of `10-12`.
    static String exact(String value) {
        return CONVERTED.matcher(value).matches() ? "=\"" + value + "\"" : text(value);
    }

    /// Returns the points with two decimal places, or an empty text if there is no grade.
    static String points(GradeCell cell) {
        return cell.points()
                .map(points -> points.setScale(2, RoundingMode.HALF_UP).toPlainString())
                .orElse("");
    }

    /// Returns the headings of the columns that say whether each final exam is passed.
    static List<String> outcomeHeadings(GradeMatrix matrix, String suffix) {
        return matrix.finalExams().stream()
                .map(index -> text(matrix.columns().get(index).heading() + suffix))
                .toList();
    }

    static List<String> outcomes(GradeMatrix matrix, GradeMatrix.Row row) {
        return matrix.finalExams().stream()
                .map(index -> row.cells().get(index).outcome().orElseThrow().shortLabel())
                .toList();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
