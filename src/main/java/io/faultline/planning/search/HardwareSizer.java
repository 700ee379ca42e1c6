package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.DOMAIN;

import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.sizing.HardwareOrder;
import io.faultline.planning.search.sizing.HardwareSearch;
import io.faultline.planning.search.sizing.HardwareTrial;
import io.faultline.planning.search.sizing.TargetBaseline;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Sizes hardware for one architecture, and plans the other changes on it as for any design. Not thread-safe.
final class HardwareSizer {

    private static final Map<DesignTopic, Piece> EVIDENCE = Map.of(
            DesignTopic.CPU_CAPACITY, Piece.HOSTS, DesignTopic.MEMORY, Piece.HOSTS, DesignTopic.STORAGE, Piece.DRIVES);

    private final DesignEvaluator evaluator;
    private final HardwareTrial trial;
    private final TargetBaseline baseline;
    private final Architecture architecture;
    private final List<RequirementResult> rejected;

    /// Creates a sizer.
    ///
    /// @param rejected why the architecture leaves out some needs
    HardwareSizer(DesignEvaluator evaluator, HardwareTrial trial, List<RequirementResult> rejected) {
        this.evaluator = evaluator;
        this.trial = trial;
        this.rejected = rejected;
        baseline = trial.baseline;
        architecture = trial.architecture;
    }

    /// Returns the plan on the smallest hardware that suffices.
    DesignPlan size() {
        var search = new HardwareSearch(trial);
        HardwareOrder order = search.size(Holdings.UNKNOWN);
        if (trial.exceedsOneCluster() && baseline.target().is(Strategy.REPLACE)) {
            return refuse(order);
        }
        DesignPlan plan = judge(order);
        long unmet = plan.unmet();
        List<RequirementResult> impossible = unmet > 0 && trial.mirrorsSites() ? failuresAcrossSites(order) : List.of();
        if (!impossible.isEmpty()) {
            return size(
                    architecture.without(Need.SITE_DISASTER).without(Need.PLANNED_SITE_MOVE),
                    Stream.concat(rejected.stream(), impossible.stream()).toList());
        }
        if (failures(plan).anyMatch(check -> check.topic() == DesignTopic.RTO)) {
            plan = search.withMoreHosts(order, more -> judge(more).unmet() < unmet)
                    .map(this::judge)
                    .orElse(plan);
        }
        // Nothing is ordered for a technology that the plan has given up.
        return plan.rejected().size() == rejected.size()
                ? plan
                : size(plan.design().architecture(), plan.rejected());
    }

    private DesignPlan size(Architecture reduced, List<RequirementResult> reasons) {
        return new HardwareSizer(evaluator, evaluator.trial(baseline, reduced), reasons).size();
    }

    /// Returns why sufficient hosts cannot form one cluster across the sites, such as their distance; empty if
    /// they can.
    private List<RequirementResult> failuresAcrossSites(HardwareOrder order) {
        List<RequirementResult> across =
                DesignPlanner.withinBudget(evaluator, order.installed()).resolve(architecture).results().stream()
                        .filter(result -> result.requirement().spansSites())
                        .toList();
        return order.suffices() && across.stream().allMatch(result -> result.state() == VerdictState.NOT_MET)
                ? across
                : List.of();
    }

    /// Returns a plan that orders nothing and leaves every requirement unmet, for the reasons that the rules give.
    private DesignPlan refuse(HardwareOrder order) {
        List<RequirementResult> results = evaluator
                .evaluate(order.scenario(), architecture, order.changes())
                .results();
        List<RemediableCheck> limits = results.stream()
                .flatMap(RequirementResult::all)
                .filter(check -> check.is(CheckOutcome.FAILED)
                        && check.topic() == DesignTopic.PLATFORM
                        && check.piece().isFree()
                        && check.remedies().isEmpty())
                .distinct()
                .toList();
        if (limits.isEmpty()) {
            return judge(order);
        }
        Scenario given = order.scenario();
        return evaluator
                .evaluate(
                        given.withActual(given.actual().withClusterStorage(ClusterStorage.NONE)),
                        new Architecture(Map.of(), false),
                        List.of())
                .withRejected(results.stream()
                        .map(result -> new RequirementResult(result.requirement(), result.estimate(), limits))
                        .toList())
                .on(order);
    }

