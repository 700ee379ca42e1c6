package io.faultline.planning.search;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.Remedy;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds to a shortlisted plan what no requirement asks for, but every order needs: current processors in added hosts,
/// a quorum witness, and the replication frequency for which a new link is sized. It runs after the ranking, and
/// drops an addition that would make a check worse.
final class PlanCompletion {

    private PlanCompletion() {}

    static DesignPlan complete(DesignPlan plan) {
        return plan.design().technologies().isEmpty()
                ? plan
                : withSizingFrequency(withWitness(withCurrentProcessors(plan)));
    }

    private static DesignPlan withSizingFrequency(DesignPlan plan) {
        CheckContext context = plan.context();
        if (context.values.isStated(ScenarioField.REPLICATION_FREQUENCY)) {
            return plan;
        }
        return Stream.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)
                .flatMap(target -> ReplicationLink.to(target, plan.design(), context.limits).stream())
                .flatMap(link -> plan.changes().stream()
                        .filter(change -> change.values().has(link.field()) && link.needsSizingFrequency(context)))
                .findFirst()
                .map(order -> withFrequencyFor(order, plan))
                .filter(other -> other.isAsGoodAs(plan))
                .orElse(plan);
    }

    /// The setting has the causes of the link's order, and serves the same needs.
    private static DesignPlan withFrequencyFor(Change order, DesignPlan plan) {
        Change frequency = Remedies.frequency(ReplicationLink.sizingFrequency(plan.context()));
        var setting = new Change(
                frequency.piece(),
                frequency.text(),
                order.causes(),
                new ChangeSubject(frequency.kind(), frequency.subject().site(), Change.SIZING_FREQUENCY),
                frequency.values(),
                List.of());
        Map<String, Set<Need>> needs = new HashMap<>(plan.needsByTopic());
        needs.put(setting.topic(), needs.getOrDefault(order.topic(), Set.of()));
        return plan.with(setting).serving(needs);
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
