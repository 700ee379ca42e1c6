package io.faultline.ui.workshop.options;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.options.OptionCell.Action;
import io.faultline.ui.workshop.policy.DesignComplianceDialog;
import io.faultline.ui.workshop.requirements.EnvironmentPanel;
import java.util.List;
import java.util.Optional;

/// Decides what the cells open.
final class CellActions {
    private CellActions() {}

    static Optional<Action> of(FlowState state, int index, ComparisonRow row) {
        DesignResult design = state.summary().designs().get(index);
        return switch (row) {
            case ComparisonRow.Requirement requirement ->
                requirement.resultOf(design).flatMap(result -> ofRequirement(state, index, result));
            case ComparisonRow.Failure _ -> whatIf(state, index, WhatIfTopic.RECOVERY);
            case ComparisonRow.Topic.PROCESSORS -> whatIf(state, index, WhatIfTopic.CPU);
            case ComparisonRow.Topic.QUORUM ->
                whatIf(state, index, WhatIfTopic.QUORUM)
                        .filter(_ -> WhatIfSelection.appliesTo(WhatIfTopic.QUORUM, design));
            case ComparisonRow.Topic.POLICY ->
                Optional.of(new Action("Show the limits", () -> new DesignComplianceDialog(state).open()));
            case ComparisonRow.Topic.PURCHASES, ComparisonRow.Topic.COST -> Optional.empty();
        };
    }

    /// Offers to answer what leaves a result of today unknown.
    static Optional<Action> ofToday(FlowState state, ComparisonRow row, ComparisonCell cell) {
        if (!state.canEdit() || !cell.state().equals(Optional.of(VerdictState.UNKNOWN))) {
            return Optional.empty();
        }
        boolean aboutCopies = row.failure()
                .filter(part -> part == FailedPart.SITE || part == FailedPart.STORAGE)
                .isPresent();
        return Optional.of(new Action(
                "Describe the environment",
                aboutCopies
                        ? () -> EnvironmentPanel.open(
                                state,
                                cell.note(),
                                List.of(
                                        ScenarioField.SECOND_SITE,
                                        ScenarioField.COPIED_DISKS,
                                        ScenarioField.SECOND_SITE_HOSTS,
                                        ScenarioField.SHARED_STORAGE))
                        : () -> EnvironmentPanel.open(state)));
    }

    private static Optional<Action> ofRequirement(FlowState state, int index, RequirementSummary result) {
        if (result.state() == VerdictState.UNKNOWN && state.canEdit()) {
            Check question = result.verdicts().getFirst().questions().getFirst();
            return Optional.of(new Action("Answer the question", () -> EnvironmentPanel.open(state, question)));
        }
        return whatIf(state, index, WhatIfTopic.RECOVERY).filter(_ -> ScenarioTerms.hasTargets(result.need()));
    }

    private static Optional<Action> whatIf(FlowState state, int index, WhatIfTopic topic) {
        return Optional.of(new Action(
                "What if? Opens " + topic.title() + " with this design's values",
                () -> state.openWhatIf(topic, index)));
    }
}
