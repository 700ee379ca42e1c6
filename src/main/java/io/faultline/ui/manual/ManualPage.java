package io.faultline.ui.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/// A rendered page of the manual.
///
/// @param address such as `/help/exams`
/// @param sections in reading order; the first has the title and the introduction
record ManualPage(String address, List<Section> sections) {

    /// A heading with everything up to the next heading of any level.
    ///
    /// @param passages the plain text of each paragraph, list item, table row and code block
    record Section(String id, int level, String heading, String html, List<String> passages) {}

    static ManualPage of(String address, Element body) {
        return new ManualPage(
                address,
                body.select(ManualMarkdown.HEADINGS).stream()
                        .map(ManualPage::readSection)
                        .toList());
    }

    String title() {
        return sections.getFirst().heading();
    }

    String html() {
        return sections.stream().map(Section::html).collect(Collectors.joining());
    }

    /// Returns the HTML of a section with its subsections, which is empty if no heading has this ID.
    String html(String id) {
        List<Section> rest =
                sections.stream().dropWhile(section -> !section.id().equals(id)).toList();
        return rest.stream()
                .takeWhile(section -> section.id().equals(id)
                        || section.level() > rest.getFirst().level())
                .map(Section::html)
                .collect(Collectors.joining());
    }

    private static Section readSection(Element heading) {
        heading.html(new Element("a")
                .attr("href", "#" + heading.id())
                .text(heading.text())
                .outerHtml());
        var html = new StringBuilder(heading.outerHtml());
        List<String> passages = new ArrayList<>();
        for (Element block = heading.nextElementSibling();
                block != null && !block.tagName().matches("h\\d");
                block = block.nextElementSibling()) {
            html.append(block.outerHtml());
            if (block.hasClass("manual-table")) {
                block.select("tbody tr")
                        .forEach(row ->
                                passages.add(String.join(" · ", row.children().eachText())));
            } else if (block.nameIs("ul") || block.nameIs("ol")) {
                passages.addAll(block.children().eachText());
            } else if (block.hasText()) {
                passages.add(block.text());
            }
        }
        int level = Integer.parseInt(heading.tagName().substring(1));
        return new Section(heading.id(), level, heading.text(), html.toString(), List.copyOf(passages));
    }
}
