package io.faultline.ui.runbook;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import java.util.Map;
import java.util.Optional;

/// Creates the result of a procedure and its Rehearse button.
///
/// @param rehearsed whether the last rehearsal passed, by the title of its procedure
/// @param opener empty if the viewer may not rehearse
public record ProcedureControls(Map<String, Boolean> rehearsed, Optional<RunbookArticle.RehearsalOpener> opener) {

    public Component[] of(RunbookProcedure procedure) {
        var cell = new Div();
        cell.addClassName("runbook-actions");
        cell.setVisible(opener.isPresent());
        var progress = new Paragraph();
        if (opener.isPresent() && procedure.recording().isPresent()) {
            var rehearse = new NativeButton("Rehearse", _ -> {
                progress.removeAll();
                progress.add(opener.orElseThrow().open(procedure));
            });
            rehearse.addClassNames("btn", "small");
            rehearse.setAriaLabel("Rehearse: " + procedure.title());
            cell.add(rehearse);
        }
        return new Component[] {result(procedure), cell, progress};
    }

    /// A rehearsal does not measure time, so it never hides a problem of the automated run.
    private Span result(RunbookProcedure procedure) {
        if (procedure.hasProblem()) {
            return label(
                    procedure.status() == RunbookStep.Status.FAILED ? "Failed in simulation" : "Target missed",
                    "Failed");
        }
        Boolean passed = rehearsed.get(procedure.title());
        if (passed != null) {
            return passed ? label("Rehearsal passed", "Passed") : label("Rehearsal failed", "Failed");
        }
        return label(
                procedure.status() == RunbookStep.Status.PASSED
                        ? "Passed in simulation"
                        : procedure.status().title(),
                "");
    }

    private static Span label(String text, String result) {
        var label = new Span(text);
        label.getElement().setAttribute("data-result", result);
        return label;
    }
}
