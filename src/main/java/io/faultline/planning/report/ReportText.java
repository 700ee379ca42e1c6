package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.diagram.DiagramLayer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes a report as plain text for a terminal of 100 columns. Only a web address can be longer, so that it stays
/// usable. Control characters are removed, and the scenario file is left out.
public final class ReportText {

    public static final int WIDTH = 100;
    private static final String GAP = "  ";

    /// A table whose columns would have to be narrower than this is written as a list.
    private static final int NARROWEST_COLUMN = 16;

    private final StringBuilder text = new StringBuilder();

    private ReportText() {}

    public static String write(Report report) {
        ReportText out = new ReportText();
        out.paragraph("", "", report.title());
        out.paragraph("", "", report.subject());
        report.allSections().stream()
                .filter(section -> section.blocks().stream().noneMatch(ReportBlock.ScenarioFile.class::isInstance))
                .forEach(out::section);
        return out.text.toString();
    }

    private void section(ReportSection section) {
        boolean top = section.level() == 2;
        line("");
        line(top ? section.title().toUpperCase(Locale.ROOT) : section.title());
        line((top ? "=" : "-").repeat(section.title().length()));
        for (int index = 0; index < section.blocks().size(); index++) {
            if (index > 0
                    && !(section.blocks().get(index) instanceof ReportBlock.PageBreak
                            || section.blocks().get(index) instanceof ReportBlock.NewPage)) {
                line("");
            }
            block(section.blocks().get(index));
        }
    }

    private void block(ReportBlock block) {
        switch (block) {
            case ReportBlock.Prose(String words) -> paragraph("", "", words);
            case ReportBlock.Notice(String words) -> paragraph("Note: ", "      ", words);
            case ReportBlock.Quote(String words) -> words.lines().forEach(line -> paragraph("> ", "> ", line));
            case ReportBlock.Bullets(List<Bullet> items) ->
                items.forEach(item -> {
                    paragraph("- ", "  ", item.text());
                    item.details().forEach(detail -> paragraph("  - ", "    ", detail));
                });
            case ReportBlock.Numbered(List<String> items) ->
                IntStream.range(0, items.size())
                        .forEach(index -> paragraph((index + 1) + ". ", "   ", items.get(index)));
            case ReportBlock.Table table -> table(table);
            case ReportBlock.Diagram diagram -> diagram(diagram);
            case ReportBlock.Links(List<String> addresses) ->
                addresses.forEach(address -> line(ReportMarkdown.oneLine(address)));
            case ReportBlock.Signatures(List<String> roles) ->
                roles.forEach(role -> {
                    paragraph("", "", role);
                    ReportBlock.Signatures.FIELDS.forEach(
                            field -> line(GAP + field + ": " + "_".repeat(40 - field.length())));
                });
            case ReportBlock.ScenarioFile _, ReportBlock.PageBreak _, ReportBlock.NewPage _ -> {}
        }
    }

    private void diagram(ReportBlock.Diagram diagram) {
        for (DiagramSite site : diagram.sites()) {
            paragraph("", "", site.name() + (site.link().isEmpty() ? "" : ", connected by " + site.link()));
            for (DiagramLayer layer : site.layers()) {
                paragraph("  +- ", "     ", layer.label() + (layer.detail().isEmpty() ? "" : ": " + layer.detail()));
            }
        }
        if (!diagram.witness().isEmpty()) {
            paragraph("", "", diagram.witness());
        }
    }

    private void table(ReportBlock.Table table) {
        int[] widths = IntStream.range(0, table.columns().size())
                .map(column -> Stream.concat(
                                Stream.of(table.columns()),
                                table.rows().stream().map(TableRow::cells))
                        .mapToInt(cells -> width(plain(cells.get(column))))
                        .reduce(1, (widest, cell) -> Math.clamp(cell, widest, WIDTH)))
                .toArray();
        int available = WIDTH - GAP.length() * (widths.length - 1);
        int cap = WIDTH;
        while (cap >= NARROWEST_COLUMN && Arrays.stream(capped(widths, cap)).sum() > available) {
            cap--;
        }
        if (cap < NARROWEST_COLUMN) {
            table.rows().forEach(row -> rowAsList(table.columns(), row));
            return;
        }
        int[] fitted = capped(widths, cap);
        cells(table.columns(), fitted);
        line(Arrays.stream(fitted).mapToObj("-"::repeat).collect(Collectors.joining(GAP)));
        for (TableRow row : table.rows()) {
            cells(row.cells(), fitted);
            if (!row.note().isEmpty()) {
                paragraph("    ", "    ", row.note());
            }
        }
    }

    private static int[] capped(int[] widths, int cap) {
        return Arrays.stream(widths).map(width -> Math.min(width, cap)).toArray();
    }

    private void rowAsList(List<String> columns, TableRow row) {
        paragraph("- ", "  ", row.cells().getFirst());
        for (int column = 1; column < columns.size(); column++) {
            paragraph("    ", "      ", columns.get(column) + ": " + row.cells().get(column));
        }
        if (!row.note().isEmpty()) {
            paragraph("    ", "    ", row.note());
        }
    }

    /// The further lines of a cell are indented, which shows where the next row begins.
    private void cells(List<String> cells, int[] widths) {
        List<List<String>> wrapped = IntStream.range(0, widths.length)
                .mapToObj(column -> wrap("", " ", cells.get(column), widths[column]))
                .toList();
        int height = wrapped.stream().mapToInt(List::size).max().orElse(0);
        for (int row = 0; row < height; row++) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String part =
                        row < wrapped.get(column).size() ? wrapped.get(column).get(row) : "";
                line.append(part).repeat(' ', widths[column] - width(part)).append(GAP);
            }
            line(line.toString());
        }
    }

    private void paragraph(String first, String indent, String words) {
        wrap(first, indent, words, WIDTH).forEach(this::line);
    }

    private void line(String line) {
        text.append(line.stripTrailing()).append('\n');
    }

    /// Breaks at spaces, and within a word that is longer than a line.
    public static List<String> wrap(String first, String indent, String words, int limit) {
        List<String> lines = new ArrayList<>();
        String rest = plain(words);
        String prefix = first;
        do {
            int end = 0;
            for (int used = prefix.length(); end < rest.length(); end = rest.offsetByCodePoints(end, 1)) {
                used += columns(rest.codePointAt(end));
                if (used > limit) {
                    break;
                }
            }
            int space = end < rest.length() ? rest.lastIndexOf(' ', end) : -1;
            int cut = space > 0 ? space : end;
            lines.add(prefix + rest.substring(0, cut));
            rest = rest.substring(cut).stripLeading();
            prefix = indent;
        } while (!rest.isEmpty());
        return lines;
    }

    private static String plain(String words) {
        return withPlainPunctuation(ReportMarkdown.oneLine(words));
    }

    /// Replaces the punctuation that legacy console code pages lack.
    public static String withPlainPunctuation(String text) {
        return text.replace("…", "...")
                .replace('“', '"')
                .replace('”', '"')
                .replace('–', '-')
                .replace('·', '-');
    }

    private static int width(String words) {
        return words.codePoints().map(ReportText::columns).sum();
    }

    /// Terminals give East Asian characters and emoji two columns.
    private static int columns(int codePoint) {
        boolean wide = (codePoint >= 0x2E80 && codePoint <= 0xD7A3)
                || (codePoint >= 0xFF01 && codePoint <= 0xFF60)
                || Character.isIdeographic(codePoint)
                || Character.isEmojiPresentation(codePoint);
        return wide ? 2 : 1;
    }
}
