package io.faultline.ui.runbook;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.runbook.RunbookProcedure;

/// The purpose and the preconditions of a procedure.
public final class ProcedureIntroduction extends Div {

    public ProcedureIntroduction(RunbookProcedure procedure) {
        add(new Paragraph(procedure.purpose()));
        if (!procedure.preconditions().isEmpty()) {
            var label = new Paragraph("Preconditions");
            label.addClassName("runbook-label");
            var list = new UnorderedList();
            procedure.preconditions().forEach(text -> list.add(new ListItem(text)));
            add(label, list);
        }
    }
}
