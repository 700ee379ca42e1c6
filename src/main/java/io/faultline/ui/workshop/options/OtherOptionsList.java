package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.function.IntConsumer;

/// The designs and architectures that have no card, each with the reason why it is not recommended.
final class OtherOptionsList extends UnorderedList {

    private final Runnable beforeAction;
    private int count;

    /// Creates the list.
    ///
    /// @param beforeAction runs when any of the links is selected
    OtherOptionsList(
            FlowState state, ComparedDesigns compared, AddedOptions added, IntConsumer select, Runnable beforeAction) {
        this.beforeAction = beforeAction;
        List<DesignResult> designs = state.summary().designs();
        boolean brief = compared.cards().size() == 2;
        boolean open =
                compared.cards().stream().anyMatch(index -> designs.get(index).finalState() == VerdictState.UNKNOWN);
        var reasons = new DecisionReasons(state.summary(), 0);
        for (int index : compared.lines()) {
            DesignResult design = designs.get(index);
            ListItem line = addLine(
                    design.name(),
                    reasons.shortfall(design)
                            .filter(_ -> design.failed().isEmpty())
                            .orElseGet(() -> reason(design, brief, open)));
            line.add(link("Select", design.name(), () -> select.accept(index)));
            if (state.canEdit() && ArchitectureChoice.Role.ADDED.isOf(design)) {
                line.add(new Text(" "), link("Remove", design.name(), () -> added.remove(index)));
            }
        }
        var others = designs.getFirst().choice().map(ArchitectureChoice::others).orElse(List.of());
        for (var other : others) {
            ListItem line = addLine(other.name().text(), text(other.reason(), brief));
            if (state.canEdit() && other.best().isPresent()) {
                line.add(link(
                        "Assess",
                        other.name().text(),
                        () -> added.add(other.name().type(), compared.nextReplaced())));
            } else if (state.canEdit()) {
                line.add(Pieces.span("dim", "Ruled out."));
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

    /// Returns why a design is not recommended.
    ///
    /// @param open whether a card is Unknown, so that a design which meets everything must say so
    private static String reason(DesignResult design, boolean brief, boolean open) {
        if (!design.failed().isEmpty()) {
            return Phrases.list(design.failed().stream()
                            .map(RequirementSummary::title)
                            .toList()) + " not met.";
        }
        String status = design.status() + ".";
        return design.choice()
                .map(choice -> (open && ConfirmedAlternative.meetsEverything(design) ? status + " " : "")
                        + text(choice.reason(), brief))
                .orElse(status);
    }

    private static String text(Check reason, boolean brief) {
        return brief ? reason.summary() : reason.text();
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
