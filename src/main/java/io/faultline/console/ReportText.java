package io.faultline.console;

import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;

/// A validation report as one reads it: what passed is counted, what is wrong comes with its cause and what mends it.
/// Rows are category, test, result, note and fix.
final class ReportText {
    private static final int WIDTH = 92;
    private static final String SUCCESS = "Success";

    private ReportText() {}

    static String of(Rows report) {
        List<String> lines = new ArrayList<>();
        for (String category :
                report.cells().stream().map(List::getFirst).distinct().toList()) {
            lines.add(category);
            List<List<String>> rows = report.cells().stream()
                    .filter(row -> row.getFirst().equals(category))
                    .toList();
            long passed =
                    rows.stream().filter(row -> row.get(2).equals(SUCCESS)).count();
            if (passed > 0) {
                lines.add("  " + SUCCESS + "  " + passed + (passed == 1 ? " test" : " tests"));
            }
            rows.stream().filter(row -> !row.get(2).equals(SUCCESS)).forEach(row -> finding(row, lines));
        }
        lines.add("");
        lines.add(count(report, "Warning", "warning") + ", " + count(report, "Failed", "failed test") + ".");
        return String.join("\n", lines);
    }

    private static void finding(List<String> row, List<String> lines) {
        String result = row.get(2);
        lines.add("  " + result + " ".repeat(Math.max(1, 9 - result.length())) + row.get(1));
        wrap(row.get(3), lines);
        if (!row.get(4).isEmpty()) {
            wrap("Fix: " + row.get(4), lines);
        }
    }

    private static String count(Rows report, String result, String word) {
        long count =
                report.cells().stream().filter(row -> row.get(2).equals(result)).count();
        return Plural.of(count, word);
    }

    private static void wrap(String text, List<String> lines) {
        String margin = " ".repeat(11);
        StringBuilder line = new StringBuilder(margin);
        for (String word : text.split(" ", -1)) {
            if (line.length() + word.length() > WIDTH && line.length() > margin.length()) {
                lines.add(line.toString().stripTrailing());
                line = new StringBuilder(margin);
            }
            line.append(word).append(' ');
        }
        lines.add(line.toString().stripTrailing());
    }
}
