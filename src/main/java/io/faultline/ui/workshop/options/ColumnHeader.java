package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DiagramState;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.status.TodayColumn;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import java.util.List;
import java.util.stream.Stream;

/// The name of a column, and its picture under the selected failure.
final class ColumnHeader extends NativeTableHeaderCell {
    private final H2 name = new H2();
    private final Span badge = Pieces.span("flow-badge", "Recommended");
    private final Div picture = Pieces.div("option-picture");
    private final Span outcome = Pieces.span("impact-text", "");
    private final NativeButton source = Pieces.in(Controls.link("", this::openDetails), "impact-source");
    private final HtmlComponent progress = new HtmlComponent("progress");
    private List<?> drawn = List.of();
    private List<String> details = List.of();

    ColumnHeader() {
        getElement().setAttribute("scope", "col");
        addClassName("option-header");
        add(Pieces.div("option-name", name, badge), picture, Pieces.div("impact-line", outcome, source, progress));
    }

    /// Shows today.
    ///
    /// @param status of its simulation; empty once that has finished
    void show(TodayColumn today, FailedPart part, String status) {
        name.setText(today.name());
        Stream.of(badge, source, progress).forEach(hidden -> hidden.setVisible(false));
        picture.setVisible(today.diagram().isPresent());
        today.diagram().ifPresent(diagram -> draw(diagram, today.stateAfter(part)));
        outcome.setText(status);
    }

    /// Shows a design.
    ///
    /// @param stopped whether a pending outcome waits for the user to resume the simulation
    void show(DesignResult design, boolean recommended, FailedPart part, boolean stopped) {
        FailureOutcome failure = FailureOutcome.of(design, part);
        boolean pending = failure.source() == FailureOutcome.Source.PENDING;
        name.setText(design.name());
        badge.setVisible(recommended);
        draw(DesignDiagram.of(design), DiagramState.of(design, part));
        outcome.setText(pending && stopped ? "Simulation stopped" : failure.text());
        outcome.setClassName("down", failure.failed());
        details = failure.details();
        source.setText(failure.source().title());
        source.setAriaLabel(failure.source().title() + ": " + design.name());
        source.setVisible(!details.isEmpty());
        progress.getElement().setAttribute("aria-label", "Simulating: " + design.name());
        progress.setVisible(pending && !stopped);
    }

    private void draw(DesignDiagram diagram, DiagramState state) {
        if (!drawn.equals(List.of(diagram, state))) {
            drawn = List.of(diagram, state);
            picture.removeAll();
            picture.add(new ArchitectureDiagram(diagram, state));
        }
    }

    private void openDetails() {
        new FlowDialog(name.getText(), details.stream().map(Paragraph::new).toArray(Paragraph[]::new)).open();
    }
}
