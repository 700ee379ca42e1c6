package io.faultline.assessment;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.DesignReview;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.library.RuleText;
import io.faultline.design.Architecture;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.verdict.Change;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds and checks designs for one scenario, running the rules once for each distinct input. Not thread-safe.
final class DesignEvaluator {

    private record ReviewInput(Scenario built, List<DesignReview.Selection> selections) {}

    private record PlanInput(Scenario given, Architecture architecture, List<Change> changes) {}

    private record CheckInput(List<DesignFact> facts, List<String> off) {}

    /// The planner resolves checks in this order. Prerequisites are last, because a sized change often supplies them.
    private static final Comparator<RuleResult> ORDER = Comparator.comparing(DesignEvaluation::isPrerequisite)
            .thenComparing(result -> result.firing().topic())
            .thenComparing(RuleResult::rule);

    private final Advisor advisor;
    private final Map<CheckInput, List<RuleResult>> checks = new HashMap<>();
    private final Map<PlanInput, DesignEvaluation> withoutPurchases = new HashMap<>();
    private final Map<Scenario, Advice> advice = new HashMap<>();
    private final Map<String, Set<String>> wordsByRule = new HashMap<>();
    private final Map<ReviewInput, DesignReview> reviews = new HashMap<>();

    private Runnable beforeTrial = () -> {};

    DesignEvaluator(Advisor advisor) {
        this.advisor = advisor;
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

    DesignEvaluation evaluate(Scenario given, Architecture architecture, Collection<Change> changes) {
        return evaluate(given, architecture, changes, _ -> true);
    }

    /// Evaluates a design whose remedies may leave out the changes that a filter rejects.
    DesignEvaluation evaluate(
            Scenario given, Architecture architecture, Collection<Change> changes, Predicate<Change> accepted) {
        Supplier<InfrastructureDesign> design =
                () -> InfrastructureDesign.build(given.have(), Change.applyAll(given, changes), architecture, limits());
        // Only these are asked for again, by the planner without purchases; keeping all would hold every VM of each.
        return changes.stream().allMatch(change -> change.piece().isFree())
                ? withoutPurchases.computeIfAbsent(
                        new PlanInput(given, architecture, List.copyOf(changes)),
                        _ -> new DesignEvaluation(design.get(), this))
                : new DesignEvaluation(design.get(), this, accepted);
    }

    DesignEvaluation evaluate(Holdings given, Scenario changed, Architecture architecture) {
        return new DesignEvaluation(InfrastructureDesign.build(given, changed, architecture, limits()), this);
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

    /// Returns whether the conditions or messages of a design rule name a figure.
    boolean reads(String rule, String figure) {
        return wordsByRule
                .computeIfAbsent(
                        rule,
                        _ -> Stream.concat(
                                        advisor.library().find(rule).stream(),
                                        Stream.ofNullable(advisor.library()
                                                .inheritedRules()
                                                .get(rule)))
                                .flatMap(file -> RuleText.names(file.rule()).stream())
                                .collect(Collectors.toSet()))
                .contains(figure);
    }

    DesignReview review(Scenario built, List<DesignReview.Selection> selections) {
        return reviews.computeIfAbsent(
                new ReviewInput(built, selections), _ -> advisor.reviewDesign(built, selections));
    }

    Advice advice(Scenario scenario) {
        return advice.computeIfAbsent(scenario, advisor::review);
    }

    List<Finding> findings(Scenario scenario) {
        return advice(scenario).findings().stream()
                .filter(finding -> !advisor.isSuperseded(finding.rule()))
                .toList();
    }
}
