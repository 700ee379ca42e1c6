package io.faultline.planning.report.text;

import java.util.List;
import java.util.Optional;

/// Fits a record into an answer by leaving out generated sections, which its link reproduces.
public final class RecordShortener {

    /// The longest answer that an attempt stores.
    static final int LIMIT = 20_000;

    private static final List<String> DISPENSABLE = List.of(
            "Sources",
            "Options",
            "Sizing",
            "Assumptions",
            "Requirements and results",
            "Weakest points",
            "Design",
            "Rule trace",
            "Notes on the purchases",
            "Options considered");

    private RecordShortener() {}

    /// Returns nothing if the record is too long even without them.
    public static Optional<String> fit(String markdown) {
        String text = markdown;
        for (String title : DISPENSABLE) {
            int start = text.indexOf("\n## " + title + "\n");
            if (text.length() > LIMIT && start >= 0) {
                int end = text.indexOf("\n## ", start + 1);
                text = text.substring(0, start) + (end < 0 ? "" : text.substring(end));
            }
        }
        return text.length() > LIMIT ? Optional.empty() : Optional.of(text);
    }
}
