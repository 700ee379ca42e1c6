package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.BUY;

import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.sizing.DriveSizing;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Makes an architecture work: applies the remedy of each failed check and builds the design again, until nothing more
/// can be resolved within the budget. On request, it then makes the plan cheaper. Not thread-safe.
final class DesignPlanner {

    /// More than there are topics of changes, so that only a cycle of remedies could reach it.
    private static final int MOST_CHANGES = 60;

    private static final Comparator<RequirementResult> STRICTEST_FIRST =
            Comparator.<RequirementResult, Boolean>comparing(
                            result -> !result.requirement().spansSites())
                    .thenComparing(result -> result.requirement().demand().rto().or(ChronoUnit.FOREVER.getDuration()))
                    .thenComparing(result -> result.requirement().demand().rpo().or(ChronoUnit.FOREVER.getDuration()));

    private final DesignEvaluator evaluator;
    private final Scenario scenario;
    private final Predicate<Piece> mayBuy;
    private final Map<Architecture, DesignPlan> plans = new HashMap<>();
    private final Map<HostCountSearch.Site, Integer> hostCounts = new HashMap<>();

    /// @param mayBuy which purchases are permitted; settings always are
    private DesignPlanner(DesignEvaluator evaluator, Scenario scenario, Predicate<Piece> mayBuy) {
        this.evaluator = evaluator;
        this.scenario = scenario;
        this.mayBuy = mayBuy;
    }

    /// Returns a planner that may buy what `buy` lists. Without that key it may buy anything, but a no to Azure stands.
    static DesignPlanner withinBudget(DesignEvaluator evaluator, Scenario scenario) {
        Optional<List<Piece>> listed = scenario.have().get(BUY);
        return new DesignPlanner(
                evaluator,
                scenario,
                piece -> listed.isPresent()
                        ? listed.get().contains(piece)
                        : piece != Piece.AZURE || scenario.have().azure() != Told.NO);
    }

    /// Returns a planner that may buy only what `buy` lists.
    static DesignPlanner listedOnly(DesignEvaluator evaluator, Scenario scenario) {
        return new DesignPlanner(
                evaluator,
                scenario,
                piece -> scenario.have()
                        .get(BUY)
                        .filter(pieces -> pieces.contains(piece))
                        .isPresent());
    }

    Scenario scenario() {
        return scenario;
    }

    boolean permits(Change change) {

        return (change.piece().isFree() || mayBuy.test(change.piece()))
                && !(buysNothing() && change.kind() == ChangeKind.SECOND_INSTANCE)
                && scenario.target().allows(change.values());
    }

    private boolean buysNothing() {
        return scenario.have().get(BUY).filter(List::isEmpty).isPresent();
    }

    /// Returns the plan for an architecture if it has been made already.
    Optional<DesignPlan> known(Architecture architecture) {
        return Optional.ofNullable(plans.get(architecture));
    }

    DesignPlan plan(Architecture architecture) {
        DesignPlan plan = plans.get(architecture);
        if (plan == null) {
            plan = withoutUselessTechnologies(withApplicationFallback(resolve(architecture)));
            plans.put(architecture, plan);
        }
        return plan;
    }

    /// Lets an application replicate itself where the architecture fails it, if that meets more requirements.
    private DesignPlan withApplicationFallback(DesignPlan plan) {
        Map<Architecture.WorkloadNeed, Technology> fallbacks = new LinkedHashMap<>();
        for (RequirementResult result : plan.results()) {
            Requirement requirement = result.requirement();
            boolean failure =
                    requirement.need() == Need.UNPLANNED_HOST_FAILURE || requirement.need() == Need.SITE_DISASTER;
            boolean plannedFailover = requirement.need() == Need.PLANNED_SITE_MOVE
                    && requirement.group().applicationReplicated();
            if ((failure || plannedFailover)
                    && requirement.group().kind().copiesItself()
                    && (requirement.group().applicationReplicated() || !buysNothing())
                    && !requirement.uses(Technology.APPLICATION_AVAILABILITY)
                    && result.state() == VerdictState.NOT_MET) {
                fallbacks.put(requirement.key(), Technology.APPLICATION_AVAILABILITY);
            }
        }
        if (fallbacks.isEmpty()) {
            return plan;
        }
        DesignPlan other =
                withApplicationFallback(resolve(plan.design().architecture().withExceptions(fallbacks)));
        return other.unmet() < plan.unmet() ? other : plan;
    }

