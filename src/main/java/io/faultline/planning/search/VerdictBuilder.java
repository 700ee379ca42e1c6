package io.faultline.planning.search;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.check.CoverageBuilder;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import io.faultline.planning.assessment.compliance.ComplianceSubject;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns a plan into verdicts, and finds out which of its changes each requirement depends on.
final class VerdictBuilder {

    private final AssessedOptions options;
    private final DesignEvaluator evaluator;
    private final Scenario given;
    private final Map<Architecture.WorkloadNeed, Map<Technology, RequirementResult>> rejections = new HashMap<>();

    /// @param alternatives the plans that were tried; they explain why a requirement is left uncovered
    VerdictBuilder(AssessedOptions options, DesignEvaluator evaluator, Scenario given, List<DesignPlan> alternatives) {
        this.options = options;
        this.evaluator = evaluator;
        this.given = given;
        for (DesignPlan plan : alternatives) {
            for (RequirementResult result : plan.rejected()) {
                // Of two plans with one technology, the later one protects fewer workloads with it and needs less.
                rejections
                        .computeIfAbsent(result.requirement().key(), _ -> new LinkedHashMap<>())
                        .put(result.requirement().technology(), result);
            }
        }
    }

    /// Builds the result of a design outside the shortlist.
    ///
    /// @param asGiven whether the rules' explanations are to be about the scenario without the changes
    DesignResult build(DesignPlan plan, boolean asGiven) {
        return build(plan, asGiven, List.of(), Optional.empty());
    }

    /// Builds the result of a design that is offered as an option.
    DesignResult build(DesignPlan plan, boolean asGiven, List<DesignAim> aims, Optional<ArchitectureChoice> choice) {

        InfrastructureDesign design = plan.design();
        Map<Architecture.WorkloadNeed, RequirementVerdict> covered = coveredVerdicts(plan);
        List<RequirementVerdict> verdicts = new ArrayList<>();
        for (Need need : Need.values()) {
            for (VmGroup group : design.groups()) {
                Architecture.WorkloadNeed key = new Architecture.WorkloadNeed(group.index(), need);
                group.demands().stream()
                        .filter(demand -> demand.need() == need)
                        .forEach(demand -> verdicts.add(
                                covered.containsKey(key) ? covered.get(key) : uncovered(key, group, demand)));
            }
        }
        Advice advice = options.applyTo(
                evaluator.advice(design.withChosenResiliency(asGiven ? given : design.scenario())), plan);
        Scenario stated = evaluator.scenario();
        InfrastructureDesign marked = plan.order()
                .map(order -> design.withChosen(order.baseline().chosen(stated.target()), stated.have()))
                .orElse(design);
        List<Change> changes =
                plan.order().isPresent() ? explain(plan.changes(), marked, stated.have()) : plan.changes();
        return DesignResults.of(
                aims,
                marked,
                changes,
                List.copyOf(verdicts),
                new ProcessorDirections(evaluator, design)
                        .addTo(TopicVerdicts.of(DesignTopic.CPU_COMPATIBILITY, plan, verdicts)),
                TopicVerdicts.ofQuorum(plan, verdicts),
                plan.findings(),
                plan.facts(),
                FewerHosts.savings(plan),
                plan.cost(),
                advice,
                choice,
                design.isCurrent()
                        ? PolicyCompliance.NONE
                        : ComplianceBuilder.build(
                                ComplianceSubject.proposed(design, changes), new Assessor(evaluator.advisor())),
                evaluator.limits());
    }

    private static List<Change> explain(List<Change> changes, InfrastructureDesign marked, Holdings have) {
        List<Change> explained = changes;
        for (ScenarioField<?> field : marked.values().implied()) {
            if (!have.has(field)) {
                explained = explained.stream()
                        .map(change -> change.withUnanswered(field))
                        .toList();
            }
        }
        return explained;
    }

