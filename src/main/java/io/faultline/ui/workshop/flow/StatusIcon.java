package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.advisor.element.Pieces;
import java.util.Locale;

/// The status of a result, shown by shape and color and named for screen readers.
public enum StatusIcon {
    MET("Met"),
    CONDITION("Condition"),
    FAILED("Not met"),
    UNCHECKED("Not checked");

    private final String label;

    StatusIcon(String label) {
        this.label = label;
    }

    public Span create() {
        Span icon = Pieces.span("flow-icon flow-icon-" + name().toLowerCase(Locale.ROOT), "");
        icon.getElement().setAttribute("role", "img").setAttribute("aria-label", label);
        return icon;
    }

    public Div line(String text) {
        return line(new Span(text));
    }

    public Div line(Component... content) {
        return Pieces.div("flow-line", create(), new Div(content));
    }
}
