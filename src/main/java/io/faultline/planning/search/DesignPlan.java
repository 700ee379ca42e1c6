package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.Cost;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.assessment.architecture.ArchitectureRating;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.assessment.purchase.Purchases;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.sizing.HardwareOrder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A candidate of the search: a design, the changes that it requires, and what the rules report about it. Its rank and
/// its rating are calculated when first read, since most candidates are discarded before. Not thread-safe.
final class DesignPlan {
    private final DesignEvaluator evaluator;
    private final PlanChecks checks;
    private final List<Change> changes;
    private final Map<Integer, List<RemediableCheck>> shortagesByHeadroom = new HashMap<>();
    private Map<String, Set<Need>> needsByTopic = Map.of();
    private List<RequirementResult> rejected = List.of();
    private InfrastructureDesign outline;
    private Optional<HardwareOrder> order = Optional.empty();
    private @Nullable PlanRank rank;
    private @Nullable ArchitectureRating rating;

    DesignPlan(DesignEvaluator evaluator, PlanChecks checks, Collection<Change> changes) {
        this.evaluator = evaluator;
        this.checks = checks;
        this.changes = List.copyOf(changes);
        outline = design();
    }

    InfrastructureDesign design() {
        return context().design;
    }

    CheckContext context() {
        return checks.context();
    }

    List<Change> changes() {
        return changes;
    }

    /// Returns the needs for which each change was made.
    Map<String, Set<Need>> needsByTopic() {
        return needsByTopic;
    }

    List<Change> changesFor(Need need) {
        return changes.stream()
                .filter(change ->
                        needsByTopic.getOrDefault(change.topic(), Set.of()).contains(need))
                .toList();
    }

    /// Returns the results of needs that the architecture could not cover, and that the design therefore leaves out.
    List<RequirementResult> rejected() {
        return rejected;
    }

    /// Returns the design before planning, which still has the technologies that the plan gave up.
    InfrastructureDesign outline() {
        return outline;
    }

    /// Returns the architecture of the outline.
    StandardArchitecture type() {
        return ArchitectureName.of(outline).type();
    }

    /// Returns the hardware that was sized for a target; empty if the scenario orders none in advance.
    Optional<HardwareOrder> order() {
        return order;
    }

    List<RequirementResult> results() {
        return checks.results();
    }

    /// Returns the results without running custom scenario rules.
    List<RequirementResult> designResults() {
        return checks.designResults();
    }

    /// Returns everything that the design rules report, also where no requirement depends on it.
    List<RemediableCheck> checks() {
        return checks.all();
    }

    boolean hasResultOf(String rule) {
        return checks.hasResultOf(rule)
                || changes.stream()
                        .flatMap(change -> change.causes().stream())
                        .anyMatch(cause -> cause.rule().equals(rule));
    }

    List<DesignFact> facts() {
        return checks.facts();
    }

    /// Runs all scenario rules, which is too slow for a trial design.
    List<DesignFinding> findings() {
        return checks.findings();
    }

    long count(VerdictState state) {
        return results().stream().filter(result -> result.state() == state).count();
    }

    /// Returns the number of requirements that the design fails or leaves out.
    long unmet() {
        long required = design().groups().stream()
                .mapToLong(group -> group.demands().size())
                .sum();
        return required - results().size() + count(VerdictState.NOT_MET);
    }

    /// Returns whether no requirement has a worse verdict or more objections than in a plan of the same architecture.
    boolean isAsGoodAs(DesignPlan other) {
        return checks.isAsGoodAs(other.checks);
    }

    /// Returns whether the scenario names the architecture of the outline.
    boolean isNamed() {
        return evaluator.isNamed(outline);
    }

    /// A second site that the target states is judged, even if another technology could do without it.
    boolean ignoresStatedSecondSite() {
        return evaluator.scenario().target().values().has(SECOND_SITE_HOSTS)
                && design().topology().secondaryHosts() == 0;
    }

    List<BillLine> purchases() {
        return Purchases.of(design(), changes);
    }

    Cost cost() {
        return CostClasses.of(design(), changes);
    }

    PlanRank rank() {
        if (rank == null) {
            rank = rankWith(purchases());
        }
        return rank;
    }

