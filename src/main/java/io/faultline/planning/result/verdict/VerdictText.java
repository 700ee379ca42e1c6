package io.faultline.planning.result.verdict;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The wording of verdicts, shared by the page and the decision record.
public final class VerdictText {

    /// Says what an RTO leaves out.
    public static final String RTO_SCOPE = "An RTO ends when the VMs have booted, not when applications and DNS work.";

    /// Stands for the RTO of a restore that nobody measured.
    public static final String RTO_NOT_MEASURED = "RTO not measured";

    private VerdictText() {}

    /// Returns `2 met, 1 unknown`.
    public static String counts(List<RequirementVerdict> verdicts) {
        Map<VerdictState, Long> counts = verdicts.stream()
                .collect(Collectors.groupingBy(RequirementVerdict::state, TreeMap::new, Collectors.counting()));
        String condition = verdicts.stream()
                        .allMatch(verdict -> verdict.state() != VerdictState.MET_IF
                                || verdict.limits().isEmpty())
                ? " changed"
                : " conditions hold";
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " "
                        + entry.getKey().title().toLowerCase(Locale.ROOT)
                        + (entry.getKey() == VerdictState.MET_IF ? condition : ""))
                .collect(Collectors.joining(", "));
    }

    public static String requirement(RequirementVerdict verdict) {
        return ScenarioTerms.title(verdict.need()) + (verdict.workload().isEmpty() ? "" : ": " + verdict.workload());
    }

    public static String technology(RequirementVerdict verdict) {
        return verdict.technology().map(Technology::displayName).orElse("No technology in this design");
    }

    public static String target(RequirementVerdict verdict) {
        Demand demand = verdict.demand();
        if (demand.rpo().isKnown() || demand.rto().isKnown()) {
            return figures(demand.rpo().optional(), demand.rto().optional());
        }
        if (demand.need() == Need.NO_EXTERNAL_SAN) {
            return "No downtime when a drive fails";
        }
        return ScenarioTerms.hasTargets(demand.need()) ? "Not specified" : "No downtime";
    }

    public static String expected(RequirementVerdict verdict) {
        return verdict.expected()
                .map(expected -> expected.phases().isEmpty()
                        ? "No interruption"
                        : figures(Optional.of(expected.rpo()), expected.knownRto())
                                + (expected.restoreTest().isPresent() ? ", " + RTO_NOT_MEASURED : ""))
                .orElse("–");
    }

    /// Returns the worst RPO and RTO, or what happens instead.
    public static String worstCase(RequirementVerdict verdict) {
        if (verdict.rpo().isPresent()) {
            return "RPO " + verdict.rpo().orElseThrow().text() + ", "
                    + verdict.rto().map(rto -> "RTO " + rto.text()).orElse(RTO_NOT_MEASURED);
        }
        return verdict.simulated().filter(result -> result.missed() > 0).isPresent()
                ? simulated(verdict)
                : expected(verdict);
    }

    /// Returns `heartbeat timeout 10 s + VM boot 45 s (assumed)`.
    public static String phases(RequirementVerdict verdict) {
        return verdict.expected().stream()
                .flatMap(expected -> expected.phases().stream())
                .map(part -> part.phase() == RecoveryEstimate.Phase.BACKUP_RESTORE
                                && verdict.restoreTest().isPresent()
                        ? "restore (not measured)"
                        : part.phase().title() + " " + Times.words(part.length())
                                + (part.assumed() ? " (assumed)" : ""))
                .collect(Collectors.joining(" + "));
    }

    /// Returns the worst of all runs.
    public static String simulated(RequirementVerdict verdict) {
        SimulatedResult result = verdict.simulated().orElse(null);
        if (result == null || result.runs() == 0) {
            return result == null ? "Pending" : "Not simulated";
        }
        if (result.worstRto().isEmpty()) {
            return "VMs did not recover";
        }
        boolean uninterrupted = verdict.expected()
                .filter(expected -> expected.phases().isEmpty())
                .isPresent();
        Duration outage = result.worstRto().get();
        if (uninterrupted && result.missed() == 0) {
            return outage.isZero() ? "No interruption" : "Longest pause " + measured(outage);
        }
        return result.worstRpo().map(loss -> "RPO " + measured(loss) + ", ").orElse("") + "RTO " + measured(outage);
    }

    /// Returns `Target missed in 6 of 20 runs`, or the number of runs; empty when there are none.
    public static String runs(RequirementVerdict verdict) {
        return verdict.simulated()
                .filter(result -> result.runs() > 0)
                .map(result -> result.missed() > 0
                        ? "Target missed in " + result.missed() + " of " + result.runs() + " runs"
                        : "Highest in " + result.runs() + " random runs")
                .orElse("");
    }

    /// Returns the words that complete "Met if", for a place where the changes and conditions are listed nearby.
    public static String proviso(RequirementVerdict verdict) {
        List<String> clauses = new ArrayList<>();
        verdict.restoreTest().map(RestoreTest::clause).ifPresent(clauses::add);
        if (verdict.conditions().stream().anyMatch(change -> !change.values().has(ScenarioField.RESTORE_TIME))) {
            clauses.add("the changes are made");
        }
        if (!verdict.limits().isEmpty()) {
            clauses.add("the conditions hold");
        }
        return clauses.isEmpty() ? "the changes are made" : Phrases.list(clauses);
    }

    public static String topic(TopicVerdict verdict) {
        return verdict.finalState().map(VerdictState::title).orElse("Not applicable");
    }

    /// Formats a measured time, rounded up.
    public static String measured(Duration time) {
        return Times.words(roundUp(time));
    }

    /// Rounds a measured time up: to milliseconds below one second, and to seconds above.
    public static Duration roundUp(Duration time) {
        long unit = time.compareTo(Duration.ofSeconds(1)) < 0 ? 1_000_000 : 1_000_000_000;
        return Duration.ofNanos(Math.ceilDiv(time.toNanos(), unit) * unit);
    }

    private static String figures(Optional<Duration> rpo, Optional<Duration> rto) {
        return Stream.concat(
                        rpo.map(time -> "RPO " + Times.words(time)).stream(),
                        rto.map(time -> "RTO " + Times.words(time)).stream())
                .collect(Collectors.joining(", "));
    }
}
