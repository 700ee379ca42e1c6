package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignPolicy.PolicyRequirement;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.PrerequisiteFact.UnsupportedVms;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.design.CurrentDesign;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Calculates how a cluster or a design recovers in each situation that a policy requires, whether or not the scenario
/// selects it. The other limits of the policy have no part in this, because they have their own rows.
final class RequirementFacts {

    private final ComplianceSubject subject;
    private final List<DesignFact> facts = new ArrayList<>();
    private final Map<Need, String> missing = new EnumMap<>(Need.class);

    RequirementFacts(ComplianceSubject subject, DesignRuleRunner rules) {
        this.subject = subject;
        Scenario scenario = subject.design().scenario();
        Map<Need, Demand> required = scenario.policy().needs();
        if (required.isEmpty()) {
            return;
        }
        InfrastructureDesign design = CurrentDesign.withRequirements(subject.design(), required.values());
        var context = new CheckContext(
                design.withScenario(design.scenario().withPolicy(OrganizationPolicy.NONE)), rules.limits());
        DesignFigures figures = DesignFigures.of(context);
        List<RuleResult> results = rules.check(figures.facts(), List.of());
        for (Demand demand : required.values()) {
            boolean covered = design.groups().stream()
                    .allMatch(group -> group.technologies().containsKey(demand.need()));
            facts.add(covered ? covered(demand, context, figures, results) : uncovered(demand));
        }
    }

    List<DesignFact> facts() {
        return facts;
    }

    /// Returns the name of the figure that a situation's open question is about; may be empty.
    String missingFigure(Need need) {
        return missing.getOrDefault(need, "");
    }

    private PolicyRequirement covered(
            Demand demand, CheckContext context, DesignFigures figures, List<RuleResult> all) {
        var own = new BitSet();
        IntStream.range(0, context.requirements.size())
                .filter(index -> context.requirements.get(index).need() == demand.need())
                .forEach(own::set);
        // Oversubscribed processors slow the VMs down, but do not keep them from starting.
        List<RuleResult> results = all.stream()
                .filter(result -> result.firing().topic() != DesignTopic.POLICY
                        && result.firing().topic() != DesignTopic.CPU_CAPACITY)
                .filter(result -> figures.affectedBy(result).intersects(own))
                .toList();
        List<RecoveryEstimate> estimates = own.stream()
                .mapToObj(index -> figures.estimator().estimate(context.requirements.get(index)))
                .toList();
        List<RuleResult> questions = results.stream()
                .filter(result -> result.outcome() == CheckOutcome.OPEN
                        || !result.condition().isEmpty())
                .toList();
        boolean untested =
                estimates.stream().anyMatch(estimate -> estimate.knownRto().isEmpty());
        Optional<RuleResult> first = questions.stream().findFirst();
        missing.put(
                demand.need(),
                first.map(result -> LimitResult.missingFigure(result, context.values))
                        .orElse(untested ? "Restore rate" : ""));
        return new PolicyRequirement(
                demand.need(),
                Told.YES,
                results.stream()
                        .filter(RequirementFacts::isObstacle)
                        .map(RuleResult::text)
                        .findFirst()
                        .orElse(""),
                first.map(RuleResult::text).orElse(untested ? "How fast is a restore? The RTO depends on it." : ""),
                demand.rpo().isKnown()
                        && questions.stream()
                                .noneMatch(result -> result.firing().topic() == DesignTopic.RPO),
                demand.rpo().or(Duration.ZERO).toSeconds(),
                longest(estimates, RecoveryEstimate::rpo),
                demand.rto().isKnown() && !untested,
                demand.rto().or(Duration.ZERO).toSeconds(),
                longest(estimates, RecoveryEstimate::rto));
    }

    /// A missed RPO or RTO may be a stricter one of the scenario, so the policy's rule compares those itself.
    private static boolean isObstacle(RuleResult result) {
        DesignTopic topic = result.firing().topic();
        return result.outcome() == CheckOutcome.FAILED
                ? topic != DesignTopic.RPO && topic != DesignTopic.RTO
                : result.outcome() == CheckOutcome.WARNING
                        && result.matched(UnsupportedVms.class).isPresent();
    }

    private static long longest(List<RecoveryEstimate> estimates, Function<RecoveryEstimate, Duration> time) {
        return estimates.stream()
                .map(time)
                .mapToLong(length -> Math.ceilDiv(length.toMillis(), 1_000))
                .max()
                .orElse(0);
    }

    private PolicyRequirement uncovered(Demand demand) {
        String unknown = "";
        if (demand.need() == Need.UNPLANNED_HOST_FAILURE && !subject.layoutKnown()) {
            unknown = ComplianceBuilder.LAYOUT;
        } else if (demand.need() == Need.SITE_DISASTER && !subject.replicationKnown()) {
            unknown = ComplianceBuilder.REPLICATION;
        } else if (demand.need() == Need.SITE_DISASTER && subject.existing() && allowsBackup(demand)) {
            unknown = ScenarioField.BACKUP_INTERVAL.label();
        }
        missing.put(demand.need(), unknown);
        return new PolicyRequirement(
                demand.need(),
                unknown.isEmpty() ? Told.NO : Told.UNKNOWN,
                "",
                unknown.isEmpty() ? "" : "Which technology protects the VMs? None is specified.",
                false,
                0,
                0,
                false,
                0,
                0);
    }

    /// No inventory lists backups.
    private boolean allowsBackup(Demand demand) {
        InfrastructureDesign design = subject.design();
        Duration restore = PlanningValues.recoveryFromBackup(design.scenario().have(), design.limits());
        Duration interval = design.limits().get(ProductLimit.SHORTEST_BACKUP_INTERVAL);
        return demand.rpo().holds(rpo -> rpo.compareTo(interval) >= 0) != Told.NO
                && demand.rto().holds(rto -> rto.compareTo(restore) >= 0) != Told.NO;
    }
}
