package io.faultline.ui.runbook;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.workshop.analysis.DesignRehearsal;
import java.util.List;
import java.util.Optional;

/// Creates the result of a procedure and its Rehearse button.
///
/// @param rehearsed the latest rehearsal of each procedure
/// @param opener empty if the viewer may not rehearse
public record ProcedureControls(List<DesignRehearsal> rehearsed, Optional<RunbookArticle.RehearsalOpener> opener) {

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
        return new Component[] {result(procedure), cell, figures(rehearsal(procedure)), progress};
    }

    /// Creates the result of a rehearsal whose procedure is no longer in the runbook.
    public static Component[] resultOnly(DesignRehearsal rehearsal) {
        return new Component[] {result(rehearsal), figures(Optional.of(rehearsal))};
    }

    private Optional<DesignRehearsal> rehearsal(RunbookProcedure procedure) {
        return rehearsed.stream()
                .filter(one -> one.procedure().equals(procedure.title()))
                .findFirst();
    }

    /// One rehearsal never hides a problem of the automated run.
    private Span result(RunbookProcedure procedure) {
        if (procedure.hasProblem()) {
            return label(
                    procedure.status() == RunbookStep.Status.FAILED ? "Failed in simulation" : "Target missed",
                    "Failed");
        }
        String automated = procedure.status() == RunbookStep.Status.PASSED
                ? "Passed in simulation"
                : procedure.status().title();
        return rehearsal(procedure).map(ProcedureControls::result).orElseGet(() -> label(automated, ""));
    }

    private static Span result(DesignRehearsal rehearsal) {
        return rehearsal.passed() ? label("Rehearsal passed", "Passed") : label("Rehearsal failed", "Failed");
    }

    private static Paragraph figures(Optional<DesignRehearsal> rehearsal) {
        var figures = new Paragraph();
        figures.addClassNames("dim", "rehearsal-figures");
        rehearsal.map(DesignRehearsal::summary).filter(text -> !text.isEmpty()).ifPresent(figures::setText);
        return figures;
    }

    private static Span label(String text, String result) {
        var label = new Span(text);
        label.getElement().setAttribute("data-result", result);
        return label;
    }
}
