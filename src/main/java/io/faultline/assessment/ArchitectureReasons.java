package io.faultline.assessment;

import static io.faultline.advisor.ScenarioField.STRETCHED;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.assessment.ArchitecturePlanner.Outline;
import io.faultline.assessment.ArchitecturePlanner.Proposal;
import io.faultline.assessment.architecture.ArchitectureRating;
import io.faultline.assessment.architecture.StretchClusterLimit;
import io.faultline.assessment.check.RequirementResult;
import io.faultline.design.Architecture;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.ArchitectureChoice;
import io.faultline.result.ArchitectureChoice.BestDesign;
import io.faultline.result.ArchitectureChoice.OtherArchitecture;
import io.faultline.result.DesignTitle;
import io.faultline.result.hardware.ArchitectureName;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Says in a line why an architecture won or lost.
///
/// @param proposals in the order of preference
record ArchitectureReasons(ArchitecturePlanner planner, List<Proposal> proposals) {
    /// Returns why a proposal is the first design.
    Check ofRecommendation(Proposal first) {
        Optional<Check> unsuitable = rating(first).unsuitable();
        String reservation = unsuitable.map(check -> " " + check.text()).orElse("");
        if (planner.isNamed(first.outline())) {
            return statement(CheckOutcome.PASSED, ArchitectureChoice.NAMED + reservation);
        }
        String ignored = planner.scenario
                .target()
                .architecture()
                .map(named -> "The named architecture (" + named.title()
                        + ") was not judged: no requirement uses it, or it contradicts the stated hosts or storage. ")
                .orElse("");
        String reason;
        if (first.ranked().unmet() > 0) {
            reason =
                    "No architecture meets more of the requirements with the stated hardware and the permitted purchases.";
        } else if (unsuitable.isPresent()) {
            reason = "No architecture meets the requirements without a reservation.";
        } else {
            reason = advantage(first);
        }
        return statement(
                ignored.isEmpty() && unsuitable.isEmpty() ? CheckOutcome.PASSED : CheckOutcome.WARNING,
                ignored + reason + reservation);
    }

    /// Names the rule that decided against the runner-up.
    private String advantage(Proposal first) {
        String meets = first.ranked().unknown() > 0 ? "can meet" : "meets";
        if (planner.scenario.policy().preferredArchitectures().contains(first.type())) {
            return "The policy prefers this architecture, and it " + meets + " the requirements.";
        }
        return proposals.stream()
                .filter(other -> fits(other) && other.type() != first.type())
                .findFirst()
                .map(next -> rating(next)
                        .disadvantageTo(rating(first))
                        .map(objection -> rating(first).checks().stream()
                                .filter(check ->
                                        check.rule().equals(objection.rule()) && check.result() == CheckOutcome.PASSED)
                                .map(Check::text)
                                .findFirst()
                                .orElse("Rule " + objection.rule() + " prefers it to "
                                        + next.outline().name().text() + "."))
                        .orElse("Of the equally suitable architectures, it needs the fewest purchases."))
                .orElse("No simpler architecture suits the requirements.");
    }

    /// Returns why a proposal is not the first design.
    Check ofAlternative(Proposal other) {
        Proposal best = proposals.getFirst();
        if (other.equals(best) && fits(best)) {
            return statement(CheckOutcome.PASSED, "This is the recommendation if no architecture is named.");
        }
        if (planner.ignoresStatedSecondSite(other)
                && !planner.ignoresStatedSecondSite(best)
                && other.ranked().unmet() == 0) {
            return statement(CheckOutcome.WARNING, "It does not use the second site that the target states.");
        }
        return other.outline()
                .rating()
                .unsuitable()
                .filter(_ -> other.ranked().unmet() > 0)
                .or(() -> fits(other) ? Optional.empty() : obstacle(other))
                .or(() -> rating(other).disadvantageTo(rating(best)))
                .orElseGet(() -> statement(
                        CheckOutcome.WARNING,
                        other.ranked().unmet() > best.ranked().unmet()
                                ? "It meets fewer requirements."
                                : "It is equally suitable, but ranks lower by purchases, open questions or recovery."));
    }

