package io.faultline.assessment;

import static io.faultline.advisor.ScenarioField.HOSTS;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.assessment.ArchitecturePlanner.Proposal;
import io.faultline.assessment.HardwareSizer.SizedPlan;
import io.faultline.design.Architecture;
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

    private record Listed(Proposal proposal, String label, Check reason, List<DesignAim> aims) {}

    private final ArchitecturePlanner planner;
    private final List<Proposal> proposals;
    private final ArchitectureReasons reasons;
    private final List<Listed> listed = new ArrayList<>();

    /// Makes the selection.
    ///
    /// @param proposals in the order of preference
    DesignShortlist(ArchitecturePlanner planner, List<Proposal> proposals) {
        this.planner = planner;
        this.proposals = proposals;
        reasons = new ArchitectureReasons(planner, proposals);
        Proposal first = proposals.stream()
                .filter(proposal -> planner.isNamed(proposal.outline()))
                .findFirst()
                .orElse(proposals.getFirst());
        listRecommendation(first);
        offer(proposals.getFirst());
        new DesignVariants(planner, first)
                .find()
                .filter(_ -> listed.size() < MOST_DESIGNS)
                .ifPresent(variant -> listed.add(new Listed(
                        variant.proposal(),
                        name(variant.proposal()) + ", " + variant.difference(),
                        ArchitectureReasons.statement(CheckOutcome.PASSED, variant.reason()),
                        variant.aims())));
        List<Proposal> winners = ordersHosts(first)
                ? List.of()
                : DesignAim.RANKED.stream()
                        .map(this::winner)
                        .filter(other -> reasons.isSensible(other, first))
                        .sorted(Comparator.comparing(
                                other -> !other.ranked().plan().changes().isEmpty()))
                        .toList();
        winners.forEach(this::offer);
        if (winners.size() < DesignAim.RANKED.size()) {
            proposals.stream()
                    .filter(other ->
                            other.type() != first.type() && reasons.fits(other) && reasons.isSensible(other, first))
                    .findFirst()
                    .filter(other -> !ordersHosts(first)
                            || other.ranked().unknown() <= first.ranked().unknown())
                    .ifPresent(this::offer);
        }
    }

    private void listRecommendation(Proposal first) {
        Optional<Proposal> fewer = new FewerHosts(planner).find(first);
        listed.add(new Listed(fewer.orElse(first), name(first), reasons.ofRecommendation(first), aims(first)));
        if (fewer.isPresent()) {
            Check reason = ArchitectureReasons.statement(
                    CheckOutcome.PASSED, "It also works with all hosts, but each needs licenses.");
            listed.add(new Listed(first, name(first) + ", all hosts", reason, List.of()));
        }
    }

    private void offer(Proposal other) {
        if (listed.size() < MOST_DESIGNS && listed.stream().noneMatch(entry -> isSame(entry.proposal(), other))) {
            List<DesignAim> aims = aims(other);
            boolean repeated = listed.stream().anyMatch(entry -> entry.label().equals(name(other)));
            listed.add(new Listed(
                    other,
                    name(other)
                            + (repeated && !aims.isEmpty()
                                    ? ", " + aims.getFirst().title().toLowerCase(Locale.ROOT)
                                    : ""),
                    reasons.ofAlternative(other),
                    aims));
        }
    }

    private static boolean isSame(Proposal first, Proposal second) {
        return first.design().groups().equals(second.design().groups())
                && first.design().topology().equals(second.design().topology())
                && first.design()
                        .values()
                        .stated()
                        .equals(second.design().values().stated());
    }

    private String name(Proposal proposal) {
        ArchitectureName built = ArchitectureName.of(proposal.design());
        if (planner.isNamed(proposal.outline()) && built.type() != proposal.type()) {
            return proposal.type().title() + " (not possible)";
        }
        return proposal.design().technologies().isEmpty() ? DesignTitle.of(proposal.design()) : built.text();
    }

    private Proposal winner(DesignAim aim) {
        return Collections.min(proposals, Comparator.comparing(Proposal::ranked, RankedPlan.orderFor(aim)));
    }

    private static boolean ordersHosts(Proposal proposal) {
        return proposal.sized()
                .filter(sized -> !sized.order().baseline().target().is(Strategy.KEEP))
                .isPresent();
    }

    private List<DesignAim> aims(Proposal proposal) {
        if (!ordersHosts(proposal)) {
            return DesignAim.RANKED.stream()
                    .filter(aim -> isSame(winner(aim), proposal))
                    .toList();
        }
        SizedPlan sized = proposal.sized().orElseThrow();
        if (!listed.isEmpty()) {
            Proposal first = listed.getFirst().proposal();
            if (proposal.design().technologies().equals(first.design().technologies())) {
                return List.of(DesignAim.OTHER_STORAGE);
            }
            return isSame(winner(DesignAim.BEST_RECOVERY), proposal) ? List.of(DesignAim.BEST_RECOVERY) : List.of();
        }
        if (sized.sizer().search.isFixed() || !sized.sizer().trial.suffices(sized.order())) {
            return List.of(DesignAim.AS_SPECIFIED);
        }
        if (planner.scenario.target().values().has(HOSTS)) {
            return List.of(DesignAim.SMALLEST_HOSTS);
        }
        boolean fewest = !sized.sizer().search.hasHostsByConvention(sized.order())
                && proposals.stream()
                        .filter(reasons::fits)
                        .allMatch(other -> other.design().hosts().size()
                                >= proposal.design().hosts().size());
        return fewest ? List.of(DesignAim.FEWEST_HOSTS) : List.of();
    }

    /// Returns the designs with their verdicts, the recommendation first.
    List<DesignResult> assess(AssessedOptions options) {
        Set<StandardArchitecture> shown = listed.stream()
                .map(Listed::proposal)
                .filter(proposal -> planner.isNamed(proposal.outline())
                        || !proposal.design().technologies().isEmpty())
                .map(proposal -> planner.isNamed(proposal.outline())
                        ? proposal.type()
                        : ArchitectureName.of(proposal.design()).type())
                .collect(Collectors.toSet());
        List<Architecture> architectures = planner.outlines.stream()
                .map(ArchitecturePlanner.Outline::architecture)
                .toList();
        List<DesignResult> designs = new ArrayList<>();
        for (Listed entry : listed) {
            Proposal proposal = entry.proposal();
            Scenario given =
                    proposal.sized().map(sized -> sized.order().scenario()).orElse(planner.scenario);
            List<DesignPlan> tried = (planner.isNamed(proposal.outline()) ? List.of(proposal) : proposals)
                    .stream()
                            .sorted(Comparator.comparingInt(other ->
                                    architectures.indexOf(other.outline().architecture())))
                            .map(other -> other.ranked().plan())
                            .toList();
            DesignPlan plan = new PlanCompletion(planner.evaluator)
                    .complete(proposal.ranked().plan());
            var choice = new ArchitectureChoice(
                    entry.label(),
                    entry.reason(),
                    planner.rating(proposal.ranked()).checks(),
                    designs.isEmpty() ? reasons.others(shown) : List.of());
            designs.add(new VerdictBuilder(options, planner.evaluator, given, tried)
                    .build(
                            planner.rank(plan),
                            false,
                            entry.aims(),
                            Optional.of(choice),
                            proposal.sized()
                                    .map(sized -> new VerdictBuilder.Chosen(
                                            sized.order().baseline().chosen(planner.scenario.target()),
                                            planner.scenario.have()))));
        }
        return List.copyOf(designs);
    }
}
