package io.faultline.planning.search;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.Remedy;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Adds to a shortlisted plan what no requirement asks for, but every order needs: current processors in added hosts,
/// and a quorum witness. It runs after the ranking, and drops an addition that would make a check worse.
final class PlanCompletion {

    private PlanCompletion() {}

    static DesignPlan complete(DesignPlan plan) {
        return plan.design().technologies().isEmpty() ? plan : withWitness(withCurrentProcessors(plan));
    }

    /// Adds the witness that a rule advises.
    static DesignPlan withWitness(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.is(CheckOutcome.WARNING) && check.remedy() == Remedy.CONFIGURE_WITNESS)
                .flatMap(check -> check.remedies().stream())
                .map(plan::with)
                .filter(other -> other.isAsGoodAs(plan))
                .findFirst()
                .orElse(plan);
    }

    private static DesignPlan withCurrentProcessors(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.topic() == DesignTopic.LIFECYCLE && check.is(CheckOutcome.WARNING))
                .flatMap(check -> check.remedies().stream())
                .filter(change -> change.kind() == ChangeKind.HOST_MODEL)
                .findFirst()
                .map(change -> withCompatibilityMode(plan.with(change)))
                .filter(other -> other.isAsGoodAs(plan))
                .orElse(plan);
    }

    private static DesignPlan withCompatibilityMode(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.topic() == DesignTopic.CPU_COMPATIBILITY && check.isUnresolved())
                .flatMap(check -> check.remedies().stream())
                .filter(change -> change.kind() == ChangeKind.PROCESSOR_COMPATIBILITY)
                .findFirst()
                .map(change -> plan.with(change).serving(withLiveMigration(plan, change)))
                .orElse(plan);
    }

    /// Returns the needs that each change serves, with those that rely on live migration for one more change.
    private static Map<String, Set<Need>> withLiveMigration(DesignPlan plan, Change change) {
        Map<String, Set<Need>> needs = new HashMap<>(plan.needsByTopic());
        needs.put(
                change.topic(),
                plan.context().requirements.stream()
                        .filter(requirement -> requirement.uses(Technology.LIVE_MIGRATION))
                        .map(Requirement::need)
                        .collect(Collectors.toSet()));
        return needs;
    }
}
