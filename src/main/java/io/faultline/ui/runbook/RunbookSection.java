package io.faultline.ui.runbook;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;

/// A row of the runbook whose heading shows and hides its details. Unlike those of a closed `details` element,
/// they are printed in every browser.
final class RunbookSection extends Section {

    private final Div row = new Div();
    private final Div details = new Div();

    RunbookSection(String title) {
        addClassName("runbook-section");
        var toggle = new NativeButton(title);
        toggle.getElement().setAttribute("aria-expanded", "false");
        toggle.addClickListener(_ -> {
            boolean expanded = !hasClassName("expanded");
            setClassName("expanded", expanded);
            toggle.getElement().setAttribute("aria-expanded", String.valueOf(expanded));
        });
        row.addClassName("runbook-row");
        row.add(new H2(toggle));
        details.addClassName("runbook-details");
        add(row, details);
    }

    void addToRow(Component... components) {
        row.add(components);
    }

    /// Adds a row for one value of the procedure's parameter.
    void addRun(String title, Component... controls) {
        var run = new Div(new Span(title));
        run.add(controls);
        run.addClassNames("runbook-row", "runbook-run");
        addComponentAtIndex(indexOf(details), run);
    }

    void addDetails(Component component) {
        details.add(component);
    }
}
