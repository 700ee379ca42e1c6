package io.faultline.planning.search;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.replication.TargetMargin;
import io.faultline.planning.result.verdict.Change;
import java.util.List;

/// Finds the settings to choose again, because a later change such as a Windows Server upgrade lengthened a recovery.
final class OutdatedSettings {
    private OutdatedSettings() {}

    /// Returns the times that were chosen for an RTO before a purchase, if that RTO has since lost its margin.
    static List<Change> of(DesignPlan plan) {
        List<Change> early = plan.changes().reversed().stream()
                .dropWhile(change -> change.piece().isFree())
                .filter(change -> change.piece().isFree()
                        && (change.values().has(ScenarioField.RESILIENCY_PERIOD)
                                || change.values().has(ScenarioField.DECISION)))
                .toList();
        return early.isEmpty() || plan.designResults().stream().allMatch(OutdatedSettings::hasMargin)
                ? List.of()
                : early;
    }

    private static boolean hasMargin(RequirementResult result) {
        return result.requirement().demand().rto().optional().stream()
                .allMatch(target -> result.estimate().rto().compareTo(TargetMargin.aimFor(target)) <= 0);
    }
}
