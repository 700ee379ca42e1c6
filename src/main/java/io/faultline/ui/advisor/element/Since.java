package io.faultline.ui.advisor.element;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Advice;
import io.faultline.planning.workshop.link.Seal;
import java.util.List;

/// What has changed since a link was shared: it is judged anew by the rules of today. Nothing is said where both the
/// rules and the answer are the same.
public final class Since extends Section {

    public Since(Seal shared, Advice advice) {
        addClassName("since");
        getElement().setAttribute("role", "status");
        var now = Seal.of(advice);
        List<String> changes = shared.changes(now);
        if (shared.revision().equals(now.revision())) {
            setVisible(!changes.isEmpty());
            add(new H2("The result differs from the one saved in this link."));
        } else {
            add(new H2(
                    changes.isEmpty()
                            ? "The rules have changed since this link was shared, but the result is the same."
                            : "The rules and the result have changed since this link was shared."));
        }
        var list = new UnorderedList();
        changes.forEach(change -> list.add(new ListItem(change)));
        list.setVisible(!changes.isEmpty());
        add(
                list,
                new Paragraph("Shared with rules revision " + shared.revision() + "; reassessed with revision "
                        + now.revision() + "."));
    }
}