    /// Leaves out a technology that meets its need for no workload, so that nothing is bought or built for it.
    private DesignPlan withoutUselessTechnologies(DesignPlan plan) {
        Map<Need, Set<Technology>> useful = new EnumMap<>(Need.class);
        for (RequirementResult result : plan.results()) {
            if (result.state() != VerdictState.NOT_MET) {
                useful.computeIfAbsent(result.requirement().need(), _ -> EnumSet.noneOf(Technology.class))
                        .add(result.requirement().technology());
            }
        }
        List<RequirementResult> rejected = plan.results().stream()
                .filter(result -> !useful.getOrDefault(result.requirement().need(), Set.of())
                        .contains(result.requirement().technology()))
                .toList();
        if (rejected.isEmpty()) {
            return plan;
        }
        Architecture rest = plan.design().architecture();
        List<Architecture.WorkloadNeed> uncovered = new ArrayList<>();
        for (RequirementResult result : rejected) {
            if (useful.containsKey(result.requirement().need())) {
                uncovered.add(result.requirement().key());
            } else {
                rest = rest.without(result.requirement().need());
            }
        }
        return plan(rest.without(uncovered)).withRejected(rejected);
    }

    DesignPlan resolve(Architecture architecture) {
        return resolve(architecture, List.of(), Map.of(), _ -> true);
    }

    /// Completes a plan that starts with some changes, using only the remedies that a filter accepts.
    DesignPlan resolve(
            Architecture architecture,
            List<Change> start,
            Map<String, Set<Need>> startNeeds,
            Predicate<Change> accepted) {
        Map<String, Change> changes = new LinkedHashMap<>();
        Map<String, Set<Need>> needsByTopic = new HashMap<>();
        for (Change change : start) {
            changes.put(change.topic(), change);
            needsByTopic
                    .computeIfAbsent(change.topic(), _ -> EnumSet.noneOf(Need.class))
                    .addAll(startNeeds.getOrDefault(change.topic(), Set.of()));
        }
        Set<Change> tried = new HashSet<>();
        DesignPlan plan = evaluator.evaluate(scenario, architecture, start, accepted);
        while (tried.size() < MOST_CHANGES) {
            Scenario built = plan.design().scenario();
            Predicate<Change> usable = change ->
                    permits(change) && accepted.test(change) && !tried.contains(change) && alters(change, built);
            Map<Change, Set<Need>> offered = joinOfNewHosts(plan, usable);
            if (offered.isEmpty()) {
                offered = offers(plan.designResults(), RequirementResult::designChecks, usable);
            }
            if (offered.isEmpty()) {
                offered = offers(plan.results(), RequirementResult::reported, usable);
            }
            if (offered.isEmpty()) {
                offered = DriveSizing.forEmptyHosts(plan.design(), evaluator.limits())
                        .filter(usable)
                        .map(drives -> Map.of(drives, Set.<Need>of()))
                        .orElse(Map.of());
            }
            if (offered.isEmpty()) {
                break;
            }
            Change next = offered.keySet().iterator().next();
            tried.add(next);
            changes.merge(next.topic(), next, (earlier, later) -> later.replacing(earlier));
            Set<Need> needs = needsByTopic.computeIfAbsent(next.topic(), _ -> EnumSet.noneOf(Need.class));
            offered.forEach((change, its) -> needs.addAll(change.topic().equals(next.topic()) ? its : Set.of()));
            plan = evaluator.evaluate(scenario, architecture, changes.values(), accepted);
        }
        List<Change> outdated = OutdatedChanges.of(plan);
        if (!outdated.isEmpty()) {
            outdated.forEach(change -> changes.remove(change.topic()));
            return resolve(architecture, List.copyOf(changes.values()), needsByTopic, accepted);
        }
        // The design simulates every VM as a clustered role, even if no requirement depends on it.
        Optional<Change> roles = plan.checks().stream()
                .filter(check ->
                        check.topic() == DesignTopic.PLATFORM && check.piece().isFree())
                .flatMap(check -> check.remedies().stream())
                .filter(change -> change.kind() == ChangeKind.CLUSTERED_ROLES)
                .findFirst();
        if (roles.isPresent()) {
            changes.put(roles.get().topic(), roles.get());
            plan = evaluator.evaluate(scenario, architecture, changes.values(), accepted);
        }
        return plan.serving(needsByTopic);
    }

