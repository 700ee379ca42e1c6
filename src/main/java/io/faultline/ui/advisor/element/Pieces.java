package io.faultline.ui.advisor.element;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.glossary.TermMarker;
import java.net.URI;

/// Plain elements with a class, as every part of the page needs them.
public final class Pieces {

    private Pieces() {}

    public static Div div(String classes, Component... children) {
        return in(new Div(), classes, children);
    }

    public static Section section(String classes, Component... children) {
        return in(new Section(), classes, children);
    }

    public static Span span(String classes, String text) {
        return in(new Span(text), classes);
    }

    public static <T extends HtmlContainer> T in(T container, String classes, Component... children) {
        container.addClassNames(classes.split(" "));
        container.add(children);
        return container;
    }

    /// Keeps a line from breaking at the hyphen of Hyper-V.
    public static String unbroken(String title) {
        return title.replace("Hyper-V", "Hyper\u2060-\u2060V");
    }

    /// A link to the page a sentence stands on, in a tab of its own; its words are the address without its beginning.
    public static Component source(String link) {
        if (!link.startsWith("https://")) {
            return new Span(link);
        }
        var path = URI.create(link);
        var anchor = new Anchor(link, path.getHost() + path.getPath(), AnchorTarget.BLANK);
        anchor.addClassName("source");
        anchor.getElement().setAttribute("rel", "noopener noreferrer");
        return anchor;
    }

    /// A paragraph in which text between backticks is code, as on a rule's card.
    public static Paragraph prose(String text) {
        var paragraph = new Paragraph();
        var terms = new TermMarker();
        var parts = text.split("`", -1);
        for (int i = 0; i < parts.length; i++) {
            paragraph.add(i % 2 == 1 ? new Component[] {new Code(parts[i])} : terms.markText(parts[i]));
        }
        return paragraph;
    }

    /// A view that stays on the screen while its address changes would otherwise keep its scroll position.
    public static void scrollToTop(Component view) {
        view.getElement().executeJs("this.closest('main')?.scrollTo(0, 0); window.scrollTo(0, 0)");
    }
}
