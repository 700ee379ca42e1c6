package io.faultline.ui.manual;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Renders a Markdown file of the manual. Unlike the texts of labs, these files are part of the product, so their
/// HTML anchors and relative links are kept.
final class ManualMarkdown {
    static final String HEADINGS = "h1, h2, h3, h4, h5, h6";

    private static final List<Extension> TABLES = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
    private static final HtmlRenderer RENDERER =
            HtmlRenderer.builder().extensions(TABLES).build();
    /// Inline code up to this many characters fits on a phone's line, and is not broken at its hyphens.
    private static final int SHORT_CODE = 30;

    private ManualMarkdown() {}

    /// Returns an element whose children are the blocks of the text. Headings get the IDs that GitHub gives them.
    static Element render(String markdown) {
        Element body = parseHtml(RENDERER.render(PARSER.parse(markdown)));
        Map<String, Integer> uses = new HashMap<>();
        for (Element heading : body.select(HEADINGS)) {
            String id = heading.text()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            int earlier = uses.merge(id, 1, Integer::sum) - 1;
            heading.id(earlier == 0 ? id : id + "-" + earlier);
        }
        body.select("table").forEach(ManualMarkdown::frame);
        body.select("pre").attr("tabindex", "0");
        body.select(":not(pre) > code").forEach(ManualMarkdown::keepWordsWhole);
        return body;
    }

    static Element parseHtml(String html) {
        Document document = Jsoup.parseBodyFragment(html);
        document.outputSettings().prettyPrint(false);
        return document.body();
    }

    private static void keepWordsWhole(Element code) {
        String text = code.wholeText();
        if (text.length() <= SHORT_CODE) {
            code.addClass("manual-word");
            return;
        }
        code.empty();
        for (String word : text.splitWithDelimiters(" ", 0)) {
            boolean whole = word.contains("-") && word.length() <= SHORT_CODE;
            (whole ? code.appendElement("span").addClass("manual-word") : code).appendText(word);
        }
    }

    /// Lets a wide table scroll, and labels the cells for narrow screens, which show each row as a block.
    private static void frame(Element table) {
        List<Element> headers = table.select("th").attr("scope", "col");
        for (Element cell : table.select("td")) {
            cell.attr("data-label", headers.get(cell.elementSiblingIndex()).text());
        }
        table.wrap("<div class='manual-table' tabindex='0'></div>");
    }
}
