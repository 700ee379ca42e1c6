package io.faultline.planning.simulation;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.SimulatedResult;
import java.time.Duration;
import java.util.Optional;

/// Adds up the runs for one requirement.
final class RequirementTally {

    private final RequirementVerdict verdict;
    private final Duration unnoticedPause;
    private int runs;
    private int missed;
    private Optional<Duration> worstRto = Optional.of(Duration.ZERO);
    private Duration worstRpo = Duration.ZERO;

    /// @param unnoticedPause the longest blackout of a live migration that counts as no interruption
    RequirementTally(RequirementVerdict verdict, Duration unnoticedPause) {
        this.verdict = verdict;
        this.unnoticedPause = unnoticedPause;
    }

    /// @param outage the longest of any of the requirement's VMs; empty if one did not recover
    void add(Optional<Duration> outage, Duration lost) {
        runs++;
        missed += meetsTargets(outage, lost) ? 0 : 1;
        worstRto = worstRto.flatMap(worst -> outage.map(other -> longer(worst, other)));
        worstRpo = longer(worstRpo, lost);
    }

    /// A requirement of no interruption is missed by any outage, unless the scenario permits one.
    boolean meetsTargets(Optional<Duration> outage, Duration lost) {
        Demand demand = verdict.demand();
        Optional<Duration> rto = promisesNoInterruption()
                ? Optional.of(longer(unnoticedPause, demand.rto().or(Duration.ZERO)))
                : demand.rto().optional();
        return isWithin(outage, rto) && isWithin(Optional.of(lost), demand.rpo().optional());
    }

    boolean meetsEstimate(Optional<Duration> outage, Duration lost) {
        Optional<Duration> rto = promisesNoInterruption()
                ? Optional.of(unnoticedPause)
                : verdict.expected().map(RecoveryEstimate::rto);
        return isWithin(outage, rto)
                && isWithin(Optional.of(lost), verdict.expected().map(RecoveryEstimate::rpo));
    }

    private boolean promisesNoInterruption() {
        return uses(Technology.LIVE_MIGRATION)
                || uses(Technology.STORAGE_LIVE_MIGRATION)
                || uses(Technology.STORAGE_SPACES_DIRECT);
    }

    private boolean uses(Technology technology) {
        return verdict.technology().equals(Optional.of(technology));
    }

    private static boolean isWithin(Optional<Duration> measured, Optional<Duration> limit) {
        return measured.isPresent()
                && limit.filter(most -> measured.get().compareTo(most) > 0).isEmpty();
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    SimulatedResult result() {
        boolean replicatedStorage = uses(Technology.STRETCHED_CLUSTER) || uses(Technology.CAMPUS_CLUSTER);
        return new SimulatedResult(
                runs,
                missed,
                worstRto,
                Optional.of(worstRpo).filter(_ -> !replicatedStorage),
                replicatedStorage
                        ? "Quorum and restart are simulated. Storage replication and its data loss are calculated."
                        : "");
    }
}
