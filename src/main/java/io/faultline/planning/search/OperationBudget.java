package io.faultline.planning.search;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cost;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Ends an assessment that runs the rules too often. It counts work and not time, so the result is the same everywhere.
final class OperationBudget {
    /// One operation is one VM in one trial design.
    static final long DEFAULT_OPERATIONS = 50_000_000;

    private static final int OPERATIONS_PER_TRIAL = 1_000;
    private static final int OPERATIONS_PER_WORKLOAD = 20;

    /// Thrown through the planner when nothing is left.
    static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final ProductLimits limits;
    private final InfrastructureDesign unplanned;
    private long remaining;

    OperationBudget(Scenario scenario, ProductLimits limits, long operations) {
        this.limits = limits;
        unplanned = InfrastructureDesign.build(scenario.have(), scenario, new Architecture(Map.of(), false), limits);
        remaining = operations;
    }

    /// Returns a listener that also charges each trial design.
    PlanningProgress charging(PlanningProgress progress) {
        return (done, total) -> {
            progress.report(done, total);
            remaining -= OPERATIONS_PER_TRIAL
                    + unplanned.vms().size()
                    + (long) OPERATIONS_PER_WORKLOAD * unplanned.groups().size();
            if (remaining < 0) {
                throw new ExhaustedException();
            }
        };
    }

    /// Returns the assessment for an exhausted budget, in which every verdict is Unknown.
    Assessment unknown(Advice screening) {
        List<Check> question = List.of(Check.withoutRule(
                CheckOutcome.OPEN,
                DesignTopic.OTHER,
                "The scenario is too large to assess. Can it be divided into one scenario for each cluster?"));
        List<RequirementVerdict> verdicts = unplanned.groups().stream()
                .flatMap(group -> group.demands().stream()
                        .map(demand ->
                                RequirementVerdict.uncovered(group, demand, VerdictState.UNKNOWN, question, question)))
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .toList();
        var topic = new TopicVerdict(Optional.of(VerdictState.UNKNOWN), "Not assessed.", question);
        var design = DesignResults.of(
                List.of(),
                unplanned,
                List.of(),
                verdicts,
                topic,
                topic,
                List.of(),
                List.of(),
                List.of(),
                new Cost(List.of()),
                screening,
                Optional.empty(),
                PolicyCompliance.NONE,
                limits);
        return new Assessment(screening.scenario(), design, List.of(design), screening);
    }
}
