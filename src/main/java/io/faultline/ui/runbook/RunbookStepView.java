package io.faultline.ui.runbook;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.runbook.RunbookStep;
import java.util.List;

/// One step of a runbook, with its script, its expected result and what the simulation showed.
@StyleSheet("runbook.css")
public final class RunbookStepView extends Div {

    private final Div actions = new Div();

    /// Shows a step.
    ///
    /// @param cmdlets those to name above the script; may be empty
    public RunbookStepView(RunbookStep step, List<String> cmdlets) {
        addClassName("runbook-step");
        add(new H3(step.number() + " " + step.title()));
        step.event().ifPresent(simulated -> {
            var event = new Div();
            event.addClassNames("told", "ours", "runbook-simulation");
            event.add(labeled("In the simulator only", simulated.description()));
            add(event);
        });
        if (!cmdlets.isEmpty()) {
            add(labeled("Runs", String.join(", ", cmdlets)));
        }
        add(labeled("Where", step.location()));
        if (step.disruptive()) {
            add(labeled("Disruptive", "It changes nothing until you type " + RunbookStep.CONFIRMATION + "."));
        }
        if (!step.instruction().isEmpty()) {
            add(
                    step.isManual()
                            ? labeled("Manual step, not simulated", step.instruction())
                            : new Paragraph(step.instruction()));
        }
        add(labeled("Expected result", step.expected()));
        if (!step.code().isEmpty()) {
            var script = new Pre(step.code());
            script.getElement()
                    .setAttribute("role", "group")
                    .setAttribute("aria-label", "Script of step " + step.number());
            actions.addClassName("runbook-actions");
            add(script, actions);
        }

        if (step.status() != RunbookStep.Status.MANUAL) {
            Paragraph result = labeled("Automated run", step.outcome() + ". " + step.observed());
            result.addClassName(step.status() == RunbookStep.Status.PASSED ? "runbook-simulation" : "runbook-failure");
            add(result);
        } else if (!step.observed().isEmpty()) {
            Paragraph remark = labeled("Automated run", step.observed());
            remark.addClassName("runbook-simulation");
            add(remark);
        }
    }

    /// Adds controls below the script. A step without commands does not show them.
    public void addToScript(Component... controls) {
        actions.add(controls);
    }

    private static Paragraph labeled(String label, String text) {
        var name = new Span(label + ": ");
        name.addClassName("runbook-label");
        return new Paragraph(name, new Text(text));
    }
}
