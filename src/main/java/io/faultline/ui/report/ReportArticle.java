package io.faultline.ui.report;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableBody;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportBlock;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.ReportSection;
import io.faultline.planning.result.diagram.DiagramLayer;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.VerdictBadge;
import io.faultline.ui.rules.RuleLinks;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A report as a page. What is on the screen is what is printed.
@StyleSheet("record-summary.css")
public final class ReportArticle extends Article {

    /// No line ends within the ID of a rule, an RPO or an RTO.
    private static final Pattern UNBROKEN = Pattern.compile(
            "\\((?<rule>[A-Z0-9]{2,3}-\\d{3})\\)|R[PT]O(?: about)?(?: [\\d.]+ (?:d|h|min|s|ms)\\b){1,4}");

    private static final int FEW_BULLETS = 6;
    private static final int HALF_A_LINE = 70;
    private static final int MOST_HOSTS_DRAWN = 64;
    private static final int MANY_COLUMNS = 7;

    /// The characters that fit across a printed table.
    private static final int LINE_LENGTH = 90;

    /// A longer word in a table may be broken anywhere, so that it cannot widen the table beyond the paper.
    private static final Pattern LONG_WORD = Pattern.compile("\\S{19}");

    public ReportArticle(Report report) {
        addClassName("paper");
        Div firstPage = Pieces.div(
                isContinuous(report) ? "signed-part" : "first-page",
                Pieces.span("over", report.subject()),
                new H1(Pieces.unbroken(report.title())));
        if (!report.byline().isEmpty()) {
            firstPage.add(Pieces.span("byline", report.byline()));
        }
        add(firstPage);
        Div page = firstPage;
        Div approval = Pieces.div("approval");
        for (ReportSection section : report.summary()) {
            if (isContinuous(report) && report.closing().contains(section)) {
                write(section, approval);
                page.add(approval);
            } else {
                write(section, page);
            }
            if (section.blocks().contains(new ReportBlock.PageBreak())) {
                page.addClassName("summary-page");
                page = Pieces.div("summary-page second-page", Pieces.span("over", report.subject()));
                add(page);
            }
        }
        Div rest = new Div();
        report.details().forEach(section -> write(section, rest));
        add(rest);
    }

    /// Returns whether the signed part flows over its pages. Frozen records with fixed pages keep their layout.
    private static boolean isContinuous(Report report) {
        List<ReportBlock> blocks = report.summary().stream()
                .flatMap(section -> section.blocks().stream())
                .toList();
        return blocks.stream().anyMatch(ReportBlock.Signatures.class::isInstance)
                && !blocks.contains(new ReportBlock.PageBreak());
    }

    private static void write(ReportSection section, Div target) {
        target.add(section.level() == 2 ? new H2(section.title()) : new H3(section.title()));
        section.blocks().forEach(block -> target.add(block(block, section.title())));
    }

    private static Component block(ReportBlock block, String heading) {
        return switch (block) {
            case ReportBlock.Prose(String text) -> Pieces.in(new Paragraph(), "words", text(text));
            case ReportBlock.Notice(String text) -> Pieces.in(new Paragraph(text), "paper-notice");
            case ReportBlock.Quote(String text) ->
                Pieces.section(
                        "said",
                        text.lines()
                                .filter(line -> !line.isBlank())
                                .map(Paragraph::new)
                                .toArray(Component[]::new));
            case ReportBlock.Bullets(List<Bullet> items) -> bullets(items);
            case ReportBlock.Table table -> table(table, heading);
            case ReportBlock.Diagram diagram -> diagram(diagram);
            case ReportBlock.Links(List<String> addresses) ->
                Pieces.in(
                        new UnorderedList(),
                        "sources",
                        addresses.stream()
                                .map(address -> new ListItem(Pieces.source(address)))
                                .toArray(Component[]::new));
            case ReportBlock.ScenarioFile(String yaml) -> new Pre(yaml);
            case ReportBlock.Signatures(List<String> roles) -> signatures(roles);
            case ReportBlock.Numbered(List<String> items) ->
                new OrderedList(
                        items.stream().map(item -> new ListItem(text(item))).toArray(ListItem[]::new));
            case ReportBlock.NewPage _ -> Pieces.div("new-page");
            case ReportBlock.PageBreak _ -> new Text("");
        };
    }

    private static Div signatures(List<String> roles) {
        Div block = new Div();
        for (String role : roles) {
            Div row = Pieces.div("signature", new Span(role));
            ReportBlock.Signatures.FIELDS.forEach(field -> row.add(Pieces.span("signature-line", field)));
            block.add(row);
        }
        return block;
    }

