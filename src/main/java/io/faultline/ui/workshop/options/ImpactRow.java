package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.diagram.FailureFigures;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.diagram.FailureOutcome.Source;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of a card that shows the selected failure. Its buttons outlive updates, so that they keep the focus.
final class ImpactRow extends Div {

    private final Span text = Pieces.span("impact-text", "");
    private final NativeButton whatIf;
    private final NativeButton source = Pieces.in(Controls.link("", this::openDetails), "impact-source");
    private final HtmlComponent progress = new HtmlComponent("progress");
    private final Div rpo = Pieces.div("recovery-figure");
    private final Div rto = Pieces.div("recovery-figure");
    private final Div figures;
    private final Span group = Pieces.span("dim", "");
    private String design = "";
    private List<String> details = List.of();

    ImpactRow(Runnable openWhatIf) {
        whatIf = Controls.link(WhatIfTopic.RECOVERY.title(), openWhatIf);
        figures = Pieces.div(
                "recovery-figures",
                new Div(Controls.link("Data loss (RPO)", openWhatIf), rpo),
                new Div(Controls.link("Until the VMs have booted (RTO)", openWhatIf), rto));
        addClassName("option-recovery");
        add(Pieces.div("impact-line", new Div(text, new Span(" "), whatIf), source, progress), figures, group);
    }

    /// Shows an outcome.
    ///
    /// @param stopped whether a pending outcome waits for the user to resume the simulation
    void show(String designName, FailureOutcome outcome, boolean stopped) {
        boolean pending = outcome.source() == Source.PENDING;
        design = designName;
        details = outcome.details();
        text.setText(pending && stopped ? "Simulation stopped" : outcome.text());
        text.setClassName("down", outcome.failed());
        source.setText(outcome.source().title());
        source.setAriaLabel(outcome.source().title() + ": " + designName);
        source.setVisible(!details.isEmpty());
        progress.getElement().setAttribute("aria-label", "Simulating: " + designName);
        progress.setVisible(pending && !stopped);
        whatIf.setVisible(outcome.figures().isEmpty());
        figures.setVisible(outcome.figures().isPresent());
        group.setText(outcome.figures().map(FailureFigures::scope).orElse(""));
        outcome.figures().ifPresent(both -> {
            boolean provisional = both.state().equals(Optional.of(VerdictState.UNKNOWN));
            show(rpo, both.dataLoss(), provisional);
            show(rto, both.downtime(), provisional);
        });
    }

    private static void show(Div target, FailureFigures.Figure figure, boolean provisional) {
        boolean missed = figure.isMissed() && !provisional;
        String remarks = Stream.of(
                        (missed ? "misses the " : "") + figure.targetText(),
                        provisional && figure.time().isPresent() ? "provisional" : "",
                        figure.note())
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.joining(", "));
        target.removeAll();
        target.add(
                Pieces.span(missed ? "recovery-value down" : "recovery-value", figure.text()),
                Pieces.span("dim", remarks));
    }

    private void openDetails() {
        new FlowDialog(design, details.stream().map(Paragraph::new).toArray(Paragraph[]::new)).open();
    }
}
