package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.environment.migration.MigrationPlan;
import io.faultline.environment.migration.VmScope;
import io.faultline.units.Plural;
import io.faultline.workshop.WorkshopInputs;

/// Says beside the designs what their required changes do not cover.
final class ScopeNotice extends Div implements LivePart {
    private final WorkshopContext context;

    ScopeNotice(WorkshopContext context) {
        this.context = context;
        addClassName("workshop-block");
    }

    @Override
    public void show(WorkshopInputs inputs) {
        int leftOut = inputs.environment()
                .map(environment -> VmScope.of(environment).namesOutOfScope().size())
                .orElse(0);
        String text = inputs.environment()
                        .flatMap(MigrationPlan::of)
                        .map(plan -> plan.summary() + " ")
                        .orElse("")
                + (leftOut == 0 ? "" : "The designs leave out " + Plural.grouped(leftOut, "VM") + ". ");
        removeAll();
        add(new Paragraph(new Span(text), new Anchor("/" + WorkshopTab.SCOPE.path(context.id()), "Review the scope")));
        setVisible(!text.isEmpty());
    }
}
