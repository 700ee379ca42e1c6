package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableCell;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.summary.ConditionsDialog;
import java.util.stream.Stream;

/// The last cell of a design: its overall verdict, and what can be done with it.
final class DesignActions extends NativeTableCell {
    private final FlowState state;
    private final int index;
    private final Div verdict = Pieces.div("flow-slot");
    private final NativeButton conditions;
    private final NativeButton tryIt;
    private final NativeButton select;
    private final NativeButton remove;
    private final NativeButton reset;

    DesignActions(FlowState state, int index, AddedOptions added) {
        this.state = state;
        this.index = index;
        conditions = Controls.link("", () -> ConditionsDialog.open(state, index));
        tryIt = Controls.button(
                "Try it",
                "small",
                () -> TryItDialog.open(state, state.summary().designs().get(index)));
        select = Controls.button("Select", "small option-select", () -> state.select(index));
        remove = Controls.link("Remove", () -> added.remove(index));
        reset = Controls.link("Return to the recommendation", added::returnToRecommendation);
        add(Pieces.div(
                "option-result",
                Pieces.div("option-verdict", verdict, conditions),
                Pieces.div("flow-row", remove, reset, tryIt, select)));
    }

    void show(DesignResult design) {
        showVerdict(design);
        boolean selected = state.selectedIndex() == index;
        select.setText(selected ? "Selected" : "Select");
        select.getElement().setAttribute("aria-pressed", String.valueOf(selected));
        tryIt.setVisible(TryItDialog.isOffered(state, design));
        remove.setVisible(state.canEdit() && ArchitectureChoice.Role.ADDED.isOf(design));
        reset.setVisible(index == 0
                && state.canEdit()
                && state.inputs().given().target().architecture().isPresent());
        Stream.of(conditions, tryIt, select, remove)
                .forEach(button -> button.setAriaLabel(button.getText() + ": " + design.name()));
    }

    private void showVerdict(DesignResult design) {
        VerdictState worst = design.finalState();
        verdict.removeAll();
        verdict.add(StatusIcon.of(worst).line(design.coverage().describe(worst)));
        VerdictConditions all = VerdictConditions.of(design);
        conditions.setText((all.items().isEmpty() ? "with " : "")
                + all.count().orElse("")
                + (worst != VerdictState.MET_IF ? "" : all.items().size() == 1 ? " holds" : " hold"));
        conditions.setVisible(all.count().isPresent());
    }

    void focus() {
        select.focus();
    }
}
