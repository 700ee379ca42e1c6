package io.faultline.planning.search;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.DesignReview;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.assessment.architecture.ArchitectureFigures;
import io.faultline.planning.assessment.architecture.ArchitectureRating;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.WitnessChanges;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.search.sizing.HardwareTrial;
import io.faultline.planning.search.sizing.TargetBaseline;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Builds and checks designs for one scenario, running the rules once for each distinct input. Not thread-safe.
final class DesignEvaluator {

    private record ReviewInput(Scenario built, List<DesignReview.Selection> selections) {}

    private record PlanInput(Scenario given, Architecture architecture, List<Change> changes) {}

    private record CheckInput(List<DesignFact> facts, List<String> off) {}

    /// The planner resolves checks in this order. Prerequisites are last, because a sized change often supplies them.
    private static final Comparator<RuleResult> ORDER = Comparator.comparing(PlanChecks::isPrerequisite)
            .thenComparing(result -> result.firing().topic())
            .thenComparing(RuleResult::rule);

    private final Advisor advisor;
    private final Scenario scenario;
    private final IdentityHashMap<InfrastructureDesign, ArchitectureRating> outlineRatings = new IdentityHashMap<>();
    private final Map<CheckInput, List<RuleResult>> checks = new HashMap<>();
    private final Map<PlanInput, PlanChecks> withoutPurchases = new HashMap<>();
    private final Map<Scenario, Advice> advice = new HashMap<>();

    private final Map<ReviewInput, DesignReview> reviews = new HashMap<>();

    private Runnable beforeTrial = () -> {};

    DesignEvaluator(Advisor advisor, Scenario scenario) {
        this.advisor = advisor;
        this.scenario = scenario;
    }

    /// Reports this position now and before every further trial, which lets the listener cancel.
    void advance(PlanningProgress progress, int done, int total) {
        beforeTrial = () -> progress.report(done, total);
        beforeTrial.run();
    }

    Advisor advisor() {
        return advisor;
    }

    ProductLimits limits() {
        return advisor.library().limits();
    }

    /// Returns the scenario as the user gave it.
    Scenario scenario() {
        return scenario;
    }

    /// Returns whether the scenario names the architecture of an outline.
    boolean isNamed(InfrastructureDesign outline) {
        return scenario.target()
                .architecture()
                .filter(named -> named == ArchitectureName.of(outline).type())
                .isPresent();
    }

    DesignPlan evaluate(Scenario given, Architecture architecture, Collection<Change> changes) {
        return evaluate(given, architecture, changes, _ -> true);
    }

    /// Evaluates a design whose remedies may leave out the changes that a filter rejects.
    DesignPlan evaluate(
            Scenario given, Architecture architecture, Collection<Change> changes, Predicate<Change> accepted) {
        Supplier<InfrastructureDesign> design =
                () -> InfrastructureDesign.build(given.have(), Change.applyAll(given, changes), architecture, limits());
        // Only these are asked for again, by the planner without purchases; keeping all would hold every VM of each.
        PlanChecks checked = changes.stream().allMatch(change -> change.piece().isFree())
                ? withoutPurchases.computeIfAbsent(
                        new PlanInput(given, architecture, List.copyOf(changes)),
                        _ -> new PlanChecks(design.get(), this, _ -> true))
                : new PlanChecks(design.get(), this, accepted);
        return new DesignPlan(this, checked, changes);
    }

    DesignPlan evaluate(Holdings given, Scenario changed, Architecture architecture) {
        return evaluate(InfrastructureDesign.build(given, changed, architecture, limits()));
    }

    /// Evaluates a design as it is.
    DesignPlan evaluate(InfrastructureDesign design) {
        return new DesignPlan(this, new PlanChecks(design, this, _ -> true), List.of());
    }

    HardwareTrial trial(TargetBaseline baseline, Architecture architecture) {
        return new HardwareTrial(
                baseline,
                architecture,
                limits(),
                facts -> check(facts, baseline.owned().off()));
    }

    /// Runs the architecture rules on a design whose changes are not planned yet.
    ArchitectureRating rate(InfrastructureDesign outline) {
        return outlineRatings.computeIfAbsent(
                outline, _ -> rate(new CheckContext(outline, limits()), List.of(), false));
    }

    /// Runs the architecture rules.
    ///
    /// @param confirmed whether no requirement has an open question
    ArchitectureRating rate(CheckContext context, List<BillLine> purchases, boolean confirmed) {
        DesignFact option = new ArchitectureFigures(scenario, context).option(purchases, confirmed);
        return new ArchitectureRating(
                checkAlone(option).stream().map(RemediableCheck::check).toList());
    }

    /// Returns the witnesses that a design can get, the preferred one first.
    List<Change> witnesses(CheckContext context) {
        return WitnessChanges.alternatives(context, this::checkAlone);
    }

    List<RemediableCheck> checkAlone(DesignFact fact) {
        return check(List.of(fact), scenario.off()).stream()
                .filter(result -> result.firing().facts().contains(fact))
                .map(result -> toCheck(result, List::of))
                .toList();
    }

    /// Runs the design rules. Results of one rule are in the order of their facts, however the rules fire.
    List<RuleResult> check(List<DesignFact> facts, List<String> off) {
        beforeTrial.run();
        return checks.computeIfAbsent(new CheckInput(facts, off), _ -> {
            IdentityHashMap<DesignFact, Integer> positions = new IdentityHashMap<>();
            facts.forEach(fact -> positions.put(fact, positions.size()));
            return advisor.check(facts, off).stream()
                    .sorted(ORDER.thenComparingLong(result -> {
                        long position = 0;
                        for (DesignFact fact : result.firing().facts()) {
                            position = position * facts.size() + positions.getOrDefault(fact, 0);
                        }
                        return position;
                    }))
                    .toList();
        });
    }

    RemediableCheck toCheck(RuleResult result, Supplier<List<Change>> remedies) {
        return new RemediableCheck(result, figure -> advisor.reads(result.rule(), figure), remedies);
    }

    DesignReview review(Scenario built, List<DesignReview.Selection> selections) {
        return reviews.computeIfAbsent(
                new ReviewInput(built, selections), _ -> advisor.reviewDesign(built, selections));
    }

    Advice advice(Scenario reviewed) {
        return advice.computeIfAbsent(reviewed, advisor::review);
    }

    List<Finding> findings(Scenario built) {
        return advice(built).findings().stream()
                .filter(finding -> !advisor.isSuperseded(finding.rule()))
                .toList();
    }
}
