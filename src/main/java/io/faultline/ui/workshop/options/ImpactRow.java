package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.diagram.FailureFigures;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.diagram.FailureOutcome.Source;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import java.util.List;
import java.util.Set;

/// The row of a card that shows the selected failure. Its buttons outlive updates, so that they keep the focus.
final class ImpactRow extends Div {

    private final Div icon = Pieces.div("flow-slot");
    private final Span text = Pieces.span("impact-text", "");
    private final NativeButton whatIf;
    private final NativeButton source = Pieces.in(Controls.link("", this::openDetails), "impact-source");
    private final HtmlComponent progress = new HtmlComponent("progress");
    private final RecoveryBars bars;
    private final Span group = Pieces.span("dim", "");
    private String design = "";
    private List<String> details = List.of();

    ImpactRow(Runnable openWhatIf) {
        bars = new RecoveryBars(openWhatIf);
        whatIf = Controls.link(WhatIfTopic.RECOVERY.title(), openWhatIf);
        addClassNames("comparison-row", "option-recovery");
        add(
                Pieces.div("comparison-label", new Div("Impact")),
                Pieces.div("flow-line impact-line", icon, new Div(text, new Span(" "), whatIf), source, progress),
                bars,
                group);
    }

    /// Shows an outcome, and returns the kinds of bars that it needed.
    ///
    /// @param stopped whether a pending outcome waits for the user to resume the simulation
    Set<RecoveryBars.Basis> show(String designName, FailureOutcome outcome, boolean stopped) {
        boolean pending = outcome.source() == Source.PENDING;
        design = designName;
        details = outcome.details();
        icon.removeAll();
        icon.add(icon(outcome));
        text.setText(pending && stopped ? "Simulation stopped" : outcome.text());
        source.setText(outcome.source().title());
        source.setAriaLabel(outcome.source().title() + ": " + designName);
        source.setVisible(!details.isEmpty());
        progress.getElement().setAttribute("aria-label", "Simulating: " + designName);
        progress.setVisible(pending && !stopped);
        whatIf.setVisible(outcome.figures().isEmpty());
        bars.setVisible(outcome.figures().isPresent());
        group.setText(outcome.figures().map(FailureFigures::scope).orElse(""));
        return outcome.figures()
                .map(figures -> bars.show(figures, outcome.source() == Source.SIMULATED))
                .orElse(Set.of());
    }

    /// The usual names of the icons are verdicts, but a failure without a target has none.
    private static Span icon(FailureOutcome outcome) {
        return switch (outcome.severity()) {
            case NO_OUTAGE -> named(StatusIcon.MET, "No outage");
            case OUTAGE -> named(StatusIcon.CONDITION, "Outage");
            case FAILED -> named(StatusIcon.FAILED, "Problem");
            case UNKNOWN -> named(StatusIcon.UNCHECKED, "Unknown");
            case NOT_APPLICABLE -> StatusIcon.INAPPLICABLE.create();
        };
    }

    private static Span named(StatusIcon status, String name) {
        Span created = status.create();
        created.getElement().setAttribute("aria-label", name);
        return created;
    }

    private void openDetails() {
        new FlowDialog(design, details.stream().map(Paragraph::new).toArray(Paragraph[]::new)).open();
    }
}
