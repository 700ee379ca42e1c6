package io.faultline.planning.search;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.replication.TargetMargin;
import io.faultline.planning.result.verdict.Change;
import java.util.List;
import java.util.stream.Stream;

/// Finds the changes to size again, because a later change altered what they were sized for.
final class OutdatedChanges {
    private OutdatedChanges() {}

    static List<Change> of(DesignPlan plan) {
        return Stream.concat(linkForStretchCluster(plan), timesWithoutMargin(plan).stream())
                .toList();
    }

    /// Returns the WAN link that was ordered before a stretch cluster was split.
    private static Stream<Change> linkForStretchCluster(DesignPlan plan) {
        return plan.changes().reversed().stream()
                .dropWhile(change -> !splitsStretchCluster(change))
                .filter(change -> change.topic().equals(ScenarioField.BETWEEN_SITES.key()));
    }

    private static boolean splitsStretchCluster(Change change) {
        return change.values().told(ScenarioField.STRETCHED) == Told.NO;
    }

    /// Returns the times that were chosen for an RTO before a purchase, if that RTO has since lost its margin.
    private static List<Change> timesWithoutMargin(DesignPlan plan) {
        List<Change> early = plan.changes().reversed().stream()
                .dropWhile(change -> change.piece().isFree())
                .filter(change -> change.piece().isFree()
                        && (change.values().has(ScenarioField.RESILIENCY_PERIOD)
                                || change.values().has(ScenarioField.DECISION)))
                .toList();
        return early.isEmpty() || plan.designResults().stream().allMatch(OutdatedChanges::hasMargin)
                ? List.of()
                : early;
    }

    private static boolean hasMargin(RequirementResult result) {
        return result.requirement().demand().rto().optional().stream()
                .allMatch(target -> result.estimate().rto().compareTo(TargetMargin.aimFor(target)) <= 0);
    }
}
