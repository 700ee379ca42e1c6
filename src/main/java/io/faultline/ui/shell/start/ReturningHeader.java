package io.faultline.ui.shell.start;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;

/// The compact top of the start page for somebody who has attempts, with what to practice next.
@StyleSheet("self-study.css")
final class ReturningHeader extends Div {
    ReturningHeader(Welcome welcome, List<PracticeSuggestion> suggestions) {
        addClassName("returning");
        add(welcome);
        if (!suggestions.isEmpty()) {
            var title = new H2("Practice next");
            title.setId("practice-next");
            var list = new UnorderedList();
            suggestions.forEach(
                    next -> list.add(new ListItem(new Anchor(next.path(), next.label()), new Span(next.reason()))));
            var section = new Section(title, list);
            section.getElement().setAttribute("aria-labelledby", "practice-next");
            add(section);
        }
    }
}
