package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.STRETCHED;

import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Technology;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.architecture.StretchClusterLimit;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.ArchitectureChoice.BestDesign;
import io.faultline.planning.result.ArchitectureChoice.OtherArchitecture;
import io.faultline.planning.result.DesignTitle;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ReasonKind;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Says in a line why an architecture won or lost.
///
/// @param outlines every architecture that was considered, before planning
/// @param plans in the order of preference
record ArchitectureReasons(DesignEvaluator evaluator, List<InfrastructureDesign> outlines, List<DesignPlan> plans) {
    private static final String POLICY_RULE = "DAR-010";

    /// Returns why a plan is the first design.
    Check ofRecommendation(DesignPlan first) {
        Optional<Check> unsuitable = first.rating().unsuitable();
        if (first.isNamed()) {
            return withReservation(CheckOutcome.PASSED, "The scenario names this architecture.", unsuitable)
                    .withKind(ReasonKind.NAMED);
        }
        Check reason = first.unmet() == 0 && unsuitable.isEmpty()
                ? advantage(first)
                : withReservation(
                        unsuitable.isEmpty() ? CheckOutcome.PASSED : CheckOutcome.WARNING,
                        first.unmet() > 0
                                ? "No architecture meets more of the requirements with the stated hardware and the permitted purchases."
                                : "No architecture meets the requirements without a reservation.",
                        unsuitable);
        return evaluator
                .scenario()
                .target()
                .architecture()
                .map(named -> "The named architecture (" + named.title()
                        + ") was not judged: no requirement uses it, or it contradicts the stated hosts or storage. ")
                .map(ignored -> citing(reason, CheckOutcome.WARNING, ignored + reason.text())
                        .withKind(ReasonKind.NAMED_NOT_JUDGED))
                .orElse(reason);
    }

    private static Check withReservation(CheckOutcome outcome, String text, Optional<Check> reservation) {
        return reservation
                .map(check -> citing(check, outcome, text + " " + check.text()))
                .orElse(statement(outcome, text));
    }

    /// Cites the rule that decided against the runner-up.
    private Check advantage(DesignPlan first) {
        Optional<Check> policy = plans.stream()
                .filter(_ ->
                        evaluator.scenario().policy().preferredArchitectures().contains(first.type()))
                .flatMap(other -> other.rating().checks().stream())
                .filter(check -> check.rule().equals(POLICY_RULE) && check.result() == CheckOutcome.WARNING)
                .findFirst();
        if (policy.isPresent()) {
            String text = "The policy prefers this architecture, and it "
                    + (first.rank().unknown() > 0 ? "can meet" : "meets") + " the requirements.";
            return citing(policy.get(), CheckOutcome.PASSED, text)
                    .withText(text, "your policy prefers it, and it {meets}");
        }
        Optional<DesignPlan> next = plans.stream()
                .filter(other -> fits(other) && other.type() != first.type())
                .findFirst();
        if (next.isEmpty()) {
            return statement(
                    CheckOutcome.PASSED,
                    "No simpler architecture suits the requirements.",
                    "the simplest design that {meets}");
        }
        String runnerUp = ArchitectureName.of(next.get().outline()).text();
        return next.get()
                .rating()
                .disadvantageTo(first.rating())
                .map(objection -> first.rating()
                        .advantageBy(objection.rule())
                        .orElse(citing(
                                objection,
                                CheckOutcome.PASSED,
                                "Rule " + objection.rule() + " prefers it to " + runnerUp + ".")))
                .orElse(statement(
                        CheckOutcome.PASSED,
                        "Of the equally suitable architectures, it needs the fewest purchases.",
                        "it {meets} with fewer purchases than similar designs"));
    }

    private static Check citing(Check cited, CheckOutcome outcome, String text) {
        return Check.reported(outcome, DesignTopic.OTHER, Piece.OTHER, text, cited);
    }

    /// Returns why a plan is not the first design.
    Check ofAlternative(DesignPlan other) {
        DesignPlan best = plans.getFirst();
        if (other.equals(best) && fits(best)) {
            return statement(CheckOutcome.PASSED, "This is the recommendation if no architecture is named.");
        }
        if (other.ignoresStatedSecondSite() && !best.ignoresStatedSecondSite() && other.unmet() == 0) {
            return statement(CheckOutcome.WARNING, "It does not use the second site that the target states.");
        }
        return evaluator
                .rate(other.outline())
                .unsuitable()
                .filter(_ -> other.unmet() > 0)
                .or(() -> fits(other) ? Optional.empty() : obstacle(other))
                .or(() -> other.rating().disadvantageTo(best.rating()))
                .orElseGet(() -> other.unmet() > best.unmet()
                        ? statement(CheckOutcome.WARNING, fewerRequirements(other, best))
                        : statement(
                                        CheckOutcome.WARNING,
                                        "It is equally suitable, but ranks lower by purchases, open questions or recovery.",
                                        "Also suitable.")
                                .withKind(ReasonKind.TIE));
    }

