package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.assessment.architecture.ArchitectureRating;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.search.sizing.HardwareTrial;
import io.faultline.planning.search.sizing.TargetBaseline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs one assessment: plans each architecture on the hosts that the scenario keeps, extends or replaces, and orders
/// the plans as the architecture rules prefer. Not thread-safe.
final class ArchitecturePlanner {

    /// Purchases decide only between plans that meet as many requirements and that the rules rate alike.
    private static final Comparator<DesignPlan> PREFERENCE = Comparator.comparingLong(DesignPlan::unmet)
            .thenComparing(DesignPlan::rating, ArchitectureRating.BEST_FIRST)
            .thenComparing(PlanRank.orderFor(DesignAim.LEAST_COST));

    /// What an architecture needs however its hosts are sized.
    private static final Set<PurchaseKind> FIXED_PURCHASES = EnumSet.of(
            PurchaseKind.SECOND_SITE,
            PurchaseKind.AZURE_ADOPTION,
            PurchaseKind.AZURE_PROTECTION,
            PurchaseKind.SHARED_STORAGE,
            PurchaseKind.APPLICATION_INSTANCE);

    private final DesignEvaluator evaluator;
    private final Scenario scenario;
    private final DesignPlanner withinBudget;
    private final DesignPlanner listedOnly;
    private final List<InfrastructureDesign> outlines = new ArrayList<>();
    private final List<DesignPlan> plans = new ArrayList<>();
    private final Map<DesignPlan, DesignPlan> optimized = new HashMap<>();

    private ArchitecturePlanner(DesignEvaluator evaluator) {
        this.evaluator = evaluator;
        scenario = evaluator.scenario();
        withinBudget = DesignPlanner.withinBudget(evaluator, scenario);
        listedOnly = DesignPlanner.listedOnly(evaluator, scenario);
    }

    static Assessment assess(DesignEvaluator evaluator, PlanningProgress progress) {
        return new ArchitecturePlanner(evaluator).run(progress);
    }

    private Assessment run(PlanningProgress progress) {
        List<HardwareTrial> trials = TargetBaseline.of(scenario).stream()
                .flatMap(baseline -> candidates(baseline.owned())
                        .flatMap(candidate -> baseline.adapt(candidate).stream())
                        .distinct()
                        .map(candidate -> evaluator.trial(baseline, candidate)))
                .sorted(Comparator.comparing(trial -> evaluator.rate(trial.outline), ArchitectureRating.BEST_FIRST))
                .toList();
        if (trials.isEmpty()) {
            planOnStatedHosts(progress);
        } else {
            planOnSizedHosts(trials, progress);
        }
        plans.sort(Comparator.comparing(DesignPlan::ignoresStatedSecondSite).thenComparing(PREFERENCE));
        var options = new AssessedOptions(
                evaluator.advisor(),
                plans,
                plans.stream().map(DesignPlan::outline).toList());
        return new Assessment(
                scenario,
                withoutPurchases(options),
                new DesignShortlist(evaluator, outlines, plans).assess(options),
                evaluator.advice(scenario));
    }

    private Stream<Architecture> candidates(Scenario owned) {
        boolean singleHost = owned.have().sharedStorage() != Told.YES
                && (owned.target().is(Strategy.REPLACE)
                        || owned.have().get(HOSTS).equals(Optional.of(1)))
                && !owned.together().wanted().contains(Need.PLANNED_HOST_MAINTENANCE);
        // A single host can wait for a replacement, so arranging one is a possible change.
        boolean mayArrangeHost = singleHost
                && !owned.have().has(RESTORE_HOSTS)
                && owned.together()
                                .demand(Need.UNPLANNED_HOST_FAILURE)
                                .rpo()
                                .holds(rpo ->
                                        rpo.compareTo(evaluator.limits().get(ProductLimit.SHORTEST_BACKUP_INTERVAL))
                                                > 0)
                        == Told.YES;
        var candidates = new ArchitectureCandidates(
                evaluator.advice(
                        mayArrangeHost ? owned.withHoldings(owned.have().with(RESTORE_HOSTS, true)) : owned),
                evaluator.limits());
        return Stream.of(
                        candidates.list().stream(),
                        candidates.azureForBothFailures().filter(_ -> singleHost).stream(),
                        scenario.target().architecture().stream().flatMap(candidates::named))
                .flatMap(some -> some)
                .distinct();
    }

