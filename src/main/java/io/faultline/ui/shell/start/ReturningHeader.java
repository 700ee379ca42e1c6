package io.faultline.ui.shell.start;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;

/// The compact top of the start page for somebody who has attempts, with what to practice next.
@StyleSheet("self-study.css")
final class ReturningHeader extends Div {
    /// Creates it with the first suggestion highlighted, unless assignments precede it and have the main buttons.
    ReturningHeader(List<PracticeSuggestion> suggestions, Div buttons, boolean belowAssignments) {
        addClassName("returning");
        var list = new UnorderedList();
        suggestions.forEach(
                next -> list.add(new ListItem(new Anchor(next.path(), next.label()), new Span(next.reason()))));
        list.setClassName("leading", !belowAssignments);
        add(belowAssignments ? new H2("Practice") : new H1("What to do next"), list, buttons);
    }
}