    private Map<Architecture.WorkloadNeed, RequirementVerdict> coveredVerdicts(DesignPlan plan) {
        List<RequirementResult> results = plan.results();
        List<RequirementResult> unchanged = resultsWith(plan, List.of());
        // A need that is met without any change can still require one because of the changes for other needs.
        Set<Need> changedByOtherNeeds = EnumSet.noneOf(Need.class);
        plan.needsByTopic().values().forEach(changedByOtherNeeds::addAll);
        IntStream.range(0, results.size())
                .filter(i -> !isAsGood(unchanged.get(i), results.get(i)))
                .forEach(i ->
                        changedByOtherNeeds.remove(results.get(i).requirement().need()));
        var coverage = new CoverageBuilder(plan.design());
        var shares = new ShareConditions(evaluator, plan);
        Map<Need, List<Change>> conditions = new EnumMap<>(Need.class);
        Map<Architecture.WorkloadNeed, RequirementVerdict> verdicts = new HashMap<>();
        for (int i = 0; i < results.size(); i++) {
            RequirementResult result = results.get(i);
            Requirement requirement = result.requirement();
            VerdictState state = result.state();
            boolean independent = state == VerdictState.NOT_MET
                    || (isAsGood(unchanged.get(i), result) && !changedByOtherNeeds.contains(requirement.need()));
            List<Change> needed = independent
                    ? List.of()
                    : conditions.computeIfAbsent(requirement.need(), need -> changesFor(need, plan));
            List<Check> trace = Stream.concat(result.all().map(RemediableCheck::check), shares.of(i).stream())
                    .filter(check -> !check.advisesWitness())
                    .toList();
            boolean conditional = !needed.isEmpty() || trace.stream().anyMatch(Check::isLimit);
            verdicts.put(
                    requirement.key(),
                    new RequirementVerdict(
                            requirement.group().index(),
                            requirement.group().name(),
                            requirement.demand(),
                            Optional.of(requirement.technology()),
                            state == VerdictState.MET && conditional ? VerdictState.MET_IF : state,
                            Optional.of(result.estimate())
                                    .filter(_ -> state != VerdictState.NOT_MET || result.missesTarget()),
                            needed,
                            state == VerdictState.UNKNOWN ? result.checks(CheckOutcome.OPEN) : List.of(),
                            result.checks(CheckOutcome.FAILED),
                            trace,
                            Optional.empty(),
                            needed.stream()
                                    .allMatch(change ->
                                            change.isRequested(plan.design().scenario())),
                            Optional.empty(),
                            coverage.build(result)));
        }
        return verdicts;
    }

    private List<RequirementResult> resultsWith(DesignPlan plan, List<Change> changes) {
        return (changes.size() == plan.changes().size() ? plan : plan.withChanges(given, changes)).results();
    }

    private static boolean isAsGood(RequirementResult result, RequirementResult reference) {
        return result.state().compareTo(reference.state()) <= 0
                && result.checks(CheckOutcome.OPEN).size()
                        <= reference.checks(CheckOutcome.OPEN).size();
    }

    /// Returns the changes that were made for a need if they suffice by themselves, and otherwise all changes.
    private List<Change> changesFor(Need need, DesignPlan plan) {
        // Joining or splitting the sites changes what every other change is sized for.
        if (plan.changes().stream().anyMatch(change -> change.values().has(ScenarioField.STRETCHED))) {
            return plan.changes();
        }
        List<Change> own = plan.changesFor(need);
        List<RequirementResult> withAll = plan.results();
        List<RequirementResult> withOwn = resultsWith(plan, own);
        boolean suffice = IntStream.range(0, withAll.size())
                .filter(i -> withAll.get(i).requirement().need() == need)
                .allMatch(i -> isAsGood(withOwn.get(i), withAll.get(i)));
        return suffice ? own : plan.changes();
    }

    private RequirementVerdict uncovered(Architecture.WorkloadNeed key, VmGroup group, Demand demand) {
        List<Check> reasons = new ArrayList<>();
        List<Check> trace = new ArrayList<>();
        List<RequirementResult> nearestFirst = rejections.getOrDefault(key, Map.of()).values().stream()
                .sorted(Comparator.comparing((RequirementResult tried) -> !isCurrentRecoveryPlan(tried))
                        .thenComparingInt(RequirementResult::distance))
                .toList();
        for (RequirementResult tried : nearestFirst) {
            List<Check> obstacles = tried.obstacles();
            trace.addAll(obstacles);
            // A purchase for one shortage may not cover the other.
            obstacles.stream()
                    .filter(check -> check.equals(obstacles.getFirst())
                            || (isShortage(check) && isShortage(obstacles.getFirst())))
                    .forEach(reasons::add);
        }
        if (reasons.isEmpty()) {
            reasons.add(Check.withoutRule(
                    CheckOutcome.FAILED,
                    DesignTopic.OTHER,
                    given.actual().layout().current()
                            ? "Neither the inventory nor the answers show anything in place for this requirement."
                            : "No rule recommends a technology for this requirement."));
        }
        return RequirementVerdict.uncovered(
                group, demand, VerdictState.NOT_MET, reasons, trace.isEmpty() ? reasons : trace);
    }

    /// Backups with hosts to restore to are what the customer relies on today, so their failure is the first reason.
    private boolean isCurrentRecoveryPlan(RequirementResult tried) {
        return tried.requirement().uses(Technology.BACKUP)
                && given.have().has(ScenarioField.BACKUP_INTERVAL)
                && given.have().told(ScenarioField.RESTORE_HOSTS) == Told.YES
                && given.have().secondSite() != Told.YES
                && tried.requirement().need() == Need.SITE_DISASTER;
    }

    private static boolean isShortage(Check check) {
        return check.topic() == DesignTopic.CPU_CAPACITY || check.topic() == DesignTopic.MEMORY;
    }
}
