package io.faultline.planning.inventory.reader;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the date of an export. One in which day and month could be exchanged stays unknown.
final class ExportDates {

    private static final LocalDate EXCEL_DAY_ZERO = LocalDate.of(1899, 12, 30);
    private static final Pattern YEAR_FIRST = Pattern.compile("(20\\d\\d)[-/.](\\d\\d?)[-/.](\\d\\d?)");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(20\\d\\d)");
    private static final Pattern RVTOOLS_NAME = Pattern.compile("(?i)RVTools_export_[a-z]+_(.*)");

    private ExportDates() {}

    /// Reads the name that RVTools gives its workbook or folder.
    static Optional<LocalDate> inFileName(String name) {
        Matcher stamped = RVTOOLS_NAME.matcher(name);
        return stamped.find() ? inCell(stamped.group(1)) : Optional.empty();
    }

    static Optional<LocalDate> inCell(String text) {
        Matcher first = YEAR_FIRST.matcher(text);
        Matcher last = YEAR_LAST.matcher(text);
        if (text.matches("[3-6]\\d{4}(\\.\\d+)?")) {
            return Optional.of(EXCEL_DAY_ZERO.plusDays(Integer.parseInt(text.substring(0, 5))));
        } else if (first.lookingAt()) {
            return date(first.group(1), first.group(2), first.group(3));
        } else if (!last.lookingAt()) {
            return Optional.empty();
        }
        Optional<LocalDate> dayFirst = date(last.group(4), last.group(3), last.group(1));
        Optional<LocalDate> monthFirst = date(last.group(4), last.group(1), last.group(3));
        if (last.group(2).equals(".") || monthFirst.isEmpty() || dayFirst.equals(monthFirst)) {
            return dayFirst;
        }
        return dayFirst.isEmpty() ? monthFirst : Optional.empty();
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        try {
            return Optional.of(LocalDate.of(Integer.parseInt(year), Integer.parseInt(month), Integer.parseInt(day)));
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }
}
