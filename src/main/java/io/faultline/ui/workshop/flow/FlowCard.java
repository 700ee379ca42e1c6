package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import io.faultline.ui.advisor.element.Pieces;

/// A framed part of a step.
public class FlowCard extends Div {

    public FlowCard(Component... content) {
        super(content);
        addClassName("flow-card");
    }

    /// Returns a card with a heading, and actions at the right of it.
    public static FlowCard titled(String title, Component... actions) {
        Div heading = Pieces.div("flow-heading", new H2(title));
        heading.add(actions);
        return new FlowCard(heading);
    }
}
