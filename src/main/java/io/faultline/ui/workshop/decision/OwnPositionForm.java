package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.radiobutton.RadioButtonGroup;
import com.vaadin.flow.component.textfield.TextArea;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.workshop.Participation;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.analysis.DesignChoices;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Where a participant picks a design and gives a reason. The choice follows its design when the list changes.
final class OwnPositionForm extends Div {

    private final RadioButtonGroup<String> design = new RadioButtonGroup<>("Design");
    private final TextArea reason = new TextArea("Your reason");
    private DesignChoices choices = DesignChoices.NONE;
    private List<String> offered = List.of();
    private int revision;

    OwnPositionForm(FlowState state, Runnable close) {
        addClassName("decision-form");
        design.addClassName("design-choice");
        reason.setMaxLength(Participation.LONGEST_REASON);
        saved(state).ifPresent(position -> reason.setValue(position.reason()));
        var status = new ActionStatus();
        add(
                design,
                reason,
                Pieces.div(
                        "flow-row",
                        Controls.button("Save position", "primary", () -> {
                            if (design.isEmpty()) {
                                status.fail("Select a design.");
                                return;
                            }
                            String label = design.getValue();
                            state.change(c -> c.services()
                                            .participation()
                                            .takePosition(
                                                    c.id(),
                                                    c.browser(),
                                                    revision,
                                                    label,
                                                    choices.keyOf(label),
                                                    reason.getValue()))
                                    .ifPresentOrElse(status::fail, close);
                        }),
                        status));
        state.observe(this, () -> state.designs().ifPresent(designs -> show(state, designs)));
    }

    static Optional<Workshop.Position> saved(FlowState state) {
        return state.workshop().flatMap(Workshop::self).flatMap(Workshop.Participant::position);
    }

    private void show(FlowState state, WorkshopDesigns designs) {
        reason.setHelperText(
                state.workshop().orElseThrow().revealed()
                        ? "Positions are revealed, so everyone sees yours."
                        : "Nobody sees your position until the facilitator reveals all of them.");
        DesignChoices previous = choices;
        choices = designs.choices();
        revision = designs.inputs().revision();
        Optional<String> stored = saved(state).flatMap(one -> choices.currentLabel(one.design(), one.designKey()));
        Optional<String> chosen =
                design.getOptionalValue().flatMap(label -> choices.currentLabel(label, previous.keyOf(label)));
        design.setHelperText(saved(state)
                .filter(_ -> stored.isEmpty())
                .map(one -> "Your saved choice is no longer offered: " + choices.describe(one))
                .orElse(designs.problem()));
        List<String> labels = choices.labels();
        // The designs in the table of Options, and the one that the participant has chosen.
        List<Integer> columns = state.summary().hasRequirements()
                ? ComparedDesigns.of(state.summary().designs(), state.selectedIndex(), false)
                        .columns()
                : List.of();
        Optional<String> own = chosen.or(() -> stored);
        List<String> items = Stream.concat(
                        labels.stream()
                                .filter(label ->
                                        columns.contains(labels.indexOf(label)) || own.equals(Optional.of(label))),
                        Stream.of(DesignChoices.NONE_OF_THESE))
                .toList();
        if (!items.equals(offered)) {
            offered = items;
            List<String> names = PositionsCard.designNames(state);
            design.setItems(items);
            design.setItemLabelGenerator(label -> labels.contains(label) ? names.get(labels.indexOf(label)) : label);
        }
        own.ifPresentOrElse(design::setValue, design::clear);
    }
}
