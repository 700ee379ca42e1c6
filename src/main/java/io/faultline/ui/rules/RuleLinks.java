package io.faultline.ui.rules;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Span;

/// Links rule IDs to the catalog.
public final class RuleLinks {
    private RuleLinks() {}

    public static String address(String id) {
        return "/" + RuleCatalogView.ROUTE + "/" + id;
    }

    /// Returns a link that opens in a new tab, so that a dialog or a lab stays open.
    public static Anchor of(String id) {
        var link = new Anchor(address(id), id, AnchorTarget.BLANK);
        link.addClassName("rule-link");
        link.setAriaLabel(id + ": open in the rule catalog, in a new tab");
        return link;
    }

    /// Returns a text in which the first occurrence of an ID is a link.
    public static Span inText(String text, String id) {
        int start = text.indexOf(id);
        return start < 0
                ? new Span(text)
                : new Span(new Text(text.substring(0, start)), of(id), new Text(text.substring(start + id.length())));
    }
}
