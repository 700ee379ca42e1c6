package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import java.util.List;
import java.util.stream.Stream;

/// The result of a step or of the whole rehearsal. It stays in view above the buttons.
final class RehearsalStatus extends Div {

    private List<String> shown = List.of();

    RehearsalStatus() {
        addClassName("runbook-status");
        getElement()
                .setAttribute("role", "status")
                .setAttribute("tabindex", "0")
                .setAttribute("aria-label", "Result");
    }

    void show(String text) {
        show("", text, List.of());
    }

    /// Repeats a question, which the console shows only below the whole script.
    void ask(String question) {
        show("", "Answer the question in the console.", List.of(question));
    }

    void show(RehearsalVerdict verdict) {
        show(
                verdict.kind().title(),
                "Rehearsal: " + verdict.kind().title(),
                Stream.concat(verdict.figures().stream(), verdict.reasons().stream())
                        .toList());
        if (!verdict.figures().isEmpty()) {
            getComponentAt(1).addClassName("runbook-headline");
        }
    }

    /// Shows the result of a step, or else that of its event.
    void show(RunbookStep step, int index, RehearsalStepResults results) {
        var event = results.of(new ScriptId(index, true));
        var script = results.of(new ScriptId(index, false));
        if (script.isPresent()) {
            show(
                    script.get().title(),
                    "Step " + step.number() + ": " + script.get().title(),
                    script.get().messages());
        } else if (event.isPresent() && !event.get().passed()) {
            show(
                    event.get().title(),
                    "The event was not simulated.",
                    event.get().messages());
        } else if (event.isPresent()) {
            show("The event was simulated. Continue with the step.");
        } else {
            show("Step " + step.number() + (step.isManual() ? ": Manual" : ": No result yet"));
        }
    }

    /// Unchanged text is left alone, or screen readers would repeat it with every view.
    private void show(String result, String headline, List<String> details) {
        List<String> lines =
                Stream.concat(Stream.of(headline), details.stream()).toList();
        if (!lines.equals(shown)) {
            shown = lines;
            getElement().setAttribute("data-result", result);
            removeAll();
            lines.forEach(line -> add(new Paragraph(line)));
        }
    }
}
