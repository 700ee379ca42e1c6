package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.diagram.DiagramLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes a report as Markdown, for a repository or a wiki. User text stays text.
///
/// Marking parses submitted records. It relies on the H1, the link "Open this record", the headings "Decision" and
/// "Objections" with their block quotes, the paragraph "Decided by" and the fenced `yaml` block.
public final class ReportMarkdown {

    private static final Pattern MARKUP = Pattern.compile("[\\\\`*_\\[\\]<>|#~&$]");
    private static final Pattern SENTENCE_END = Pattern.compile("[.?!…]$");
    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Cc}\\p{Zl}\\p{Zp}]+");

    /// What would begin a list, a heading or a rule.
    private static final Pattern BLOCK_START = Pattern.compile("^(?:([-+=])|(\\d+)(?=[.)](?: |$)))");

    private static final Pattern MERMAID_MARKUP = Pattern.compile("[^\\p{L}\\p{N} .,/()-]");

    private ReportMarkdown() {}

    public static String write(Report report) {
        return write(report, "");
    }

    /// Returns the report as Markdown.
    ///
    /// @param address opens the record again; empty if there is none. A report about an inventory never gets a
    ///     link, because the address carries the scenario.
    public static String write(Report report, String address) {
        StringBuilder text = new StringBuilder("# " + escape(report.title()) + "\n\n" + line(report.subject()) + "\n");
        if (!address.isEmpty() && report.vmTable().isEmpty()) {
            text.append("\n[Open this record](")
                    .append(address)
                    .append("): the link reassesses the scenario and reports any changes.\n");
        }
        report.allSections().forEach(section -> {
            text.append('\n')
                    .append("#".repeat(section.level()))
                    .append(' ')
                    .append(escape(section.title()))
                    .append('\n');
            section.blocks().forEach(block -> text.append('\n').append(block(block)));
        });
        return text.toString();
    }

    private static String block(ReportBlock block) {
        return switch (block) {
            case ReportBlock.Prose(String text) -> line(text) + "\n";
            case ReportBlock.Notice(String text) -> "**" + escape(text) + "**\n";
            case ReportBlock.Quote(String text) ->
                text.lines()
                        .filter(line -> !line.isBlank())
                        .map(line -> "> " + line(line) + "\n")
                        .collect(Collectors.joining(">\n"));
            case ReportBlock.Bullets(List<Bullet> items) ->
                items.stream().map(ReportMarkdown::bullet).collect(Collectors.joining());
            case ReportBlock.Table(List<String> columns, List<TableRow> rows) ->
                cells(columns) + "|" + "---|".repeat(columns.size()) + "\n"
                        + rows.stream().map(ReportMarkdown::row).collect(Collectors.joining());
            case ReportBlock.Numbered(List<String> items) ->
                IntStream.range(0, items.size())
                        .mapToObj(index -> (index + 1) + ". " + line(items.get(index)) + "\n")
                        .collect(Collectors.joining());
            case ReportBlock.PageBreak _, ReportBlock.NewPage _ -> "---\n";
            case ReportBlock.Signatures(List<String> roles) ->
                block(new ReportBlock.Table(
                        Stream.concat(Stream.of("Role"), ReportBlock.Signatures.FIELDS.stream())
                                .toList(),
                        roles.stream()
                                .map(role -> TableRow.of(role, "", "", ""))
                                .toList()));
            case ReportBlock.Diagram diagram -> mermaid(diagram);
            case ReportBlock.Links(List<String> addresses) ->
                addresses.stream().map(address -> "- <" + address + ">\n").collect(Collectors.joining());
            case ReportBlock.ScenarioFile(String yaml) -> "```yaml\n" + yaml + "```\n";
        };
    }

    private static String bullet(Bullet item) {
        return "- " + line(item.text()) + "\n"
                + item.details().stream()
                        .map(detail -> "  - " + line(detail) + "\n")
                        .collect(Collectors.joining());
    }

    private static String row(TableRow row) {
        List<String> cells = new ArrayList<>(row.cells());
        if (!row.note().isEmpty()) {
            String last = cells.removeLast();
            cells.add(last + (SENTENCE_END.matcher(last).find() ? " " : ". ") + row.note());
        }
        return cells(cells);
    }

    private static String cells(List<String> cells) {
        return cells.stream().map(ReportMarkdown::escape).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String mermaid(ReportBlock.Diagram diagram) {
        StringBuilder text = new StringBuilder("```mermaid\nflowchart LR\n");
        for (int index = 0; index < diagram.sites().size(); index++) {
            DiagramSite site = diagram.sites().get(index);
            String id = "site" + index;
            text.append("  subgraph " + id + "[" + label(site.name()) + "]\n    direction TB\n");
            for (int level = 0; level < site.layers().size(); level++) {
                DiagramLayer layer = site.layers().get(level);
                String above = level == 0 ? "" : id + "layer" + (level - 1) + " --- ";
                text.append("    " + above + id + "layer" + level + "[" + label(layer.label(), layer.detail()) + "]\n");
            }
            text.append("  end\n");
            if (index > 0) {
                text.append("  site0 ---|" + label(site.link()) + "| " + id + "\n");
            }
        }
        if (!diagram.witness().isEmpty()) {
            text.append("  witness([" + label(diagram.witness()) + "]) -.- site0\n");
        }
        return text.append("```\n").toString();
    }

    /// Returns a quoted Mermaid label, in which everything that could be syntax or HTML is an entity code.
    private static String label(String... lines) {
        return Stream.of(lines)
                .filter(line -> !line.isEmpty())
                .map(line -> MERMAID_MARKUP
                        .matcher(oneLine(line))
                        .replaceAll(match -> "#" + match.group().codePointAt(0) + ";"))
                .collect(Collectors.joining("<br/>", "\"", "\""));
    }

    private static String line(String text) {
        String line = escape(text);
        Matcher start = BLOCK_START.matcher(line);
        if (!start.find()) {
            return line;
        }
        return start.group(1) != null ? "\\" + line : start.group(2) + "\\" + line.substring(start.end());
    }

    private static String escape(String text) {
        return MARKUP.matcher(oneLine(text)).replaceAll("\\\\$0");
    }

    /// Replaces line breaks and control characters with spaces.
    static String oneLine(String text) {
        return WHITESPACE.matcher(text).replaceAll(" ").strip();
    }
}
