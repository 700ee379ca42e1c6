package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.function.IntConsumer;

/// The designs and architectures that have no column, each with the reason why it is not recommended.
final class OtherOptionsList extends UnorderedList {

    private static final String NO_ADVANTAGE = "The first option has no advantage over it.";

    private final Runnable beforeAction;
    private int count;

    /// Creates the list.
    ///
    /// @param beforeAction runs when any of the links is selected
    OtherOptionsList(
            FlowState state, ComparedDesigns compared, AddedOptions added, IntConsumer select, Runnable beforeAction) {
        this.beforeAction = beforeAction;
        List<DesignResult> designs = state.summary().designs();
        var reasons = new DecisionReasons(state.summary(), 0);
        for (int index : compared.lines()) {
            DesignResult design = designs.get(index);
            ListItem line = addLine(design.name(), reasons.against(design).orElse(NO_ADVANTAGE));
            line.add(link("Select", design.name(), () -> select.accept(index)));
            if (state.canEdit() && ArchitectureChoice.Role.ADDED.isOf(design)) {
                line.add(new Text(" "), link("Remove", design.name(), () -> added.remove(index)));
            }
        }
        var others = designs.getFirst().choice().map(ArchitectureChoice::others).orElse(List.of());
        for (var other : others) {
            ListItem line = addLine(other.name().text(), reasons.against(other));
            if (state.canEdit() && other.best().isPresent()) {
                line.add(link(
                        "Assess",
                        other.name().text(),
                        () -> added.add(other.name().type(), compared.nextReplaced())));
            }
        }
        if (state.canEdit() && others.stream().anyMatch(other -> other.best().isPresent())) {
            compared.nextReplaced()
                    .ifPresent(index -> add(Pieces.in(
                            new ListItem("Assess moves “" + designs.get(index).name() + "” to this list"
                                    + (index == state.selectedIndex() ? " and deselects it." : ".")),
                            "other-options-note")));
        }
    }

    /// Returns the number of options.
    int count() {
        return count;
    }

    private ListItem addLine(String name, String reason) {
        var line = new ListItem(Pieces.span("other-option-name", name + ": "), new Span(reason + " "));
        add(line);
        count++;
        return line;
    }

    private NativeButton link(String verb, String name, Runnable action) {
        NativeButton link = Controls.link(verb, () -> {
            beforeAction.run();
            action.run();
        });
        link.setAriaLabel(verb + ": " + name);
        return link;
    }
}
