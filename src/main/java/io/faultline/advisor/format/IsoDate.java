package io.faultline.advisor.format;

import io.faultline.source.YamlNode;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/// Reads the dates of scenarios and policies, which are written as `2027-06-30`.
public final class IsoDate {

    public static final String SUGGESTION = "Use year-month-day, such as 2027-06-30.";

    private IsoDate() {}

    /// Returns the date; empty if the text is not a calendar date with a four-digit year.
    public static Optional<LocalDate> parse(String text) {
        try {
            return Optional.of(text.strip())
                    .filter(date -> date.matches("\\d{4}-.*"))
                    .map(LocalDate::parse);
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    static Optional<LocalDate> read(YamlNode node) {
        Optional<LocalDate> date = parse(node.text());
        if (date.isEmpty() && node.isText()) {
            node.report(node.path() + " '" + node.text() + "' is not a date.", SUGGESTION);
        }
        return date;
    }
}
