package io.faultline.assessment;

import io.faultline.advisor.Advice;
import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.result.verdict.Change;
import io.faultline.result.verdict.ChangeKind;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Makes plans cheaper than resolving one check at a time does: compares host counts, and drops the changes that
/// later ones made unnecessary. Not thread-safe.
final class PlanOptimizer {

    /// What an architecture needs however its hosts are sized.
    private static final Set<PurchaseKind> FIXED = EnumSet.of(
            PurchaseKind.SECOND_SITE,
            PurchaseKind.AZURE_ADOPTION,
            PurchaseKind.AZURE_PROTECTION,
            PurchaseKind.SHARED_STORAGE,
            PurchaseKind.APPLICATION_INSTANCE);

    private final DesignEvaluator evaluator;
    private final DesignPlanner planner;
    private final Advice advice;
    private final Map<HostCountSearch.Site, Integer> hostCounts = new HashMap<>();
    private final IdentityHashMap<RankedPlan, RankedPlan> optimized = new IdentityHashMap<>();

    PlanOptimizer(DesignEvaluator evaluator, DesignPlanner planner, Advice advice) {
        this.evaluator = evaluator;
        this.planner = planner;
        this.advice = advice;
    }

    /// Returns the first plan in an order, after optimizing each one that could be first with fewer purchases.
    RankedPlan best(List<RankedPlan> plans, Comparator<RankedPlan> order) {
        List<RankedPlan> sorted = plans.stream().map(this::latest).sorted(order).toList();
        RankedPlan best = optimize(sorted.getFirst());
        for (RankedPlan plan : sorted) {
            if (order.compare(lowerBound(plan), best) < 0 && order.compare(optimize(plan), best) < 0) {
                best = optimize(plan);
            }
        }
        return best;
    }

    /// Returns the optimized form of a plan if there is one yet, and otherwise the plan.
    RankedPlan latest(RankedPlan plan) {
        return optimized.getOrDefault(plan, plan);
    }

    private RankedPlan lowerBound(RankedPlan ranked) {
        return RankedPlan.of(
                ranked.plan(),
                advice,
                ranked.purchases().stream()
                        .filter(purchase -> FIXED.contains(purchase.kind()))
                        .toList());
    }

    /// Returns a plan with the same architecture, verdicts that are no worse, and purchases that are no greater.
    RankedPlan optimize(RankedPlan ranked) {
        RankedPlan result = optimized.get(ranked);
        if (result == null) {
            DesignPlan plan = ranked.plan();
            for (boolean primary : List.of(true, false)) {
                plan = new HostCountSearch(evaluator, planner, plan, primary).cheapest(hostCounts);
            }
            result = RankedPlan.of(withoutUnnecessaryChanges(plan), advice);
            optimized.put(ranked, result);
            optimized.put(result, result);
        }
        return result;
    }

    DesignPlan withoutUnnecessaryChanges(DesignPlan full) {
        DesignPlan plan = full;
        for (Change change : full.changes()) {
            // The design simulates every VM as a clustered role, even if no requirement depends on it.
            if (change.kind() == ChangeKind.CLUSTERED_ROLES) {
                continue;
            }
            List<Change> rest = plan.changes().stream()
                    .filter(other -> !other.equals(change))
                    .toList();
            DesignEvaluation without =
                    evaluator.evaluate(planner.scenario(), plan.design().architecture(), rest);
            if (without.isAsGoodAs(plan.evaluation()) && leavesRoomForSecondInstances(plan, rest)) {
                plan = new DesignPlan(without, rest, plan.needsByTopic(), plan.rejected());
            }
        }
        return plan;
    }

    /// The figures count a second application instance only until the change that sets it up is made.
    private boolean leavesRoomForSecondInstances(DesignPlan plan, List<Change> rest) {
        Predicate<Change> other = change -> change.replicatedWorkloads().isEmpty();
        Function<List<Change>, DesignEvaluation> before = changes -> evaluator.evaluate(
                planner.scenario(),
                plan.design().architecture(),
                changes.stream().filter(other).toList());
        return rest.stream().allMatch(other) || before.apply(rest).isAsGoodAs(before.apply(plan.changes()));
    }
}
