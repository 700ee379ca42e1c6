package io.faultline.assessment;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.assessment.HardwareSizer.SizedPlan;
import io.faultline.assessment.architecture.ArchitectureFigures;
import io.faultline.assessment.architecture.ArchitectureRating;
import io.faultline.assessment.check.CheckContext;
import io.faultline.assessment.check.RemediableCheck;
import io.faultline.assessment.purchase.Purchase;
import io.faultline.assessment.purchase.Purchases;
import io.faultline.assessment.sizing.TargetBaseline;
import io.faultline.design.Architecture;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.DesignAim;
import io.faultline.result.hardware.ArchitectureName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans each architecture on the hosts that a scenario keeps, extends or replaces, and orders the results as the
/// architecture rules prefer. Not thread-safe.
final class ArchitecturePlanner {
    /// An architecture before its changes are planned.
    ///
    /// @param sizer empty if the scenario orders no hardware in advance
    record Outline(
            InfrastructureDesign design,
            ArchitectureName name,
            ArchitectureRating rating,
            Optional<HardwareSizer> sizer) {
        Architecture architecture() {
            return design.architecture();
        }
    }

    /// The plan for an outline. It leaves out a technology that cannot meet its requirement.
    record Proposal(Outline outline, RankedPlan ranked, Optional<SizedPlan> sized) {
        InfrastructureDesign design() {
            return ranked.plan().design();
        }

        StandardArchitecture type() {
            return outline.name().type();
        }
    }

    final DesignEvaluator evaluator;
    final Scenario scenario;
    final DesignPlanner changes;
    final DesignPlanner listedChanges;
    final PlanOptimizer optimizer;
    final List<Outline> outlines = new ArrayList<>();
    private final IdentityHashMap<DesignPlan, ArchitectureRating> ratings = new IdentityHashMap<>();