    private static String fewerRequirements(DesignPlan other, DesignPlan best) {
        return best.results().stream()
                .map(result -> result.requirement().need())
                .filter(need -> other.results().stream()
                        .noneMatch(own -> own.requirement().need() == need))
                .findFirst()
                .map(need -> "It misses the requirement “" + ScenarioTerms.title(need) + "”.")
                .orElse("It meets fewer requirements.");
    }

    /// Prefers a requirement that the best plan meets. The short text of a design rule is a heading for Today only.
    private Optional<Check> obstacle(DesignPlan other) {
        List<Architecture.WorkloadNeed> shared = failures(plans.getFirst())
                .map(result -> result.requirement().key())
                .toList();
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, evaluator.scenario());
        return failures(other)
                .min(Comparator.comparing((RequirementResult result) ->
                                shared.contains(result.requirement().key()))
                        .thenComparing(result -> result.requirement().need() != Need.SITE_DISASTER))
                .flatMap(result -> result.decidingObstacle(planner::permits)
                        .map(check -> check.withText(check.text(), ""))
                        .map(check -> StretchClusterLimit.explain(check, other.outline(), evaluator.limits()))
                        .map(check -> shared.contains(result.requirement().key())
                                ? check.withKind(ReasonKind.SHARED_FAILURE)
                                : check));
    }

    private static Stream<RequirementResult> failures(DesignPlan plan) {
        return Stream.concat(plan.rejected().stream(), plan.results().stream())
                .filter(result -> result.state() == VerdictState.NOT_MET);
    }

    /// Returns the architectures that were considered, except those that are shown as designs.
    List<OtherArchitecture> others(Set<StandardArchitecture> shown) {
        Set<StandardArchitecture> seen = new HashSet<>(shown);
        List<OtherArchitecture> others = new ArrayList<>();
        for (DesignPlan plan : plans) {
            if (seen.add(plan.type())) {
                others.add(
                        fits(plan)
                                ? new OtherArchitecture(
                                        ArchitectureName.of(plan.design()),
                                        ofAlternative(plan),
                                        plan.rating().checks(),
                                        Optional.of(new BestDesign(
                                                DesignTitle.of(plan.design()),
                                                plan.cost(),
                                                plan.changes(),
                                                plan.purchases(),
                                                DesignShortlist.meetsEverything(plan))))
                                : unfit(plan.outline(), ofAlternative(plan)));
            }
        }
        for (InfrastructureDesign outline : outlines) {
            if (seen.add(ArchitectureName.of(outline).type())) {
                evaluator.rate(outline).unsuitable().ifPresent(reason -> others.add(unfit(outline, reason)));
            }
        }
        for (StandardArchitecture type : evaluator.scenario().target().compared()) {
            if (!shown.contains(type)
                    && others.stream().noneMatch(other -> other.name().type() == type)) {
                Check reason = statement(
                        CheckOutcome.WARNING,
                        "It is no candidate for these requirements and this hardware.",
                        "No candidate.");
                others.add(new OtherArchitecture(
                        new ArchitectureName(type, "", type.title()), reason, List.of(reason), Optional.empty()));
            }
        }
        return others;
    }

    private static OtherArchitecture unfit(InfrastructureDesign outline, Check reason) {
        StandardArchitecture type = ArchitectureName.of(outline).type();
        // Their reason may be about the backup, which only the name of the outline mentions.
        boolean oneSite = type == StandardArchitecture.S2D_CLUSTER
                || type == StandardArchitecture.SHARED_STORAGE_CLUSTER
                || type == StandardArchitecture.STANDALONE;
        return new OtherArchitecture(
                oneSite ? ArchitectureName.of(outline) : new ArchitectureName(type, "", type.title()),
                reason,
                List.of(reason),
                Optional.empty());
    }

    /// Returns whether a plan has kept its architecture, and meets and suits as much as the best one.
    boolean fits(DesignPlan plan) {
        DesignPlan best = plans.getFirst();
        return plan.unmet() <= best.unmet()
                && plan.count(VerdictState.NOT_MET) == 0
                && !plan.design().technologies().isEmpty()
                && ArchitectureName.of(plan.design()).type() == plan.type()
                && plan.rating()
                        .disadvantageTo(best.rating())
                        .filter(check -> check.result() == CheckOutcome.FAILED)
                        .isEmpty();
    }

    /// Returns a reason that follows from the order of the designs, and from no rule.
    static Check statement(CheckOutcome outcome, String text) {
        return Check.withoutRule(outcome, DesignTopic.OTHER, text).withKind(ReasonKind.RANKING);
    }

    private static Check statement(CheckOutcome outcome, String text, String shortText) {
        return statement(outcome, text).withText(text, shortText);
    }

    /// Rules out replicated volumes as the alternative to a single host, and a new stretch cluster that does
    /// not suit.
    boolean isSensible(DesignPlan other, DesignPlan first) {
        InfrastructureDesign design = other.design();
        boolean stretches = design.topology().stretched() && design.values().isProposed(STRETCHED);
        boolean replicatesVolumes = stretches || design.technologies().contains(Technology.STORAGE_REPLICA);
        return other.type() == first.type()
                || ((!stretches || fits(other))
                        && !(replicatesVolumes && first.design().topology().primaryHosts() == 1));
    }
}
