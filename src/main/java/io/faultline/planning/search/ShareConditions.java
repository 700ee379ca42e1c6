package io.faultline.planning.search;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.PrerequisiteFact.EstimatedShare;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.design.workload.SharedResource;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the requirements that a design meets only if some groups have no more than their estimated share of a total.
/// It judges the design once more with those groups taking all that the stated figures leave.
final class ShareConditions {
    private final DesignEvaluator evaluator;
    private final DesignPlan plan;
    private final List<SharedResource> shared;
    private final Map<List<SharedResource>, List<RequirementResult>> bounds = new HashMap<>();

    ShareConditions(DesignEvaluator evaluator, DesignPlan plan) {
        this.evaluator = evaluator;
        this.plan = plan;
        shared = Stream.of(SharedResource.values())
                .filter(resource ->
                        plan.design().groups().stream().anyMatch(group -> resource.isSharedBy(group.workload())))
                .toList();
    }

    /// Returns what the rules report about the estimate behind a result, by its index; nothing if the totals fit.
    List<Check> of(int index) {
        if (!restsOnShare(index)) {
            return List.of();
        }
        RequirementResult result = plan.designResults().get(index);
        List<VmGroup> groups = groups(index);
        // Results for the same groups cite one estimate, so that the design does not list overlapping conditions.
        Set<SharedResource> deciding = IntStream.range(0, plan.designResults().size())
                .filter(other -> restsOnShare(other) && groups(other).equals(groups))
                .mapToObj(this::decidingResources)
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        InfrastructureDesign estimated =
                plan.design().withWorkloads(workload -> workload.withSharesAs(GroupFigure.Basis.SHARE));
        List<String> figures = shared.stream()
                .filter(deciding::contains)
                .flatMap(resource -> describe(resource, estimated, protectedAlike(result.requirement())))
                .toList();
        List<String> names = groups.stream()
                .map(group -> group.name().isEmpty() ? "the other VMs" : group.name())
                .toList();
        String share = figures.isEmpty() ? "" : Phrases.list(figures) + " for " + Phrases.shortList(names);
        return evaluator.checkAlone(new EstimatedShare(share)).stream()
                .map(RemediableCheck::check)
                .toList();
    }

    private boolean restsOnShare(int index) {
        return !shared.isEmpty()
                && plan.designResults().get(index).state() == VerdictState.MET
                && isWorse(shared, index);
    }

    /// Returns the resources of which each alone decides a result, or all if only their combination does.
    private List<SharedResource> decidingResources(int index) {
        List<SharedResource> deciding = shared.stream()
                .filter(resource -> isWorse(List.of(resource), index))
                .toList();
        return deciding.isEmpty() ? shared : deciding;
    }

    private List<VmGroup> groups(int index) {
        return plan.design().groups().stream()
                .filter(protectedAlike(plan.designResults().get(index).requirement()))
                .toList();
    }

    private boolean isWorse(List<SharedResource> resources, int index) {
        RequirementResult bound =
                bounds.computeIfAbsent(resources, this::judgeWithWholeShares).get(index);
        return bound.state() != VerdictState.MET
                || reservations(bound) > reservations(plan.designResults().get(index));
    }

    private List<RequirementResult> judgeWithWholeShares(List<SharedResource> resources) {
        return evaluator
                .evaluate(plan.design().withWorkloads(workload -> workload.withWholeSharesOf(resources)))
                .designResults();
    }

    private static long reservations(RequirementResult result) {
        return result.designChecks().stream()
                .filter(check -> check.is(CheckOutcome.NOT_CHECKED)
                        || (check.is(CheckOutcome.PASSED) && check.check().isLimit()))
                .count();
    }

    /// Selects the groups that need the same hosts, storage and link as a requirement.
    private static Predicate<VmGroup> protectedAlike(Requirement requirement) {
        if (requirement.usesSecondSite()) {
            return VmGroup::usesSecondSite;
        }
        return group -> group.technologies().containsValue(requirement.technology());
    }

    private static Stream<String> describe(
            SharedResource resource, InfrastructureDesign design, Predicate<VmGroup> groups) {
        BiFunction<Function<GroupWorkload, GroupFigure>, LongFunction<String>, Stream<String>> text =
                (figure, format) -> Stream.of(design.totals().total(figure, groups))
                        .filter(GroupFigure.Total::complete)
                        .map(total -> format.apply(total.amount()));
        return switch (resource) {
            case MEMORY -> text.apply(GroupWorkload::memory, bytes -> Units.memory(bytes) + " of memory");
            case VCPUS -> text.apply(GroupWorkload::vcpus, count -> Plural.of(count, "vCPU"));
            case CPU_LOAD ->
                text.apply(
                        GroupWorkload::busyCores, hundredths -> Plural.of(Math.ceilDiv(hundredths, 100), "busy core"));
            case DISKS -> text.apply(GroupWorkload::disks, bytes -> Units.storage(bytes) + " of disks");
            case WRITES ->
                Stream.concat(
                        text.apply(GroupWorkload::averageWrites, rate -> "average writes of " + Units.byteRate(rate)),
                        text.apply(GroupWorkload::peakWrites, rate -> "peak writes of " + Units.byteRate(rate)));
        };
    }
}