    /// Prefers a requirement that the best proposal meets.
    private Optional<Check> obstacle(Proposal other) {
        List<Architecture.WorkloadNeed> shared = failures(proposals.getFirst())
                .map(result -> result.requirement().key())
                .toList();
        return failures(other)
                .min(Comparator.comparing((RequirementResult result) ->
                                shared.contains(result.requirement().key()))
                        .thenComparing(result -> result.requirement().need() != Need.SITE_DISASTER))
                .flatMap(result -> result.hardestObstacle())
                .map(check -> StretchClusterLimit.explain(check, other.outline().design(), planner.evaluator.limits()));
    }

    private static Stream<RequirementResult> failures(Proposal proposal) {
        DesignPlan plan = proposal.ranked().plan();
        return Stream.concat(plan.rejected().stream(), plan.evaluation().results().stream())
                .filter(result -> result.state() == VerdictState.NOT_MET);
    }

    /// Returns the architectures that were considered, except those that are shown as designs.
    List<OtherArchitecture> others(Set<StandardArchitecture> shown) {
        Set<StandardArchitecture> seen = new HashSet<>(shown);
        List<OtherArchitecture> others = new ArrayList<>();
        for (Proposal proposal : proposals) {
            if (seen.add(proposal.type())) {
                RankedPlan ranked = proposal.ranked();
                others.add(
                        fits(proposal)
                                ? new OtherArchitecture(
                                        ArchitectureName.of(proposal.design()),
                                        ofAlternative(proposal),
                                        rating(proposal).checks(),
                                        Optional.of(new BestDesign(
                                                DesignTitle.of(proposal.design()),
                                                ranked.cost(),
                                                ranked.plan().changes())))
                                : unfit(proposal.outline(), ofAlternative(proposal)));
            }
        }
        for (Outline outline : planner.outlines) {
            if (seen.add(outline.name().type())) {
                outline.rating().unsuitable().ifPresent(reason -> others.add(unfit(outline, reason)));
            }
        }
        return others;
    }

    private static OtherArchitecture unfit(Outline outline, Check reason) {
        StandardArchitecture type = outline.name().type();
        boolean cluster =
                type == StandardArchitecture.S2D_CLUSTER || type == StandardArchitecture.SHARED_STORAGE_CLUSTER;
        return new OtherArchitecture(
                cluster ? outline.name() : new ArchitectureName(type, type.title()),
                reason,
                List.of(reason),
                Optional.empty());
    }

    /// Returns whether a proposal has kept its architecture, and meets and suits as much as the best one.
    boolean fits(Proposal proposal) {
        Proposal best = proposals.getFirst();
        return proposal.ranked().unmet() <= best.ranked().unmet()
                && proposal.ranked().plan().evaluation().count(VerdictState.NOT_MET) == 0
                && !proposal.design().technologies().isEmpty()
                && ArchitectureName.of(proposal.design()).type() == proposal.type()
                && rating(proposal)
                        .disadvantageTo(rating(best))
                        .filter(check -> check.result() == CheckOutcome.FAILED)
                        .isEmpty();
    }

    private ArchitectureRating rating(Proposal proposal) {
        return planner.rating(proposal.ranked());
    }

    static Check statement(CheckOutcome outcome, String text) {
        return Check.withoutRule(outcome, DesignTopic.OTHER, text);
    }

    /// Rules out replicated volumes as the alternative to a single host, and a new stretch cluster that does
    /// not suit.
    boolean isSensible(Proposal other, Proposal first) {
        InfrastructureDesign design = other.design();
        boolean stretches = design.topology().stretched() && design.values().isProposed(STRETCHED);
        boolean replicatesVolumes = stretches || design.technologies().contains(Technology.STORAGE_REPLICA);
        return other.type() == first.type()
                || ((!stretches || fits(other))
                        && !(replicatesVolumes && first.design().topology().primaryHosts() == 1));
    }
}