    private void planOnStatedHosts(PlanningProgress progress) {
        candidates(scenario)
                .map(candidate -> InfrastructureDesign.build(scenario.have(), scenario, candidate, evaluator.limits()))
                .forEach(outlines::add);
        for (InfrastructureDesign outline : outlines) {
            evaluator.advance(progress, plans.size(), outlines.size() + 1);
            plans.add((isWorthPurchases(outline) ? withinBudget : listedOnly)
                    .plan(outline.architecture())
                    .from(outline));
        }
        evaluator.advance(progress, outlines.size(), outlines.size() + 1);
        // Only the plans that could win an aim, or be the best of an architecture that fits, are optimized.
        best(plans, PREFERENCE);
        DesignAim.RANKED.forEach(aim -> best(plans, PlanRank.orderFor(aim)));
        long fewestUnmet = plans.stream().mapToLong(DesignPlan::unmet).min().orElseThrow();
        plans.stream()
                .filter(plan -> plan.isNamed()
                        || (plan.unmet() == fewestUnmet
                                && plan.rating().unsuitable().isEmpty()))
                .collect(Collectors.groupingBy(DesignPlan::type, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(ofOneType -> best(ofOneType, PREFERENCE));
        plans.replaceAll(plan -> optimized.getOrDefault(plan, plan));
    }

    /// On shared storage, replication in place of a cluster is planned with purchases only if it suits, or if nothing
    /// else works.
    private boolean isWorthPurchases(InfrastructureDesign outline) {
        return evaluator.isNamed(outline)
                || outline.architecture().technologies().get(Need.UNPLANNED_HOST_FAILURE) != Technology.HYPER_V_REPLICA
                || evaluator.rate(outline).unsuitable().isEmpty()
                || scenario.have().sharedStorage() != Told.YES
                || plans.stream().allMatch(other -> other.unmet() > 0);
    }

    private void planOnSizedHosts(List<HardwareTrial> trials, PlanningProgress progress) {
        for (HardwareTrial trial : trials) {
            evaluator.advance(progress, outlines.size(), trials.size() + 1);
            outlines.add(trial.outline);
            if (isWorthSizing(trial)) {
                plans.add(new HardwareSizer(evaluator, trial, List.of()).size().from(trial.outline));
            }
        }
        evaluator.advance(progress, trials.size(), trials.size() + 1);
    }

    /// Outlines are sized in the order of preference, so one that cannot become the best of its architecture is
    /// skipped.
    private boolean isWorthSizing(HardwareTrial trial) {
        InfrastructureDesign outline = trial.outline;
        if (plans.isEmpty() || evaluator.isNamed(outline) || !HostReplacement.replacesHosts(scenario)) {
            return true;
        }
        if (trial.exceedsOneCluster()) {
            return false;
        }
        Stream<DesignPlan> complete = plans.stream()
                .filter(other -> other.unmet() == 0
                        && !other.ignoresStatedSecondSite()
                        && other.rating().unsuitable().isEmpty());
        ArchitectureRating rating = evaluator.rate(outline);
        if (rating.unsuitable().isPresent()) {
            // Many standalone hosts are no answer to a workload that is too large for a cluster.
            return complete.findAny().isEmpty()
                    && (outline.topology().clustered()
                            || !outline.architecture().technologies().containsKey(Need.UNPLANNED_HOST_FAILURE)
                            || scenario.target().values().get(HOSTS).equals(Optional.of(1)));
        }
        return complete.noneMatch(
                other -> other.type() == ArchitectureName.of(outline).type()
                        && ArchitectureRating.BEST_FIRST.compare(evaluator.rate(other.outline()), rating) < 0);
    }

    /// Scenario labs are graded by this design, so it is the cheapest one whatever the architecture rules prefer.
    private DesignResult withoutPurchases(AssessedOptions options) {
        List<DesignPlan> limited = new ArchitectureCandidates(evaluator.advice(scenario), evaluator.limits())
                .list().stream()
                        .map(candidate -> withinBudget
                                .known(candidate)
                                .filter(plan -> plan.changes().stream().allMatch(listedOnly::permits))
                                .orElseGet(() -> listedOnly.plan(candidate)))
                        .toList();
        return new VerdictBuilder(options, evaluator, scenario, limited)
                .build(best(limited, PlanRank.orderFor(DesignAim.LEAST_COST)), true);
    }

    /// Returns the first plan in an order, after optimizing each one that could be first with fewer purchases.
    private DesignPlan best(List<DesignPlan> some, Comparator<DesignPlan> order) {
        List<DesignPlan> sorted = some.stream()
                .map(plan -> optimized.getOrDefault(plan, plan))
                .sorted(order)
                .toList();
        DesignPlan best = optimize(sorted.getFirst());
        for (DesignPlan plan : sorted) {
            DesignPlan lowerBound = plan.rankedByOnly(purchase -> FIXED_PURCHASES.contains(purchase.kind()));
            if (order.compare(lowerBound, best) < 0 && order.compare(optimize(plan), best) < 0) {
                best = optimize(plan);
            }
        }
        return best;
    }

    private DesignPlan optimize(DesignPlan plan) {
        DesignPlan result = optimized.computeIfAbsent(plan, withinBudget::optimize);
        optimized.put(result, result);
        return result;
    }
}
