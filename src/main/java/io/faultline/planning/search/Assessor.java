package io.faultline.planning.search;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.library.RuleFile;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.purchase.OrderedStorage;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import java.util.Comparator;
import java.util.List;

/// The entry to the search: plans and assesses designs with the rules and limits of an advisor. Thread-safe.
public final class Assessor implements DesignRuleRunner {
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
        var evaluator = new DesignEvaluator(advisor, scenario.forCluster("").withGroupTotals());
        var budget = new OperationBudget(scenario, evaluator.limits(), operations);
        try {
            return ArchitecturePlanner.assess(evaluator, budget.charging(progress));
        } catch (OperationBudget.ExhaustedException _) {
            return budget.unknown(evaluator.advice(scenario));
        }
    }

    /// Assesses one combination of technologies, with whatever changes it requires within the scenario's budget.
    public DesignResult assess(Scenario scenario, Architecture architecture) {
        var evaluator = new DesignEvaluator(advisor, scenario.forCluster("").withGroupTotals());
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, evaluator.scenario());
        return resultOf(planner.optimize(planner.plan(architecture)), evaluator, false);
    }

    /// Judges a design as it is, such as the current state of an inventory, and applies no remedy.
    public DesignResult assessCurrent(InfrastructureDesign current) {
        var evaluator = new DesignEvaluator(advisor, current.scenario());
        return resultOf(evaluator.evaluate(current.withLimits(limits())), evaluator, true);
    }

    @Override
    public ProductLimits limits() {
        return advisor.library().limits();
    }

    @Override
    public List<RuleResult> check(List<DesignFact> facts, List<String> disabledRules) {
        return advisor.check(facts, disabledRules).stream()
                .sorted(Comparator.comparing(RuleResult::rule))
                .toList();
    }

    @Override
    public List<RuleCard> customPolicyRules() {
        // An architecture rule states a preference among candidates, which no cluster can violate.
        return advisor.library().customRules().values().stream()
                .filter(rule -> rule.isDesignRule()
                        && rule.enforcesPolicy()
                        && !rule.rule().contains("ArchitectureOption"))
                .map(RuleFile::card)
                .toList();
    }

    /// Starts the search for the values at which a design stops meeting a requirement.
    public ThresholdSearch thresholds(DesignResult result) {
        InfrastructureDesign design = result.design();
        return new ThresholdSearch(new DesignEvaluator(advisor, design.scenario()), design, OrderedStorage.of(result));
    }

    private DesignResult resultOf(DesignPlan plan, DesignEvaluator evaluator, boolean asGiven) {
        var options = new AssessedOptions(advisor, List.of(plan), List.of());
        return new VerdictBuilder(options, evaluator, evaluator.scenario(), List.of(plan)).build(plan, asGiven);
    }
}