    ArchitecturePlanner(DesignEvaluator evaluator, Scenario scenario) {
        this.evaluator = evaluator;
        this.scenario = scenario;
        changes = DesignPlanner.withinBudget(evaluator, scenario);
        listedChanges = DesignPlanner.listedOnly(evaluator, scenario);
        optimizer = new PlanOptimizer(evaluator, changes, evaluator.advice(scenario));
        for (TargetBaseline baseline : TargetBaseline.of(scenario)) {
            candidates(baseline.owned())
                    .flatMap(candidate -> baseline.adapt(candidate).stream())
                    .distinct()
                    .forEach(candidate -> {
                        var sizer = new HardwareSizer(evaluator, baseline, candidate, List.of());
                        addOutline(sizer.trial.outline, Optional.of(sizer));
                    });
        }
        if (outlines.isEmpty()) {
            candidates(scenario)
                    .forEach(candidate -> addOutline(
                            InfrastructureDesign.build(scenario.have(), scenario, candidate, evaluator.limits()),
                            Optional.empty()));
        } else {
            outlines.sort(Comparator.comparing(Outline::rating, ArchitectureRating.BEST_FIRST));
        }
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

    private void addOutline(InfrastructureDesign design, Optional<HardwareSizer> sizer) {
        outlines.add(new Outline(design, ArchitectureName.of(design), rate(design, List.of(), false), sizer));
    }

    /// Returns at least one proposal, in the order of preference.
    List<Proposal> plan(PlanningProgress progress) {
        List<Proposal> proposals = new ArrayList<>();
        for (int index = 0; index < outlines.size(); index++) {
            evaluator.advance(progress, index, outlines.size() + 1);
            Outline outline = outlines.get(index);
            if (outline.sizer().isEmpty()) {
                proposals.add(new Proposal(
                        outline,
                        rank((isWorthPurchases(outline, proposals) ? changes : listedChanges)
                                .plan(outline.architecture())),
                        Optional.empty()));
            } else if (isWorthSizing(outline, proposals)) {
                SizedPlan sized = outline.sizer().get().size(Holdings.UNKNOWN);
                proposals.add(new Proposal(outline, sized.ranked(), Optional.of(sized)));
            }
        }
        evaluator.advance(progress, outlines.size(), outlines.size() + 1);
        if (proposals.getFirst().sized().isEmpty()) {
            optimize(proposals);
        }
        proposals.sort(
                Comparator.comparing(this::ignoresStatedSecondSite).thenComparing(Proposal::ranked, preference()));
        return proposals;
    }

    /// On shared storage, replication in place of a cluster is planned with purchases only if it suits, or if nothing
    /// else works.
    private boolean isWorthPurchases(Outline outline, List<Proposal> earlier) {
        return isNamed(outline)
                || outline.architecture().technologies().get(Need.UNPLANNED_HOST_FAILURE) != Technology.HYPER_V_REPLICA
                || outline.rating().unsuitable().isEmpty()
                || scenario.have().sharedStorage() != Told.YES
                || earlier.stream().allMatch(other -> other.ranked().unmet() > 0);
    }

    /// Outlines are sized in the order of preference, so one that cannot become the best of its architecture is
    /// skipped.
    private boolean isWorthSizing(Outline outline, List<Proposal> earlier) {
        if (earlier.isEmpty() || isNamed(outline) || !TargetBaseline.replaces(scenario, HOSTS)) {
            return true;
        }
        if (outline.sizer().orElseThrow().trial.exceedsOneCluster()) {
            return false;
        }
        Stream<Proposal> complete = earlier.stream()
                .filter(other -> other.ranked().unmet() == 0
                        && !ignoresStatedSecondSite(other)
                        && rating(other.ranked()).unsuitable().isEmpty());
        if (outline.rating().unsuitable().isPresent()) {
            // Many standalone hosts are no answer to a workload that is too large for a cluster.
            return complete.findAny().isEmpty()
                    && (outline.design().topology().clustered()
                            || !outline.architecture().technologies().containsKey(Need.UNPLANNED_HOST_FAILURE)
                            || scenario.target().values().get(HOSTS).equals(Optional.of(1)));
        }
        return complete.noneMatch(other -> other.type() == outline.name().type()
                && ArchitectureRating.BEST_FIRST.compare(other.outline().rating(), outline.rating()) < 0);
    }

    /// Optimizes the plans that could win an aim or be the best of an architecture that fits.
    private void optimize(List<Proposal> proposals) {
        List<RankedPlan> plans = proposals.stream().map(Proposal::ranked).toList();
        optimizer.best(plans, preference());
        DesignAim.RANKED.forEach(aim -> optimizer.best(plans, RankedPlan.orderFor(aim)));
        long fewestUnmet = plans.stream().mapToLong(RankedPlan::unmet).min().orElseThrow();
        proposals.stream()
                .filter(proposal -> isNamed(proposal.outline())
                        || (proposal.ranked().unmet() == fewestUnmet
                                && rating(proposal.ranked()).unsuitable().isEmpty()))
                .collect(Collectors.groupingBy(
                        Proposal::type, TreeMap::new, Collectors.mapping(Proposal::ranked, Collectors.toList())))
                .values()
                .forEach(ofOneType -> optimizer.best(ofOneType, preference()));
        proposals.replaceAll(
                proposal -> new Proposal(proposal.outline(), optimizer.latest(proposal.ranked()), Optional.empty()));
    }

    /// Purchases decide only between plans that meet as many requirements and that the rules rate alike.
    private Comparator<RankedPlan> preference() {
        return Comparator.comparingLong(RankedPlan::unmet)
                .thenComparing(this::rating, ArchitectureRating.BEST_FIRST)
                .thenComparing(RankedPlan.orderFor(DesignAim.LEAST_COST));
    }

    boolean isNamed(Outline outline) {
        return scenario.target()
                .architecture()
                .equals(Optional.of(outline.name().type()));
    }

    /// A second site that the target states is judged, even if another technology could do without it.
    boolean ignoresStatedSecondSite(Proposal proposal) {
        return scenario.target().values().has(SECOND_SITE_HOSTS)
                && proposal.design().topology().secondaryHosts() == 0;
    }

    RankedPlan rank(DesignPlan plan) {
        return RankedPlan.of(plan, evaluator.advice(scenario));
    }

    ArchitectureRating rating(RankedPlan ranked) {
        return ratings.computeIfAbsent(
                ranked.plan(),
                plan -> rate(plan.design(), Purchases.of(plan.design(), plan.changes()), ranked.unknown() == 0));
    }

    private ArchitectureRating rate(InfrastructureDesign design, List<Purchase> purchases, boolean confirmed) {
        DesignFact option = new ArchitectureFigures(scenario, new CheckContext(design, evaluator.limits()))
                .option(purchases, confirmed);
        return new ArchitectureRating(evaluator.check(List.of(option), scenario.off()).stream()
                .filter(result -> result.firing().facts().contains(option))
                .map(result ->
                        new RemediableCheck(result, name -> evaluator.reads(result.rule(), name), List::of).check())
                .toList());
    }
}