    private static UnorderedList bullets(List<Bullet> items) {
        UnorderedList list = new UnorderedList();
        list.setClassName(
                "short",
                items.size() > FEW_BULLETS
                        && items.stream()
                                .allMatch(item -> item.text().length() < HALF_A_LINE
                                        && item.details().isEmpty()));
        for (Bullet bullet : items) {
            ListItem item = new ListItem(text(bullet.text()));
            if (!bullet.details().isEmpty()) {
                item.add(new UnorderedList(bullet.details().stream()
                        .map(detail -> new ListItem(text(detail)))
                        .toArray(ListItem[]::new)));
            }
            list.add(item);
        }
        return list;
    }

    /// Returns the characters that a table needs without breaking a word, with two for each gap.
    private static int narrowestWidth(ReportBlock.Table content) {
        return IntStream.range(0, content.columns().size())
                .map(column -> 2
                        + Stream.concat(
                                        Stream.of(content.columns()),
                                        content.rows().stream().map(ReportBlock.TableRow::cells))
                                .filter(cells -> column < cells.size())
                                .flatMap(cells -> Stream.of(cells.get(column).split(" ", -1)))
                                .mapToInt(String::length)
                                .max()
                                .orElse(0))
                .sum();
    }

    static Div table(ReportBlock.Table content, String heading) {
        NativeTable table = new NativeTable();
        table.setClassName("wide", content.columns().size() >= MANY_COLUMNS && narrowestWidth(content) > LINE_LENGTH);
        NativeTableRow head = new NativeTableRow();
        for (String column : content.columns()) {
            NativeTableHeaderCell cell = new NativeTableHeaderCell(column);
            cell.getElement().setAttribute("scope", "col");
            head.add(cell);
        }
        table.getHead().add(head);
        // A row and its note share a body, which keeps them on one printed page.
        content.rows().forEach(row -> fill(table.addBody(), row, content.columns()));
        Div scroll = Pieces.div("scroll", table);
        scroll.getElement()
                .setAttribute("role", "group")
                .setAttribute("aria-label", heading)
                .setAttribute("tabindex", "0");
        return scroll;
    }

    private static void fill(NativeTableBody body, TableRow row, List<String> columns) {
        NativeTableRow cells = new NativeTableRow();
        for (int column = 0; column < row.cells().size(); column++) {
            String text = row.cells().get(column);
            boolean isVerdict =
                    column == row.cells().size() - 1 && row.verdict().isPresent();
            NativeTableCell cell = new NativeTableCell(
                    isVerdict ? new VerdictBadge(row.verdict().get(), text) : text(text));
            cell.setClassName("long", LONG_WORD.matcher(text).find());
            cell.getElement().setAttribute("data-column", column < columns.size() ? columns.get(column) : "");
            cells.add(cell);
        }
        body.add(cells);
        if (!row.note().isEmpty()) {
            NativeTableCell note = Pieces.in(new NativeTableCell(), "row-note", text(row.note()));
            note.getElement().setAttribute("colspan", String.valueOf(columns.size()));
            body.add(new NativeTableRow(note));
        }
    }

    private static Div diagram(ReportBlock.Diagram diagram) {
        Div remote = Pieces.div("diagram-remotes");
        diagram.sites().stream()
                .skip(1)
                .forEach(site ->
                        remote.add(Pieces.div("diagram-remote", Pieces.span("diagram-link", site.link()), site(site))));
        remote.setVisible(diagram.sites().size() > 1);
        Div primary = Pieces.div("diagram-primary", site(diagram.sites().getFirst()));
        if (!diagram.witness().isEmpty()) {
            primary.add(Pieces.span("diagram-witness", diagram.witness()));
        }
        Div figure = Pieces.div("diagram", primary, remote);
        figure.getElement().setAttribute("role", "figure").setAttribute("aria-label", "Diagram of the design");
        return figure;
    }

    private static Div site(DiagramSite site) {
        Div box = Pieces.div("diagram-site", Pieces.span("diagram-name", site.name()));
        for (DiagramLayer layer : site.layers()) {
            Div hosts = Pieces.div("diagram-hosts");
            for (int i = 0; i < Math.min(layer.hosts(), MOST_HOSTS_DRAWN); i++) {
                hosts.add(new Span());
            }
            box.add(Pieces.div(
                    "diagram-layer",
                    hosts,
                    Pieces.span("diagram-label", layer.label()),
                    Pieces.span("diagram-detail", layer.detail())));
        }
        return box;
    }

    private static Span text(String words) {
        Span text = new Span();
        Matcher unbroken = UNBROKEN.matcher(words);
        int from = 0;
        while (unbroken.find()) {
            text.add(
                    new Text(words.substring(from, unbroken.start())),
                    unbroken.group("rule") == null
                            ? Pieces.span("figure", unbroken.group())
                            : Pieces.in(RuleLinks.inText(unbroken.group(), unbroken.group("rule")), "rule-id"));
            from = unbroken.end();
        }
        text.add(new Text(words.substring(from)));
        return text;
    }
}