    private PlanRank rankWith(List<BillLine> purchases) {
        Scenario owned = order.map(sized -> sized.baseline().owned()).orElse(evaluator.scenario());
        return PlanRank.of(this, evaluator.advice(owned), purchases);
    }

    /// Returns what the architecture rules report about the design.
    ArchitectureRating rating() {
        if (rating == null) {
            rating = evaluator.rate(context(), purchases(), count(VerdictState.UNKNOWN) == 0);
        }
        return rating;
    }

    /// Returns a copy that ranks as if only some of its purchases were needed.
    DesignPlan rankedByOnly(Predicate<BillLine> counted) {
        DesignPlan copy = inPlaceOf(this);
        copy.rank = rankWith(rank().purchases().stream().filter(counted).toList());
        copy.rating = rating;
        return copy;
    }

    /// Returns the same candidate with other changes to a scenario.
    DesignPlan withChanges(Scenario given, List<Change> other) {
        return evaluator
                .evaluate(given, design().architecture(), other)
                .serving(needsByTopic)
                .inPlaceOf(this);
    }

    /// Returns the plan with one more change.
    DesignPlan with(Change change) {
        return with(change, design().scenario());
    }

    /// Returns the plan with one more change to a scenario to which the others are applied already.
    DesignPlan with(Change change, Scenario built) {
        return copy(
                evaluator.evaluate(
                                design().values().given(),
                                Change.applyAll(built, List.of(change)),
                                design().architecture())
                        .checks,
                Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    /// Returns the plan with a change in place of the one on the same topic. It must set the same values or more.
    DesignPlan withReplaced(Change change) {
        return copy(
                with(change).checks,
                changes.stream()
                        .map(other -> other.topic().equals(change.topic()) ? change : other)
                        .toList());
    }

    /// Returns the failed checks if the design had to keep the headroom of new hardware.
    List<RemediableCheck> shortagesAsNewHardware() {
        return shortagesWithHeadroom(design().scenario().policy().newHardwareHeadroomPercent());
    }

    /// Returns the failed checks if the design had to keep a headroom. One that the policy states wins.
    List<RemediableCheck> shortagesWithHeadroom(int percent) {
        return shortagesByHeadroom.computeIfAbsent(percent, this::checkWithHeadroom);
    }

    private List<RemediableCheck> checkWithHeadroom(int percent) {
        Scenario built = design().scenario();
        return evaluator
                .evaluate(
                        design().values().given(),
                        built.withPolicy(
                                built.policy().forNewHardware(percent, context().vcpusPerCore())),
                        design().architecture())
                .checks()
                .stream()
                .filter(check -> check.is(CheckOutcome.FAILED))
                .toList();
    }

    /// Returns the plan with other causes for its changes, which leaves the design as it is.
    DesignPlan withCauses(Function<Change, List<Check>> causes) {
        return copy(
                checks,
                changes.stream()
                        .map(change -> change.withCauses(causes.apply(change)))
                        .toList());
    }

    DesignPlan serving(Map<String, Set<Need>> needs) {
        DesignPlan copy = copy(checks, changes);
        copy.needsByTopic = needs;
        return copy;
    }

    DesignPlan withRejected(List<RequirementResult> more) {
        DesignPlan copy = copy(checks, changes);
        copy.rejected = Stream.concat(more.stream(), rejected.stream()).toList();
        return copy;
    }

    DesignPlan from(InfrastructureDesign start) {
        DesignPlan copy = copy(checks, changes);
        copy.outline = start;
        return copy;
    }

    DesignPlan on(HardwareOrder hardware) {
        DesignPlan copy = copy(checks, changes);
        copy.order = Optional.of(hardware);
        return copy;
    }

    /// Returns this plan with the outline, the hardware order and the rejected needs of one that it improves on.
    DesignPlan inPlaceOf(DesignPlan earlier) {
        return earlier.copy(checks, changes).serving(needsByTopic);
    }

    private DesignPlan copy(PlanChecks otherChecks, List<Change> otherChanges) {
        var copy = new DesignPlan(evaluator, otherChecks, otherChanges);
        copy.needsByTopic = needsByTopic;
        copy.rejected = rejected;
        copy.outline = outline;
        copy.order = order;
        return copy;
    }
}
