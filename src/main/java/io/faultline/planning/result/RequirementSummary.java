package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.units.Units;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The result of a design for one need.
///
/// @param title names the workload if the result is not the same for all
/// @param state `MET_IF` only if it depends on something that the user did not ask for
/// @param figure the result in a few words, such as `RPO 9 min, RTO 45 min`
/// @param problem why it is not met, or the open question; otherwise empty
/// @param coverage of the workloads that the title stands for
/// @param verdicts one for each workload, starting with the worst
public record RequirementSummary(
        Need need,
        String title,
        VerdictState state,
        String technology,
        String figure,
        Optional<RecoveryFigure> rpo,
        Optional<RecoveryFigure> rto,
        String problem,
        VmCoverage coverage,
        List<RequirementVerdict> verdicts) {

    private static final String POOL_CAPACITY_RULE = "DST-006";
    private static final Comparator<RequirementSummary> WORST_FIRST = Comparator.comparing(RequirementSummary::state)
            .thenComparing(summary -> !summary.coverage().unprotected().isEmpty())
            .thenComparingDouble(summary -> summary.missesTarget() ? summary.shareOfTarget() : 0)
            .thenComparingLong(RequirementSummary::downtime)
            .thenComparingLong(summary -> millis(summary.rpo))
            .thenComparingDouble(RequirementSummary::shareOfTarget)
            .thenComparingInt(summary -> summary.coverage.vms())
            .reversed();

    public static RequirementSummary of(DesignResult design, RequirementVerdict verdict) {
        VerdictState state = verdict.finalState();
        String problem = switch (state) {
            case MET, MET_IF -> "";
            case UNKNOWN -> verdict.questions().getFirst().text();
            case NOT_MET -> verdict.finalReasons().getFirst().text();
        };
        return new RequirementSummary(
                verdict.need(),
                VerdictText.requirement(verdict),
                state,
                verdict.technology().map(Technology::displayName).orElse("No technology"),
                describe(design, verdict),
                verdict.rpo(),
                verdict.rto(),
                problem,
                verdict.coverage(),
                List.of(verdict));
    }

    /// Returns the result of some workloads for one need; empty if none of them has it.
    public static Optional<RequirementSummary> of(DesignResult design, Need need, Predicate<String> workloads) {
        List<RequirementSummary> results = design.requirements().stream()
                .filter(verdict -> verdict.need() == need && workloads.test(verdict.workload()))
                .map(verdict -> of(design, verdict))
                .toList();
        return results.isEmpty() ? Optional.empty() : Optional.of(merge(results, design.groupCount()));
    }

    /// Merges the results of the workloads for one need. A workload that misses its target stands for all. Otherwise
    /// the figures are the greatest data loss and the longest downtime, each with the name of its workload.
    private static RequirementSummary merge(List<RequirementSummary> workloads, int workloadsInDesign) {
        List<RequirementSummary> sorted = workloads.stream().sorted(WORST_FIRST).toList();
        RequirementSummary worst = sorted.getFirst();
        List<RequirementSummary> compared = worst.missesTarget() || worst.rpo.isEmpty() ? List.of(worst) : sorted;
        RequirementSummary slowest = Collections.max(compared, Comparator.comparingLong(RequirementSummary::downtime));
        RequirementSummary mostLoss = Collections.max(compared, Comparator.comparingLong(one -> millis(one.rpo)));
        boolean mixed = slowest.downtime() > worst.downtime() || millis(mostLoss.rpo) > millis(worst.rpo);
        boolean forAll =
                mixed || (sorted.size() == workloadsInDesign && sorted.stream().allMatch(worst::covers));
        List<RequirementVerdict> verdicts =
                sorted.stream().flatMap(summary -> summary.verdicts.stream()).toList();
        return new RequirementSummary(
                worst.need,
                forAll ? ScenarioTerms.title(worst.need) : worst.title,
                worst.state,
                worst.technology,
                mixed ? mostLoss.named("RPO", mostLoss.rpo) + ", " + slowest.named("RTO", slowest.rto) : worst.figure,
                mostLoss.rpo,
                slowest.rto,
                worst.problem,
                forAll
                        ? VmCoverage.of(
                                verdicts,
                                sorted.stream()
                                        .mapToInt(summary -> summary.coverage.vms())
                                        .sum())
                        : worst.coverage,
                verdicts);
    }

    /// Returns the result of each workload, starting with the worst.
    public List<RequirementSummary> byWorkload(DesignResult design) {
        return verdicts.stream().map(verdict -> of(design, verdict)).toList();
    }

    /// Returns whether the requirement is not met because the pool cannot hold the disks.
    boolean lacksPoolCapacity() {
        return verdicts.getFirst().finalReasons().stream()
                .limit(1)
                .anyMatch(reason -> reason.rule().equals(POOL_CAPACITY_RULE));
    }

    private boolean missesTarget() {
        return state == VerdictState.NOT_MET || shareOfTarget() > 1;
    }

    /// A recovery whose time is not measured, such as a restore from backup, counts as the slowest.
    private long downtime() {
        return rpo.isPresent() && rto.isEmpty() ? Long.MAX_VALUE : millis(rto);
    }

    private String named(String label, Optional<RecoveryFigure> time) {
        return label + " " + time.map(RecoveryFigure::text).orElse("not measured") + " ("
                + verdicts.getFirst().workload() + ")";
    }

    /// Returns the verdict with whom it covers, such as `Met for 87 of 92 VMs`.
    public String verdict() {
        return coverage.describe(state);
    }

    /// Returns the figures, marked if they depend on an open question.
    public String qualifiedFigure() {
        return figure + (state == VerdictState.UNKNOWN && rpo.isPresent() ? " (provisional)" : "");
    }

    /// Returns the qualified figures; empty if they would only repeat the verdict.
    public Optional<String> outcome() {
        boolean decided = rpo.isPresent() || state.compareTo(VerdictState.MET_IF) <= 0;
        return Optional.of(qualifiedFigure()).filter(_ -> decided);
    }

    /// Returns whether another workload has the same outcome, with figures that are no worse.
    private boolean covers(RequirementSummary other) {
        return technology.equals(other.technology)
                && problem.isEmpty() == other.problem.isEmpty()
                && millis(rpo) >= millis(other.rpo)
                && millis(rto) >= millis(other.rto);
    }

    private static long millis(Optional<RecoveryFigure> time) {
        return time.map(known -> known.value().toMillis()).orElse(0L);
    }

    private double shareOfTarget() {
        return Stream.concat(rpo.stream(), rto.stream())
                .mapToDouble(RecoveryFigure::shareOfTarget)
                .max()
                .orElse(0);
    }

    private static String describe(DesignResult design, RequirementVerdict verdict) {
        Need need = verdict.need();
        if (verdict.rpo().isPresent()) {
            boolean lossless = need != Need.SITE_DISASTER
                    && !verdict.demand().rpo().isKnown()
                    && millis(verdict.rpo()) == 0
                    && verdict.rto().isPresent();
            return lossless ? "RTO " + verdict.rto().orElseThrow().text() : VerdictText.worstCase(verdict);
        }
        if (verdict.finalState() == VerdictState.NOT_MET || verdict.finalState() == VerdictState.UNKNOWN) {
            return verdict.finalState().title();
        }
        if (need == Need.NO_EXTERNAL_SAN) {
            return PoolBreakdown.of(design.design())
                    .filter(PoolBreakdown::used)
                    .map(drives -> Units.storage(drives.pool().usableBytes()) + " usable")
                    .orElse("Local drives");
        }
        return verdict.expected()
                        .filter(expected -> expected.phases().isEmpty())
                        .isPresent()
                ? "No downtime"
                : VerdictText.worstCase(verdict);
    }
}
