package io.faultline.assessment;

import static io.faultline.advisor.ScenarioField.HOSTS;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.assessment.sizing.HardwareOrder;
import io.faultline.assessment.sizing.HardwareSearch;
import io.faultline.design.Architecture;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.ArchitectureChoice;
import io.faultline.result.DesignAim;
import io.faultline.result.DesignResult;
import io.faultline.result.DesignTitle;
import io.faultline.result.hardware.ArchitectureName;
import io.faultline.result.verdict.Check;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Selects the designs that are assessed in full: the recommendation, another size of it, and the alternatives that are
/// best at something.
final class DesignShortlist {
    private static final int MOST_DESIGNS = 3;

    private record Listed(DesignPlan plan, String name, String qualifier, Check reason, List<DesignAim> aims) {}

    private final DesignEvaluator evaluator;
    private final List<InfrastructureDesign> outlines;
    private final List<DesignPlan> plans;
    private final ArchitectureReasons reasons;
    private final List<Listed> listed = new ArrayList<>();

    /// Prepares the selection.
    ///
    /// @param outlines every architecture that was considered, before planning
    /// @param plans in the order of preference
    DesignShortlist(DesignEvaluator evaluator, List<InfrastructureDesign> outlines, List<DesignPlan> plans) {
        this.evaluator = evaluator;
        this.outlines = outlines;
        this.plans = plans;
        reasons = new ArchitectureReasons(evaluator, outlines, plans);
    }

    private void select() {
        DesignPlan first =
                plans.stream().filter(DesignPlan::isNamed).findFirst().orElse(plans.getFirst());
        listRecommendation(first);
        offer(plans.getFirst());
        new DesignVariants(evaluator, first)
                .find()
                .filter(_ -> listed.size() < MOST_DESIGNS)
                .ifPresent(variant -> listed.add(new Listed(
                        variant.plan(),
                        name(variant.plan()),
                        ", " + variant.difference(),
                        ArchitectureReasons.statement(CheckOutcome.PASSED, variant.reason()),
                        variant.aims())));
        List<DesignPlan> winners = ordersHosts(first)
                ? List.of()
                : DesignAim.RANKED.stream()
                        .map(this::winner)
                        .filter(other -> reasons.isSensible(other, first))
                        .sorted(Comparator.comparing(other -> !other.changes().isEmpty()))
                        .toList();
        winners.forEach(this::offer);
        if (winners.size() < DesignAim.RANKED.size()) {
            plans.stream()
                    .filter(other ->
                            other.type() != first.type() && reasons.fits(other) && reasons.isSensible(other, first))
                    .findFirst()
                    .filter(other -> !ordersHosts(first)
                            || other.rank().unknown() <= first.rank().unknown())
                    .ifPresent(this::offer);
        }
    }

    private void listRecommendation(DesignPlan first) {
        Optional<DesignPlan> fewer = FewerHosts.find(first);
        listed.add(new Listed(fewer.orElse(first), name(first), "", reasons.ofRecommendation(first), aims(first)));
        if (fewer.isPresent()) {
            Check reason = ArchitectureReasons.statement(
                    CheckOutcome.PASSED, "It also works with all hosts, but each needs licenses.");
            listed.add(new Listed(first, name(first), ", all hosts", reason, List.of()));
        }
    }

    private void offer(DesignPlan other) {
        if (listed.size() < MOST_DESIGNS && listed.stream().noneMatch(entry -> isSame(entry.plan(), other))) {
            List<DesignAim> aims = aims(other);
            boolean repeated = listed.stream()
                    .anyMatch(
                            entry -> entry.qualifier().isEmpty() && entry.name().equals(name(other)));
            listed.add(new Listed(
                    other,
                    name(other),
                    repeated && !aims.isEmpty() ? ", " + aims.getFirst().title().toLowerCase(Locale.ROOT) : "",
                    reasons.ofAlternative(other),
                    aims));
        }
    }

    private static boolean isSame(DesignPlan first, DesignPlan second) {
        return first.design().groups().equals(second.design().groups())
                && first.design().topology().equals(second.design().topology())
                && first.design()
                        .values()
                        .stated()
                        .equals(second.design().values().stated());
    }

    private String name(DesignPlan plan) {
        ArchitectureName built = ArchitectureName.of(plan.design());
        if (plan.isNamed() && built.type() != plan.type()) {
            return plan.type().title() + " (not possible)";
        }
        return plan.design().technologies().isEmpty() ? DesignTitle.of(plan.design()) : built.text();
    }

    private DesignPlan winner(DesignAim aim) {
        return Collections.min(plans, PlanRank.orderFor(aim));
    }

    private static boolean ordersHosts(DesignPlan plan) {
        return plan.order()
                .filter(order -> !order.baseline().target().is(Strategy.KEEP))
                .isPresent();
    }

    private List<DesignAim> aims(DesignPlan plan) {
        if (!ordersHosts(plan)) {
            return DesignAim.RANKED.stream()
                    .filter(aim -> isSame(winner(aim), plan))
                    .toList();
        }
        HardwareOrder order = plan.order().orElseThrow();
        var search = new HardwareSearch(order.trial());
        if (!listed.isEmpty()) {
            DesignPlan first = listed.getFirst().plan();
            if (plan.design().technologies().equals(first.design().technologies())) {
                return List.of(DesignAim.OTHER_STORAGE);
            }
            return isSame(winner(DesignAim.BEST_RECOVERY), plan) ? List.of(DesignAim.BEST_RECOVERY) : List.of();
        }
        if (search.isFixed() || !order.suffices()) {
            return List.of(DesignAim.AS_SPECIFIED);
        }
        if (evaluator.scenario().target().values().has(HOSTS)) {
            return List.of(DesignAim.SMALLEST_HOSTS);
        }
        boolean fewest = !search.hasHostsByConvention(order)
                && plans.stream()
                        .filter(reasons::fits)
                        .allMatch(other -> other.design().hosts().size()
                                >= plan.design().hosts().size());
        return fewest ? List.of(DesignAim.FEWEST_HOSTS) : List.of();
    }

    /// Returns the designs with their verdicts, the recommendation first.
    List<DesignResult> assess(AssessedOptions options) {
        select();
        Set<StandardArchitecture> shown = listed.stream()
                .map(Listed::plan)
                .filter(plan -> plan.isNamed() || !plan.design().technologies().isEmpty())
                .map(plan -> plan.isNamed()
                        ? plan.type()
                        : ArchitectureName.of(plan.design()).type())
                .collect(Collectors.toSet());
        List<Architecture> architectures =
                outlines.stream().map(InfrastructureDesign::architecture).toList();
        List<DesignPlan> tried = plans.stream()
                .sorted(Comparator.comparingInt(
                        plan -> architectures.indexOf(plan.outline().architecture())))
                .toList();
        List<DesignResult> designs = new ArrayList<>();
        for (Listed entry : listed) {
            DesignPlan plan = entry.plan();
            Scenario given = plan.order().map(HardwareOrder::scenario).orElse(evaluator.scenario());
            var choice = new ArchitectureChoice(
                    entry.name(),
                    entry.qualifier(),
                    entry.reason(),
                    plan.rating().checks(),
                    designs.isEmpty() ? reasons.others(shown) : List.of());
            designs.add(new VerdictBuilder(options, evaluator, given, plan.isNamed() ? List.of(plan) : tried)
                    .build(PlanCompletion.complete(plan), false, entry.aims(), Optional.of(choice)));
        }
        return List.copyOf(designs);
    }
}
