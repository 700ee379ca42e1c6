package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import io.faultline.proof.runbook.Runbook;
import io.faultline.proof.runbook.RunbookStep;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.runbook.RunbookStepView;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.Notice;
import io.faultline.workshop.WorkshopId;
import java.util.List;

/// The runbook beside its rehearsal, one step at a time. A step runs in the console exactly as it is printed.
@StyleSheet("runbook.css")
public final class RunbookPane extends Div implements Pane {

    private final Runbook runbook;
    private final List<RunbookStep> steps;
    private final Bench bench;
    private final Select<RunbookStep> choice = new Select<>();
    private final Div content = new Div();
    private final Span status = new Span();
    private final NativeButton previous = button("Previous", () -> move(-1));
    private final NativeButton next = button("Next", () -> move(1));
    private final NativeButton run =
            button("Run step", () -> enter(choice.getValue().script()));
    private final NativeButton simulate =
            button("Simulate this", () -> choice.getValue().event().ifPresent(event -> enter(event.script())));
    private final NativeButton skip;
    private String entered = "";
    private boolean blocked;

    /// Shows the first step of a runbook, which has at least one.
    public RunbookPane(Runbook runbook, WorkshopId workshop, Attempt attempt, Bench bench) {
        this.runbook = runbook;
        this.bench = bench;
        steps = runbook.steps();
        addClassName("runbook-pane");
        content.addClassName("runbook-content");
        content.getElement()
                .setAttribute("role", "region")
                .setAttribute("tabindex", "0")
                .setAttribute("aria-label", "Runbook");
        status.getElement().setAttribute("role", "status");
        run.addClassName("primary");
        var fastForward = new FastForward(attempt);
        skip = button("Skip the wait", () -> {
            if (!bench.isReadOnly()) {
                Later.show(UI.getCurrent(), fastForward.start(), _ -> {});
            }
        });
        addDetachListener(_ -> fastForward.stop());
        choice.setLabel("Runbook step");
        choice.setItems(steps);
        choice.setItemLabelGenerator(step -> step.number() + " " + step.title());
        choice.addValueChangeListener(changed -> showStep(changed.getValue()));
        choice.setValue(steps.getFirst());
        var controls = new Div(previous, run, next, skip, status);
        controls.addClassName("runbook-actions");
        var back = new Anchor("/workshops/" + workshop.value() + "/runbook", "Back to the workshop");
        add(back, choice, content, controls);
    }

    private static NativeButton button(String label, Runnable action) {
        var button = new NativeButton(label, _ -> action.run());
        button.addClassNames("btn", "small");
        return button;
    }

    private void move(int offset) {
        choice.setValue(steps.get(Math.clamp(steps.indexOf(choice.getValue()) + (long) offset, 0, steps.size() - 1)));
    }

    private void showStep(RunbookStep step) {
        var view = new RunbookStepView(step);
        view.addToEvent(simulate);
        var notice = new Paragraph(Runbook.NOTICE);
        notice.addClassName("dim");
        content.removeAll();
        runbook.procedures().stream()
                .filter(procedure -> procedure.steps().contains(step))
                .forEach(procedure -> content.add(new H2(procedure.title())));
        content.add(view, notice);
        content.getElement().executeJs("this.scrollTop = 0");
        updateButtons();
    }

    private void enter(String script) {
        if (!blocked && !script.isEmpty()) {
            bench.enter(script);
            bench.resume();
        }
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void show(Glance glance) {
        glance.view().newConsole().stream().map(entry -> entry.typed().strip()).forEach(this::noteEntered);
        boolean asking = glance.view().notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.CONFIRMING);
        boolean busy = FastForward.isScriptBusy(glance.view());
        blocked = bench.isReadOnly() || asking || busy;
        if (asking || busy) {
            status.setText(asking ? "Answer the question in the console." : "Running in the console…");
        } else {
            status.setText(entered.isEmpty() ? "" : entered + " has ended. Check the console for errors.");
        }
        setDisabled(skip, !busy || bench.isReadOnly());
        updateButtons();
    }

    private void noteEntered(String typed) {
        RunbookStep step = choice.getValue();
        if (!step.isManual() && typed.equals(step.script().strip())) {
            entered = "Step " + step.number();
        } else if (step.event()
                .filter(event -> typed.equals(event.script().strip()))
                .isPresent()) {
            entered = "The event of step " + step.number();
        }
    }

    /// The buttons stay focusable, so that keyboard users keep their place.
    private void updateButtons() {
        RunbookStep step = choice.getValue();
        setDisabled(previous, step.equals(steps.getFirst()));
        setDisabled(next, step.equals(steps.getLast()));
        setDisabled(run, blocked || step.isManual());
        setDisabled(simulate, blocked);
    }

    private static void setDisabled(NativeButton button, boolean disabled) {
        button.getElement().setAttribute("aria-disabled", String.valueOf(disabled));
    }
}
