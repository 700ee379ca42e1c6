package io.faultline.ui.manual;

import io.faultline.advisor.library.RuleLibrary;
import io.faultline.ui.rules.RuleLinks;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;

/// Everything that `/help` serves: the index, the pages that it lists, their subpages (`cmdlets/` for `cmdlets.md`),
/// and the images and downloads that these link to. A request only looks up an address here; it never opens a file.
final class Manual {
    static final String HOME = "/help";

    private static final Pattern RULE_ID = Pattern.compile("\\b[A-Z]{2,3}-\\d{3}\\b");
    private static final int PNG_WIDTH_OFFSET = 16;
    private static final int PNG_HEIGHT_OFFSET = 20;

    /// A page as the index lists it, in a part such as Teach.
    record IndexEntry(String part, String label, String description, String address) {}

    private final Map<String, ManualPage> pages = new LinkedHashMap<>();
    private final Map<String, byte[]> attachments = new HashMap<>();
    private final List<IndexEntry> index = new ArrayList<>();

    Manual() {
        Map<String, Element> bodies = new LinkedHashMap<>();
        String part = "";
        for (Element item : read(ManualFiles.INDEX, bodies).select("h2, li > a:first-child[href$=.md]")) {
            if (item.nameIs("h2")) {
                part = item.text();
            } else {
                String source = ManualFiles.resolve(ManualFiles.INDEX, item.attr("href"));
                index.add(new IndexEntry(
                        part, item.text(), item.parents().getFirst().text(), ManualFiles.pageAddress(source)));
                readWithSubpages(source, bodies);
            }
        }
        bodies.forEach((source, body) -> {
            body.select("a[href]").forEach(link -> rewriteLink(link, source, bodies.keySet()));
            body.select("img").forEach(image -> rewriteImage(image, source));
            body.select("p, li, td").forEach(block -> block.textNodes().forEach(Manual::linkRules));
            String address = ManualFiles.pageAddress(source);
            pages.put(address, ManualPage.of(address, body));
        });
    }

    List<ManualPage> pages() {
        return List.copyOf(pages.values());
    }

    List<IndexEntry> index() {
        return List.copyOf(index);
    }

    Optional<ManualPage> findPage(String address) {
        return Optional.ofNullable(pages.get(address));
    }

    Optional<byte[]> findAttachment(String address) {
        return Optional.ofNullable(attachments.get(address));
    }

    /// Returns the index entry of a page, or of the parent of a subpage.
    Optional<IndexEntry> findEntry(String address) {
        return index.stream()
                .filter(entry -> (address + "/").startsWith(entry.address() + "/"))
                .max(Comparator.comparingInt(entry -> entry.address().length()));
    }

    private static Element read(String source, Map<String, Element> bodies) {
        return bodies.computeIfAbsent(source, _ -> ManualMarkdown.render(ManualFiles.readText(source)));
    }

    private static void readWithSubpages(String source, Map<String, Element> bodies) {
        String folder = source.replace(".md", "/");
        for (String link : read(source, bodies).select("a").eachAttr("href")) {
            String target = ManualFiles.resolve(source, link);
            if (target.startsWith(folder) && target.endsWith(".md")) {
                read(target, bodies);
            }
        }
    }

    /// A link to something that is not served becomes its text.
    private void rewriteLink(Element link, String source, Set<String> served) {
        String href = link.attr("href");
        if (href.matches("(https?:|#).*")) {
            return;
        }
        String target = ManualFiles.resolve(source, href);
        if (served.contains(target)) {
            link.attr("href", ManualFiles.pageAddress(target) + href.replaceFirst("^[^#]*", ""));
        } else if (attach(target).isPresent()) {
            link.attr("href", ManualFiles.fileAddress(target)).attr("download", true);
        } else {
            link.unwrap();
        }
    }

    private static void linkRules(TextNode text) {
        for (MatchResult id :
                RULE_ID.matcher(text.getWholeText()).results().toList().reversed()) {
            if (RuleLibrary.shipped().find(id.group()).isPresent()) {
                if (id.end() < text.getWholeText().length()) {
                    text.splitText(id.end());
                }
                text.splitText(id.start()).wrap("<a href='" + RuleLinks.address(id.group()) + "'></a>");
            }
        }
    }

    private void rewriteImage(Element image, String source) {
        String target = ManualFiles.resolve(source, image.attr("src"));
        String address = ManualFiles.fileAddress(target);
        // Without its size, an image that loads late pushes the linked section out of view.
        attach(target).ifPresent(content -> setSize(image, target, content));
        image.attr("src", address).wrap(new Element("a").attr("href", address).outerHtml());
    }

    private static void setSize(Element image, String file, byte[] content) {
        if (file.endsWith(".png")) {
            ByteBuffer png = ByteBuffer.wrap(content);
            image.attr("width", String.valueOf(png.getInt(PNG_WIDTH_OFFSET)))
                    .attr("height", String.valueOf(png.getInt(PNG_HEIGHT_OFFSET)));
        } else if (file.endsWith(".svg")) {
            Element svg = Jsoup.parse(new String(content, StandardCharsets.UTF_8), Parser.xmlParser())
                    .child(0);
            image.attr("width", svg.attr("width")).attr("height", svg.attr("height"));
        }
    }

    private Optional<byte[]> attach(String source) {
        Optional<byte[]> content = ManualFiles.readAttachment(source);
        content.ifPresent(bytes -> attachments.put(ManualFiles.fileAddress(source), bytes));
        return content;
    }
}
