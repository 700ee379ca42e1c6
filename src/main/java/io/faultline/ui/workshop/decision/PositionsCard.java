package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.analysis.StatedPosition;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;

/// Shows how many have taken a position, and after the reveal who agrees with the selected design.
final class PositionsCard extends Div {

    private final FlowState state;

    PositionsCard(FlowState state) {
        this.state = state;
        var reveal = Controls.link(
                "Reveal positions", () -> state.change(c -> c.facilitation().reveal(c.id())));
        var all = Controls.link("All positions", this::openAll);
        reveal.addClickListener(_ -> all.focus());
        Div lines = Pieces.div("decision-lines");
        FlowCard card = FlowCard.titled("Positions", reveal, all);
        card.add(lines);
        add(card);
        addClassName("positions");
        state.observe(
                this,
                () -> state.workshop().ifPresent(workshop -> {
                    all.setVisible(!workshop.participants().isEmpty() || workshop.revealed());
                    reveal.setVisible(all.isVisible() && state.canEdit() && !workshop.revealed());
                    show(lines, StatedPosition.summarize(positions(state)));
                    long joined = workshop.participants().stream()
                            .filter(one -> one.hasAccess() || one.hasPosition())
                            .count();
                    long taken = workshop.participants().stream()
                            .filter(Workshop.Participant::hasPosition)
                            .count();
                    if (joined == 0) {
                        lines.add(Controls.hint("Nobody has joined. Select Invite to ask for positions."));
                    } else if (!workshop.revealed() || taken < joined) {
                        lines.add(Controls.hint("Positions taken: " + taken + " of " + joined
                                + (workshop.revealed() ? "." : ", still hidden.")));
                    }
                }));
    }

    static List<String> designNames(FlowState state) {
        return state.summary().designs().stream().map(DesignResult::name).toList();
    }

    static List<StatedPosition> positions(FlowState state) {
        return state.workshop()
                .flatMap(workshop -> state.designs()
                        .map(designs -> StatedPosition.of(
                                workshop, designs.choices(), designNames(state), state.selectedIndex())))
                .orElse(List.of());
    }

    private static void show(Div lines, List<StatedPosition> positions) {
        lines.removeAll();
        for (StatedPosition one : positions) {
            StatusIcon icon = one.agrees() ? StatusIcon.MET : StatusIcon.FAILED;
            var line = (one.outdated() ? StatusIcon.UNCHECKED : icon)
                    .line(new Span(Pieces.span("name", one.name()), new Span(one.text())));
            line.getElement().getChild(0).setAttribute("aria-hidden", "true");
            lines.add(line);
        }
    }

    private void openAll() {
        Div lines = Pieces.div("decision-lines");
        var newRound = Controls.confirming(
                "Start new round",
                "Start a new round?",
                () -> "All positions are deleted, and new ones are hidden again. Recorded decisions keep theirs.",
                () -> state.change(c -> c.facilitation().startNewRound(c.id())));
        state.observe(
                lines,
                () -> state.workshop().ifPresent(workshop -> {
                    newRound.setVisible(state.canEdit() && workshop.revealed());
                    show(lines, positions(state));
                    workshop.participants().stream()
                            .filter(one -> !workshop.revealed() || !one.hasPosition())
                            .forEach(one -> lines.add(Controls.hint(
                                    one.name() + (one.hasPosition() ? ": still hidden" : ": no position yet"))));
                }));
        new FlowDialog("Positions", lines, new Div(newRound)).open();
    }
}
