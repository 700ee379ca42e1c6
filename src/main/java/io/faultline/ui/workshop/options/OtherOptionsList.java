package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// The designs and architectures that have no card, each with the reason why it is not recommended.
final class OtherOptionsList extends UnorderedList {

    /// Creates the list.
    ///
    /// @param designs the indexes of the designs without a card
    /// @param brief whether to give the reasons in a few words
    OtherOptionsList(FlowState state, List<Integer> designs, boolean brief, IntConsumer select) {
        AssessmentSummary summary = state.summary();
        for (int index : designs) {
            DesignResult design = summary.designs().get(index);
            String reason = design.failed().isEmpty()
                    ? design.choice()
                            .map(choice -> text(choice.reason(), brief))
                            .orElse(design.status() + ".")
                    : Phrases.list(design.failed().stream()
                                    .map(RequirementSummary::title)
                                    .toList()) + " not met.";
            addLine(design.name(), reason).add(link("Select", design.name(), () -> select.accept(index)));
        }
        for (var other : summary.designs()
                .getFirst()
                .choice()
                .map(ArchitectureChoice::others)
                .orElse(List.of())) {
            ListItem line = addLine(other.name().text(), text(other.reason(), brief));
            if (state.canEdit() && other.best().isPresent()) {
                line.add(link(
                        "Assess",
                        other.name().text(),
                        () -> assess(state, Optional.of(other.name().type()))));
            }
        }
    }

    /// Names the architecture of the first design, or leaves that choice to the rules again.
    static void assess(FlowState state, Optional<StandardArchitecture> architecture) {
        state.select(0);
        state.edit(scenario -> scenario.withTarget(scenario.target().withArchitecture(architecture)))
                .ifPresent(refusal -> new FlowDialog("Not changed", new Paragraph(refusal)).open());
    }

    private static String text(Check reason, boolean brief) {
        return brief ? reason.summary() : reason.text();
    }

    private ListItem addLine(String name, String reason) {
        var line = new ListItem(Pieces.span("other-option-name", name + ": "), new Span(reason + " "));
        add(line);
        return line;
    }

    private static NativeButton link(String verb, String name, Runnable action) {
        NativeButton link = Controls.link(verb, action);
        link.setAriaLabel(verb + ": " + name);
        return link;
    }
}
