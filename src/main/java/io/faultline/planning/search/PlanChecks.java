package io.faultline.planning.search;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.Remedy;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.RequiredEvidence;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.assessment.check.RuleChecks;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.search.remedy.RemedyRequest;
import io.faultline.planning.search.remedy.RemedySizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The checks of a [DesignPlan]: the design rules at once, and custom scenario rules when the results are first read.
final class PlanChecks {

    /// Several rules often ask for the same remedy, and then try the same changes.
    private record Recheck(BitSet calculations, Remedy remedy, Change change) {}

    private final Map<Recheck, List<RuleResult>> rechecks = new HashMap<>();
    private final CheckContext context;
    private final DesignEvaluator evaluator;
    private final DesignFigures figures;
    private final List<RuleResult> ruleResults;
    private final List<RemediableCheck> checks = new ArrayList<>();
    private final List<RequirementResult> results = new ArrayList<>();
    private @Nullable RuleChecks scenarioRules;

    PlanChecks(InfrastructureDesign design, DesignEvaluator evaluator, Predicate<Change> accepted) {
        this.evaluator = evaluator;
        context = new CheckContext(design, evaluator.limits());
        figures = DesignFigures.of(context);
        ruleResults = evaluator.check(figures.facts(), design.scenario().off());
        List<List<RemediableCheck>> byRequirement = new ArrayList<>();
        context.requirements.forEach(_ -> byRequirement.add(new ArrayList<>()));
        for (RuleResult result : ruleResults) {
            BitSet affected = figures.affectedBy(result);
            RemediableCheck check = evaluator.toCheck(result, () -> remedies(result, affected, accepted));
            checks.add(check);
            for (int index = affected.nextSetBit(0); index >= 0; index = affected.nextSetBit(index + 1)) {
                if (!isPrerequisite(result) || check.piece().isFree() || !check.repeats(byRequirement.get(index))) {
                    byRequirement.get(index).add(check);
                }
            }
        }
        List<RuleResult> expected = evaluator
                .advisor()
                .expectedChecks(figures.facts(), design.scenario().off());
        for (Requirement requirement : context.requirements) {
            List<RemediableCheck> own = byRequirement.get(results.size());
            own.addAll(RequiredEvidence.missing(requirement, own, unanswered(expected, results.size()), context));
            results.add(new RequirementResult(requirement, figures.estimator().estimate(requirement), own));
        }
    }

    static boolean isPrerequisite(RuleResult result) {
        return result.rule().startsWith("DPR-");
    }

    /// Returns the expected checks of a requirement for which no custom rule has a result.
    private List<RuleResult> unanswered(List<RuleResult> expected, int requirement) {
        if (expected.isEmpty()) {
            return expected;
        }
        List<RuleResult> custom = ruleResults.stream()
                .filter(result -> evaluator.advisor().library().customRules().containsKey(result.rule())
                        && figures.affectedBy(result).get(requirement))
                .toList();
        return expected.stream()
                .filter(check -> figures.affectedBy(check).get(requirement)
                        && custom.stream().noneMatch(result -> RequiredEvidence.answers(result, check)))
                .toList();
    }

    private List<Change> remedies(RuleResult result, BitSet affected, Predicate<Change> accepted) {
        List<Requirement> requirements =
                affected.stream().mapToObj(context.requirements::get).toList();
        return new RemedySizer(new RemedyRequest(
                        context,
                        figures.estimator(),
                        result,
                        requirements,
                        change -> recheck(result, change),
                        accepted,
                        () -> evaluator.witnesses(context)))
                .changes();
    }

    private List<RuleResult> recheck(RuleResult result, Change change) {
        return rechecks.computeIfAbsent(new Recheck(figures.calculationsOf(result), result.remedy(), change), trial -> {
            DesignFigures after = DesignFigures.partOf(context.after(change), trial.calculations());
            return evaluator.check(after.facts(), context.design.scenario().off()).stream()
                    .filter(other -> other.remedy() == trial.remedy()
                            && !after.affectedBy(other).isEmpty())
                    .toList();
        });
    }

    CheckContext context() {
        return context;
    }

    List<DesignFact> facts() {
        return figures.facts();
    }

    List<RemediableCheck> all() {
        return checks;
    }

    List<RequirementResult> designResults() {
        return results;
    }

    List<RequirementResult> results() {
        if (!evaluator.advisor().customScenarioRules().isEmpty()) {
            review();
        }
        return results;
    }

    boolean hasResultOf(String rule) {
        return ruleResults.stream().anyMatch(result -> result.rule().equals(rule));
    }

    List<DesignFinding> findings() {
        return review().findings(rule -> ruleResults.stream()
                .anyMatch(result -> result.rule().equals(rule)
                        && (result.outcome() == CheckOutcome.FAILED || result.outcome() == CheckOutcome.OPEN)));
    }

    private RuleChecks review() {
        if (scenarioRules == null) {
            scenarioRules = new RuleChecks(
                    context,
                    evaluator::review,
                    evaluator.advisor().customScenarioRules(),
                    () -> evaluator.witnesses(context));
            scenarioRules.addTo(
                    results, evaluator.findings(context.design.withChosenResiliency(context.design.scenario())));
        }
        return scenarioRules;
    }

    /// Custom scenario rules run only if the design rules leave the answer open.
    boolean isAsGoodAs(PlanChecks other) {
        return isAsGood(results, other.results()) && isAsGood(results(), other.results());
    }

    private static boolean isAsGood(List<RequirementResult> results, List<RequirementResult> others) {
        return IntStream.range(0, others.size())
                .allMatch(i -> results.get(i).state().compareTo(others.get(i).state()) <= 0
                        && unresolved(results.get(i)) <= unresolved(others.get(i)));
    }

    private static long unresolved(RequirementResult result) {
        return result.all().filter(RemediableCheck::isUnresolved).count();
    }
}
