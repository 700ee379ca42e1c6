package io.faultline.console;

import io.faultline.console.budget.Budget;
import java.util.ArrayList;
import java.util.List;

/// Rows in PowerShell's two layouts, Format-Table -AutoSize and Format-List.
final class TableText {
    private TableText() {}

    static String table(Rows rows) {
        if (rows.isEmpty()) {
            return "";
        }
        List<Integer> widths = new ArrayList<>();
        for (int c = 0; c < rows.columns().size(); c++) {
            int width = rows.columns().get(c).length();
            for (List<String> row : rows.cells()) {
                width = row.get(c).lines().mapToInt(String::length).reduce(width, Math::max);
            }
            widths.add(
                    rows.widths().get(c) > 0
                            ? Math.max(
                                    rows.widths().get(c), rows.columns().get(c).length())
                            : width);
        }
        List<String> lines = new ArrayList<>();
        lines.add(line(rows.columns(), widths, rows.right()));
        lines.add(line(rows.columns().stream().map(c -> "-".repeat(c.length())).toList(), widths, rows.right()));
        for (List<String> row : rows.cells()) {
            List<List<String>> parts =
                    row.stream().map(cell -> cell.lines().toList()).toList();
            int height = parts.stream().mapToInt(List::size).reduce(1, Math::max);
            for (int i = 0; i < height; i++) {
                lines.add(line(across(parts, i), widths, rows.right()));
            }
        }
        return String.join("\n", lines);
    }

    /// Returns one line of each cell.
    private static List<String> across(List<List<String>> cells, int line) {
        Budget.work(line == 0 ? 0 : cells.size());
        return cells.stream()
                .map(cell -> line < cell.size() ? cell.get(line) : "")
                .toList();
    }

    static String list(Rows rows) {
        int width = rows.columns().stream().mapToInt(String::length).max().orElse(0);
        List<String> blocks = new ArrayList<>();
        for (List<String> row : rows.cells()) {
            List<String> lines = new ArrayList<>();
            for (int c = 0; c < row.size(); c++) {
                Budget.allocate(2L * width * row.get(c).lines().count());
                lines.add(pad(rows.columns().get(c), width, false) + " : "
                        + row.get(c).replace("\n", "\n" + " ".repeat(width + 3)));
            }
            blocks.add(Budget.track(String.join("\n", lines)));
        }
        return String.join("\n\n", blocks);
    }

    private static String line(List<String> cells, List<Integer> widths, List<Boolean> right) {
        List<String> padded = new ArrayList<>();
        for (int c = 0; c < cells.size(); c++) {
            padded.add(pad(cells.get(c), widths.get(c), right.get(c)));
        }
        return Budget.hold(String.join(" ", padded).stripTrailing());
    }

    private static String pad(String text, int width, boolean right) {
        Budget.allocate(2L * width);
        if (text.length() > width) {
            return text.substring(0, width - 1) + "…";
        }
        String blanks = " ".repeat(width - text.length());
        return right ? blanks + text : text + blanks;
    }
}
