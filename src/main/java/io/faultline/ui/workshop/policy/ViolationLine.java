package io.faultline.ui.workshop.policy;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Need;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.Optional;

/// Says that a design violates the policy, and what to do about it.
public final class ViolationLine {
    private ViolationLine() {}

    /// Returns the line; empty without a violation.
    public static Optional<Component> of(FlowState state, DesignResult design) {
        return ofUnplanned(state, design)
                .or(() ->
                        line(design, Controls.link("Show the limits", () -> new DesignComplianceDialog(state).open())));
    }

    /// Returns the line if the policy asks for a requirement that the viewer can still select.
    static Optional<Component> ofUnplanned(FlowState state, DesignResult design) {
        List<Need> selected = design.scenario().together().wanted();
        List<String> unplanned = design.compliance().withState(ComplianceState.VIOLATES).stream()
                .flatMap(row -> Need.of(row.key()).stream())
                .filter(need -> !selected.contains(need))
                .map(ScenarioTerms::title)
                .toList();
        return unplanned.isEmpty() || !state.canEdit()
                ? Optional.empty()
                : line(
                        design,
                        Controls.link(
                                "Select " + Phrases.list(unplanned) + " under Requirements",
                                () -> state.goTo(FlowStep.REQUIREMENTS)));
    }

    private static Optional<Component> line(DesignResult design, Component action) {
        return design.compliance()
                .violation()
                .filter(_ -> design.isBuilt())
                .map(text -> StatusIcon.FAILED.line(new Span(text + " "), action));
    }
}