    /// Returns the plan that confirms or rejects some hardware.
    DesignPlan judge(HardwareOrder order) {
        Scenario installed = order.installed();
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, installed);
        DesignPlan plan = planner.plan(architecture);
        boolean lacksCapacity = !order.suffices();
        boolean tooSmall = failures(plan)
                .filter(check -> check.topic() != DesignTopic.RPO && check.topic() != DesignTopic.RTO)
                .anyMatch(check -> lacksCapacity
                        || check.remedies().stream()
                                .anyMatch(change -> !baseline.target().allows(change.values())));
        boolean showsFailure = tooSmall || plan.design().technologies().isEmpty();
        if (showsFailure) {
            // Keeps the architecture, with the settings that larger hardware would get, so that only the shortage
            // fails.
            plan = DesignPlanner.withinBudget(evaluator, installed.withTarget(TargetHardware.NONE))
                    .plan(architecture);
        } else if (baseline.target().is(Strategy.KEEP) || (trial.hasSecondSite() && !baseline.newSecondSite())) {
            // Existing hosts can be upgraded in several ways.
            plan = planner.optimize(plan);
        }
        List<Change> changes = new ArrayList<>(order.changes());
        Map<String, Set<Need>> needs = new HashMap<>(plan.needsByTopic());
        for (Change change : changes) {
            boolean elsewhere = TargetHardware.SECOND_SITE_FIELDS.stream().anyMatch(change.values()::has);
            needs.put(
                    change.topic(),
                    elsewhere ? EnumSet.of(Need.SITE_DISASTER, Need.PLANNED_SITE_MOVE) : EnumSet.allOf(Need.class));
        }
        plan.changes().stream().filter(planner::permits).forEach(changes::add);
        if (baseline.newSecondSite()
                && plan.design().technologies().contains(Technology.STORAGE_REPLICA)
                && !plan.design().values().isStated(COPIED_DISKS)) {
            changes.add(required(
                    plan,
                    (order.clustered() ? "Create a second cluster with its own witness, add" : "Add")
                            + " log volumes at both sites, and set up Storage Replica",
                    COPIED_DISKS));
            needs.put(COPIED_DISKS.key(), EnumSet.of(Need.SITE_DISASTER, Need.PLANNED_SITE_MOVE));
            if (baseline.target().is(Strategy.REPLACE)
                    && !plan.design().values().isStated(DOMAIN)) {
                changes.add(required(plan, Remedies.joinDomain().text(), DOMAIN));
                needs.put(DOMAIN.key(), EnumSet.of(Need.SITE_DISASTER, Need.PLANNED_SITE_MOVE));
            }
        }
        DesignPlan whole = evaluator
                .evaluate(
                        order.scenario(),
                        showsFailure ? architecture : plan.design().architecture(),
                        changes)
                .serving(needs)
                .withRejected(showsFailure ? List.of() : plan.rejected());
        return withEvidence(baseline.target().is(Strategy.REPLACE) ? PlanCompletion.withWitness(whole) : whole)
                .withRejected(rejected)
                .on(order);
    }

    /// Returns a setting that new hosts lack, citing the rules that fail without it.
    private static Change required(DesignPlan plan, String text, ScenarioField<Boolean> field) {
        return Change.of(Piece.SETTING, text, field, true)
                .withCauses(
                        Check.firstOfEachRule(plan.with(Change.of(Piece.SETTING, text, field, false)).checks().stream()
                                .filter(check -> check.is(CheckOutcome.FAILED))
                                .map(RemediableCheck::check)
                                .filter(check -> check.fields().contains(field))));
    }

    /// No failed check asked for the ordered items, so they cite the checks that confirm them.
    private static DesignPlan withEvidence(DesignPlan plan) {
        return plan.withCauses(change -> !change.causes().isEmpty()
                ? change.causes()
                : Check.firstOfEachRule(plan.checks().stream()
                        .filter(check -> check.is(CheckOutcome.PASSED) && confirms(check, change))
                        .map(RemediableCheck::check)));
    }

    private static boolean confirms(RemediableCheck check, Change change) {
        return EVIDENCE.containsValue(change.piece())
                ? EVIDENCE.get(check.topic()) == change.piece()
                : check.check().fields().stream().anyMatch(change.values()::has);
    }

    private Stream<RemediableCheck> failures(DesignPlan plan) {
        return Stream.concat(
                        plan.rejected().stream().filter(result -> !rejected.contains(result)), plan.results().stream())
                .flatMap(RequirementResult::all)
                .filter(check -> check.is(CheckOutcome.FAILED));
    }
}
