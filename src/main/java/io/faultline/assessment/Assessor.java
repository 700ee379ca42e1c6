package io.faultline.assessment;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.assessment.ArchitecturePlanner.Proposal;
import io.faultline.assessment.purchase.OrderedStorage;
import io.faultline.design.Architecture;
import io.faultline.result.Assessment;
import io.faultline.result.DesignAim;
import io.faultline.result.DesignResult;
import java.util.List;

/// Plans and assesses designs with the rules and limits of an advisor. Thread-safe.
public final class Assessor {
    private final Advisor advisor;
    private final long operations;

    public Assessor(Advisor advisor) {
        this(advisor, OperationBudget.DEFAULT_OPERATIONS);
    }

    Assessor(Advisor advisor, long operations) {
        this.advisor = advisor;
        this.operations = operations;
    }

    /// Returns the design that the architecture rules prefer and its alternatives, with calculated verdicts.
    public Assessment assess(Scenario scenario) {
        return assess(scenario, PlanningProgress.NONE);
    }

    /// Assesses a scenario and reports the progress to a listener, which can cancel.
    public Assessment assess(Scenario scenario, PlanningProgress progress) {
        var evaluator = new DesignEvaluator(advisor);
        var budget = new OperationBudget(scenario, evaluator.limits(), operations);
        try {
            var planner = new ArchitecturePlanner(evaluator, scenario);
            List<Proposal> proposals = planner.plan(budget.charging(progress));
            var options = new AssessedOptions(
                    advisor,
                    proposals.stream().map(Proposal::ranked).toList(),
                    proposals.stream()
                            .map(proposal -> proposal.outline().design())
                            .toList());
            return new Assessment(
                    scenario,
                    withoutPurchases(planner, options),
                    new DesignShortlist(planner, proposals).assess(options),
                    evaluator.advice(scenario));
        } catch (OperationBudget.ExhaustedException _) {
            return budget.unknown(evaluator.advice(scenario));
        }
    }

    /// Assesses one combination of technologies, with whatever changes it requires within the scenario's budget.
    public DesignResult assess(Scenario scenario, Architecture architecture) {
        var evaluator = new DesignEvaluator(advisor);
        Advice advice = evaluator.advice(scenario);
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, scenario);
        RankedPlan plan = new PlanOptimizer(evaluator, planner, advice)
                .optimize(RankedPlan.of(planner.plan(architecture), advice));
        return new VerdictBuilder(
                        new AssessedOptions(advisor, List.of(plan), List.of()),
                        evaluator,
                        scenario,
                        List.of(plan.plan()))
                .build(plan, false);
    }

    /// Starts the search for the values at which a design stops meeting a requirement.
    public ThresholdSearch thresholds(DesignResult design) {
        return new ThresholdSearch(
                new DesignEvaluator(advisor), design.design(), OrderedStorage.of(design.design(), design.changes()));
    }

    /// Scenario labs are graded by this design, so it is the cheapest one whatever the architecture rules prefer.
    private static DesignResult withoutPurchases(ArchitecturePlanner planner, AssessedOptions options) {
        DesignEvaluator evaluator = planner.evaluator;
        DesignPlanner limited = planner.listedChanges;
        List<RankedPlan> plans = new ArchitectureCandidates(evaluator.advice(planner.scenario), evaluator.limits())
                .list().stream()
                        .map(candidate -> planner.changes
                                .known(candidate)
                                .filter(plan -> plan.changes().stream().allMatch(limited::permits))
                                .orElseGet(() -> limited.plan(candidate)))
                        .map(planner::rank)
                        .toList();
        return new VerdictBuilder(
                        options,
                        evaluator,
                        planner.scenario,
                        plans.stream().map(RankedPlan::plan).toList())
                .build(planner.optimizer.best(plans, RankedPlan.orderFor(DesignAim.LEAST_COST)), true);
    }
}
