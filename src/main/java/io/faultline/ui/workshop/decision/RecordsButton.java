package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.workshop.Workshop;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.WorkshopRecordView;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;

/// Counts and lists the frozen records of a workshop.
final class RecordsButton extends NativeButton {

    RecordsButton(FlowState state) {
        addClassName("flow-link");
        addClickListener(_ -> state.workshop().ifPresent(RecordsButton::open));
        state.observe(
                this,
                () -> state.workshop().ifPresent(workshop -> {
                    setText("Records (" + workshop.decisions().size() + ")");
                    setVisible(!workshop.decisions().isEmpty());
                }));
    }

    private static void open(Workshop workshop) {
        var list = new Div();
        for (Workshop.FrozenDecision decision : workshop.decisions()) {
            String changed = decision.revision() < workshop.revision() ? ". The inputs have changed since." : "";
            var link = new Anchor(
                    "/" + WorkshopRecordView.path(workshop.id(), decision.version()),
                    "Record, version " + decision.version());
            var time = Controls.hint(LocalTimes.ofBrowser().inFull(decision.at()) + changed);
            list.add(Pieces.div("decision-row", new Div(link, new Paragraph(decision.design()), time)));
        }
        new FlowDialog("Recorded decisions", list).open();
    }
}
