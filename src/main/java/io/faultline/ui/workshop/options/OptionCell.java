package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import java.util.Optional;

/// One result in the table. Its button outlives updates, so that it keeps the focus.
final class OptionCell extends NativeTableCell {
    private final String subject;
    private final Div icon = Pieces.div("flow-slot");
    private final Span text = Pieces.span("cell-result", "");
    private final NativeButton button = Pieces.in(new NativeButton(), "cell-result");
    private final Div note = Pieces.div("cell-note");
    private Optional<Action> action = Optional.empty();
    private ComparisonCell shown = ComparisonCell.EMPTY;

    /// What selecting the result does.
    ///
    /// @param title the tooltip, such as `Answer the question`
    record Action(String title, Runnable work) {}

    OptionCell(ComparisonRow row) {
        subject = row.title();
        button.addClickListener(_ -> action.ifPresent(known -> known.work().run()));
        addClassName("result-cell");
        getElement().setAttribute("data-row", subject);
        // A phone has no row headers beside the cells.
        Span label = Pieces.span("cell-label", subject);
        if (row instanceof ComparisonRow.Requirement requirement) {
            label.getElement().setAttribute("data-target", requirement.target());
        }
        add(label, Pieces.div("flow-line", icon, new Div(text, button, note)));
    }

    void show(String column, ComparisonCell cell, Optional<Action> onClick) {
        action = onClick;
        if (!cell.state().equals(shown.state())) {
            icon.removeAll();
            cell.state().ifPresent(state -> icon.add(StatusIcon.of(state).create()));
        }
        shown = cell;
        setClassName("is-empty", cell.result().isEmpty());
        setClassName("is-missed", cell.state().equals(Optional.of(VerdictState.NOT_MET)));
        setClassName("is-judged", cell.state().isPresent());
        text.setText(cell.result());
        text.setVisible(action.isEmpty());
        button.setText(cell.result());
        button.setVisible(action.isPresent());
        button.setTitle(action.map(Action::title).orElse(""));
        button.setAriaLabel(cell.result() + ": " + subject + ", " + column);
        note.setText(cell.note());
        note.setVisible(!cell.note().isEmpty());
    }
}
