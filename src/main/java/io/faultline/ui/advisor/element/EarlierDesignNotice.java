package io.faultline.ui.advisor.element;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;

/// Says that the page shows another design than the one that its link names.
public final class EarlierDesignNotice extends Section {

    public EarlierDesignNotice() {
        addClassName("since");
        getElement().setAttribute("role", "status");
        add(
                new H2("This link names an earlier design that is no longer proposed."),
                new Paragraph("The page opened with the design that is recommended now."));
    }
}