    /// New hosts are sized for both sites together, so no shortage of the separate sites needs a remedy.
    private Map<Change, Set<Need>> joinOfNewHosts(DesignPlan plan, Predicate<Change> usable) {
        Map<Change, Set<Need>> offered = new LinkedHashMap<>();
        for (RequirementResult result : plan.designResults()) {
            if (scenario.target().is(Strategy.REPLACE) && result.requirement().spansSites()) {
                result.designChecks().stream()
                        .filter(check -> check.topic() == DesignTopic.PLATFORM && check.piece() == Piece.SECOND_SITE)
                        .flatMap(check -> check.remedies().stream())
                        .filter(usable)
                        .forEach(change -> offered.computeIfAbsent(change, _ -> EnumSet.noneOf(Need.class))
                                .add(result.requirement().need()));
            }
        }
        return offered;
    }

    private static boolean alters(Change change, Scenario built) {
        return !change.replicatedWorkloads().isEmpty()
                || !Change.applyAll(built, List.of(change)).equals(built);
    }

    /// Returns the first remedy of each requirement that can still be met, those of the strictest targets first, since
    /// a setting that satisfies these satisfies the others too.
    private static Map<Change, Set<Need>> offers(
            List<RequirementResult> results,
            Function<RequirementResult, List<RemediableCheck>> checks,
            Predicate<Change> usable) {
        Map<RemediableCheck, Optional<Change>> remedies = new HashMap<>();
        Function<RemediableCheck, Optional<Change>> remedy = check -> remedies.computeIfAbsent(
                check, _ -> check.remedies().stream().filter(usable).findFirst());
        Map<Change, Set<Need>> offered = new LinkedHashMap<>();
        for (RequirementResult result : results.stream().sorted(STRICTEST_FIRST).toList()) {
            boolean hopeless = result.designChecks().stream()
                    .anyMatch(check ->
                            check.is(CheckOutcome.FAILED) && remedy.apply(check).isEmpty());
            if (!hopeless) {
                checks.apply(result).stream()
                        .filter(RemediableCheck::isUnresolved)
                        .flatMap(check -> remedy.apply(check).stream())
                        .forEach(change -> offered.computeIfAbsent(change, _ -> EnumSet.noneOf(Need.class))
                                .add(result.requirement().need()));
            }
        }
        return offered;
    }

    /// Returns a plan with the same architecture, verdicts that are no worse, and purchases that are no greater. It
    /// compares host counts, and drops the changes that later ones made unnecessary.
    DesignPlan optimize(DesignPlan first) {
        DesignPlan plan = first;
        for (boolean primary : List.of(true, false)) {
            plan = new HostCountSearch(this, plan, primary).cheapest(hostCounts);
        }
        return withoutUnnecessaryChanges(plan);
    }

    DesignPlan withoutUnnecessaryChanges(DesignPlan full) {
        DesignPlan plan = full;
        for (Change change : full.changes()) {
            if (change.kind() != ChangeKind.CLUSTERED_ROLES) {
                DesignPlan without = keeping(plan, other -> !other.equals(change));
                plan = without.isAsGoodAs(plan) && leavesRoomForSecondInstances(without, plan) ? without : plan;
            }
        }
        return plan;
    }

    /// The figures count a second application instance only until the change that sets it up is made.
    private boolean leavesRoomForSecondInstances(DesignPlan reduced, DesignPlan full) {
        Predicate<Change> other = change -> change.replicatedWorkloads().isEmpty();
        return reduced.changes().stream().allMatch(other)
                || keeping(reduced, other).isAsGoodAs(keeping(full, other));
    }

    private DesignPlan keeping(DesignPlan plan, Predicate<Change> kept) {
        return plan.withChanges(scenario, plan.changes().stream().filter(kept).toList());
    }
}
