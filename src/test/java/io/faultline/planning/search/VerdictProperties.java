package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.changes;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.DesignTitle;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.RecoveryEstimate.Phase;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Checks what must hold for the calculated verdicts of every scenario.
public final class VerdictProperties {

    /// Hosts and pools can also be too large for their Windows Server version.
    private static final List<String> MAXIMUM_SIZES = List.of("DPL-016", "DPR-007", "DPR-008", "PO-006", "PO-007");

    private final List<String> violations = new ArrayList<>();
    private final List<String> displaced = new ArrayList<>();
    private int worsened;
    private int applied;

    public List<String> violations() {
        return violations;
    }

    /// Returns the designs whose changes also completed another design, which covers as much and took their place.
    public List<String> displaced() {
        return displaced;
    }

    /// Returns how many verdicts became worse with less capacity or a stricter target.
    int worsened() {
        return worsened;
    }

    /// Returns for how many designs the required changes were applied.
    public int applied() {
        return applied;
    }

    public void check(long seed, String text) {
        Scenario scenario = Scenario.of("drawn.yaml", text);
        Assessment assessment = ASSESSOR.assess(scenario);
        for (DesignResult design : assessment.designs()) {
            String context = "seed " + seed + ", " + design.title() + ": ";
            checkCitations(context, design);
            checkMonotonicity(context, design.design());
            if (!design.changes().isEmpty()) {
                checkStillOffered(context, scenario, design);
            }
        }
    }

    private void checkCitations(String context, DesignResult design) {
        for (RequirementVerdict verdict : design.requirements()) {
            if (verdict.trace().isEmpty()
                    || verdict.trace().stream()
                            .anyMatch(check -> check.rule().isEmpty()
                                    || check.source().isEmpty()
                                    || check.text().contains("{"))) {
                violations.add(context + verdict.need() + " has no complete trace: " + verdict.questions()
                        + verdict.reasons());
            }
        }
    }

    private void checkMonotonicity(String context, InfrastructureDesign design) {
        DesignEvaluator evaluator = new DesignEvaluator(Advisor.shipped(), design.scenario());
        Function<Scenario, List<RequirementResult>> judge = scenario -> evaluator
                .evaluate(design.values().given(), scenario, design.architecture())
                .results();
        List<RequirementResult> built = judge.apply(design.scenario());
        Map<String, Scenario> looser = CapacityVariants.of(design.scenario(), amount -> amount * 2);
        CapacityVariants.of(design.scenario(), amount -> Math.ceilDiv(amount, 2))
                .forEach((name, stricter) -> {
                    compare(context + "less " + name, built, judge.apply(stricter));
                    compare(context + "more " + name, judge.apply(looser.getOrDefault(name, stricter)), built);
                });
    }

    private void compare(String context, List<RequirementResult> more, List<RequirementResult> less) {
        for (int i = 0; i < more.size(); i++) {
            int order = less.get(i).state().compareTo(more.get(i).state());
            worsened += order > 0 ? 1 : 0;
            if (order < 0
                    && !(context.endsWith("ostMemory") && startsLonger(more.get(i), less.get(i)))
                    && more.get(i).checks(CheckOutcome.FAILED).stream()
                            .noneMatch(check -> MAXIMUM_SIZES.contains(check.rule()))) {
                violations.add(context + " reverses the order: "
                        + more.get(i)
                                .all()
                                .filter(RemediableCheck::isUnresolved)
                                .map(check -> check.check().text())
                                .toList());
            }
        }
    }

    /// VMs go to the hosts with the most free memory, so larger hosts at one site can have more VMs to start.
    private static boolean startsLonger(RequirementResult more, RequirementResult less) {
        return more.estimate()
                        .length(Phase.VM_START_QUEUE)
                        .compareTo(less.estimate().length(Phase.VM_START_QUEUE))
                > 0;
    }

    private void checkStillOffered(String context, Scenario scenario, DesignResult design) {
        applied++;
        // The changes of a replacement start from the values that remain without the old hosts.
        Scenario before = HostReplacement.replacesHosts(scenario)
                ? scenario.withHoldings(design.design().values().given())
                : scenario;
        Assessment after = ASSESSOR.assess(
                Scenario.of("changed.yaml", ScenarioText.of(Change.applyAll(before, design.changes()))));
        List<DesignResult> ready = after.allDesigns().stream()
                .filter(other -> other.changes().isEmpty())
                .toList();
        if (ready.stream().noneMatch(other -> DesignTitle.of(other.design()).equals(DesignTitle.of(design.design())))) {
            boolean asGood = ready.stream()
                    .anyMatch(other -> other.count(VerdictState.NOT_MET) <= design.count(VerdictState.NOT_MET));
            if (asGood && design.aims().isEmpty()) {
                return; // It was shown only for comparison.
            }
            // A witness that a file states is in a third location, which a proposed file share need not be.
            boolean better = after.allDesigns().stream()
                    .anyMatch(other -> other.count(VerdictState.NOT_MET) < design.count(VerdictState.NOT_MET));
            boolean addsWitness =
                    design.changes().stream().anyMatch(change -> change.values().has(ScenarioField.WITNESS_APART));
            (asGood || (better && addsWitness) ? displaced : violations)
                    .add(context + "after " + changes(design) + " it is replaced by "
                            + after.allDesigns().stream()
                                    .map(other -> other.title() + changes(other))
                                    .toList());
        }
    }
}
