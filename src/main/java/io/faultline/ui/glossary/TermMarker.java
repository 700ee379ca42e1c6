package io.faultline.ui.glossary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/// Marks glossary terms in one section of a page. Each term is marked only once, because each is a tab stop.
public final class TermMarker {
    private static final String UNMARKED_ELEMENTS = "a, code, pre, h3, h4, h5";

    private final Set<Glossary.Term> marked = new HashSet<>();

    /// Returns a marker that marks nothing.
    public static TermMarker none() {
        var marker = new TermMarker();
        marker.marked.addAll(Glossary.SHIPPED.terms());
        return marker;
    }

    /// Returns plain text as components.
    public Component[] markText(String text) {
        List<Component> parts = new ArrayList<>();
        split(
                text,
                plain -> parts.add(new Text(plain)),
                (word, definition) -> parts.add(new GlossaryTerm(word, definition)));
        return parts.toArray(Component[]::new);
    }

    /// Returns sanitized HTML with its terms marked. The component that shows it needs `@Uses(GlossaryTerm.class)`.
    public String markHtml(String html) {
        Document document = Jsoup.parseBodyFragment(html);
        document.outputSettings().prettyPrint(false);
        for (TextNode node : document.body().nodeStream(TextNode.class).toList()) {
            Element parent = node.parent();
            if (parent != null && parent.closest(UNMARKED_ELEMENTS) == null) {
                split(
                        node.getWholeText(),
                        plain -> node.before(new TextNode(plain)),
                        (word, definition) -> node.before(new Element(GlossaryTerm.TAG)
                                .attr(GlossaryTerm.DEFINITION, definition)
                                .text(word)));
                node.remove();
            }
        }
        return document.body().html();
    }

    private void split(String text, Consumer<String> plain, BiConsumer<String, String> term) {
        int done = 0;
        for (Glossary.Occurrence found : Glossary.SHIPPED.find(text)) {
            if (marked.add(found.term())) {
                plain.accept(text.substring(done, found.start()));
                term.accept(
                        text.substring(found.start(), found.end()), found.term().definition());
                done = found.end();
            }
        }
        plain.accept(text.substring(done));
    }
}
