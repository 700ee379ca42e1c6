package io.faultline.report.summary;

import io.faultline.advisor.Need;
import io.faultline.report.text.VerdictText;
import io.faultline.result.DesignResult;
import io.faultline.result.failure.FailureResult;
import io.faultline.result.failure.VmOutcome;
import io.faultline.result.verdict.RecoveryEstimate;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.SimulatedResult;
import io.faultline.result.verdict.VerdictState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The worst of the calculated and the simulated results for one requirement of one workload.
///
/// @param swept what the failure sweep measured; it fails every host, so it can be worse than the verdict's runs
public record WorstCaseResult(RequirementVerdict verdict, List<VmOutcome> swept) {

    /// Selects the outcomes of a design's failure sweep that count for a verdict.
    public static WorstCaseResult of(RequirementVerdict verdict, List<FailureResult> sweep) {
        return new WorstCaseResult(
                verdict,
                sweep.stream()
                        .filter(result -> switch (result.failure().kind()) {
                            case HOST -> verdict.need() == Need.UNPLANNED_HOST_FAILURE;
                            case SITE -> verdict.need() == Need.SITE_DISASTER;
                            case STORAGE -> false;
                        })
                        .flatMap(result -> result.interrupted().stream())
                        .filter(vm -> vm.simulated() && vm.tier().equals(verdict.workload()))
                        .toList());
    }

    /// Returns whether only the sweep shows that the target is missed.
    public boolean isMissedInSweep() {
        return verdict.state() != VerdictState.NOT_MET
                && swept.stream().anyMatch(vm -> vm.target() == VmOutcome.Target.MISSED);
    }

    /// Returns the verdict after the sweep. Unknown stays, because the sweep then used assumed values.
    public VerdictState state() {
        return isMissedInSweep() && verdict.state() != VerdictState.UNKNOWN ? VerdictState.NOT_MET : verdict.state();
    }

    /// Returns the verdict that screens and records show. A change that the user asked for is not a condition.
    public VerdictState stateIn(DesignResult design) {
        boolean requested = verdict.limits().isEmpty()
                && verdict.conditions().stream()
                        .allMatch(change -> DesignCondition.isRequested(
                                change, design.design().scenario()));
        return state() == VerdictState.MET_IF && requested ? VerdictState.MET : state();
    }

    /// Returns the data loss; empty if nothing is interrupted or the VMs do not recover.
    public Optional<RecoveryFigure> rpo() {
        return estimate()
                .map(expected -> new RecoveryFigure(
                        longest(expected.rpo(), SimulatedResult::worstRpo, vm -> Optional.of(vm.dataLoss())),
                        verdict.demand().rpo().optional()));
    }

    /// Returns the outage; empty if nothing is interrupted or the VMs do not recover.
    public Optional<RecoveryFigure> rto() {
        return estimate()
                .map(expected -> new RecoveryFigure(
                        longest(expected.rto(), SimulatedResult::worstRto, VmOutcome::recovery),
                        verdict.demand().rto().optional()));
    }

    /// Returns both figures, or what happens instead.
    public String text() {
        if (estimate().isPresent()) {
            return "RPO " + rpo().orElseThrow().text() + ", RTO "
                    + rto().orElseThrow().text();
        }
        return runs().filter(result -> result.missed() > 0).isPresent()
                ? VerdictText.simulated(verdict)
                : VerdictText.expected(verdict);
    }

    private Optional<SimulatedResult> runs() {
        return verdict.simulated().filter(_ -> verdict.isSimulated());
    }

    private Optional<RecoveryEstimate> estimate() {
        boolean recovers = runs().filter(result -> result.worstRto().isEmpty()).isEmpty();
        return verdict.expected()
                .filter(expected -> recovers && !expected.phases().isEmpty());
    }

    private Duration longest(
            Duration calculated,
            Function<SimulatedResult, Optional<Duration>> ofRuns,
            Function<VmOutcome, Optional<Duration>> ofVm) {
        return Stream.concat(
                        runs().flatMap(ofRuns).stream(),
                        swept.stream().filter(VmOutcome::isRecovered).flatMap(vm -> ofVm.apply(vm).stream()))
                .filter(time -> time.compareTo(calculated) > 0)
                .max(Comparator.naturalOrder())
                .map(VerdictText::roundUp)
                .orElse(calculated);
    }
}
