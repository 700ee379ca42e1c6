package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Div;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import java.util.Optional;

/// The left pane: the text of the lab, or without a lab what the sandbox is for.
public final class LabText extends Div implements Pane {
    private final Optional<LabColumn> column;

    public LabText(Bench bench, Attempt attempt) {
        addClassName("lab-text");

        this.column = attempt.lab().map(lab -> new LabColumn(this, lab, bench, attempt));
        if (column.isEmpty()) {
            add(new FreeBench(bench, attempt.task()));
        }
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void pass(Glance later) {
        column.ifPresent(text -> text.pass(later));
    }

    @Override
    public void show(Glance glance) {

        column.ifPresent(text -> text.show(glance));
    }
}
