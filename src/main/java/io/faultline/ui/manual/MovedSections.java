package io.faultline.ui.manual;

import java.util.List;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/// Keeps links to moved sections working. A browser does not send the fragment of an address, so the server cannot
/// redirect it. Instead, the old page has a hidden link with the section's ID, which `manual.js` follows, and which
/// the style sheet shows to a browser without scripts.
final class MovedSections {

    private static final String FILE = "src/main/resources/io/faultline/ui/manual/moved-sections.txt";

    private record Move(String page, String id, String destination) {}

    private final List<Move> moves = ManualFiles.readText(FILE)
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> line.split("[# ]", 3))
            .map(parts -> new Move(Manual.HOME + "/" + parts[0], parts[1], Manual.HOME + "/" + parts[2]))
            .toList();

    /// Returns the HTML of the links that replace the former sections of a page.
    String links(ManualPage page) {
        return moves.stream()
                .filter(move -> move.page().equals(page.address()))
                .map(move -> new Element("a")
                        .id(move.id())
                        .addClass("manual-moved")
                        .attr("href", move.destination())
                        .text("This section has moved. Open it.")
                        .outerHtml())
                .collect(Collectors.joining());
    }
}
