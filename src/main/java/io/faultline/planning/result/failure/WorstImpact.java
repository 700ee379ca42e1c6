package io.faultline.planning.result.failure;

import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the worst of several runs of one kind of failure.
public final class WorstImpact {

    private static final Duration UNKNOWN = Duration.ofDays(36_500);

    private static final Comparator<FailureImpact> SEVERITY = Comparator.comparingInt(
                    (FailureImpact run) -> run.count(Location.NOWHERE))
            .thenComparing(run -> !run.stopped().isEmpty())
            .thenComparing(run -> run.downtime().orElse(UNKNOWN))
            .thenComparingInt(run -> run.stopped().size())
            .thenComparing(run -> run.dataLoss().orElse(UNKNOWN));

    private WorstImpact() {}

    /// Returns the run with the most VMs that stay down, or else with the longest downtime. Data loss depends on the
    /// moment of a failure, so each VM gets the greatest that it had in any run of that component.
    public static Optional<FailureImpact> of(List<FailureImpact> runs) {
        return runs.stream().max(SEVERITY).map(worst -> runs.size() == 1 ? worst : withGreatestLoss(worst, runs));
    }

    /// Returns the impact after a sweep, which fails every host and can therefore find a worse one.
    public static FailureImpact afterSweep(FailureImpact impact, List<FailureResult> sweep) {
        Stream<FailureImpact> swept = sweep.stream()
                .flatMap(result -> result.impact().stream())
                .filter(run -> run.failure().kind() == impact.failure().kind());
        return impact.basis() == FailureImpact.Basis.UNAVAILABLE
                ? impact
                : of(Stream.concat(Stream.of(impact), swept).toList()).orElseThrow();
    }

    private static FailureImpact withGreatestLoss(FailureImpact worst, List<FailureImpact> runs) {
        Map<String, Duration> losses = new HashMap<>();
        runs.stream()
                .filter(run -> run.failure().equals(worst.failure()))
                .flatMap(run -> run.stopped().stream())
                .forEach(vm -> vm.dataLoss()
                        .ifPresent(loss ->
                                losses.merge(vm.name(), loss, (one, other) -> one.compareTo(other) < 0 ? other : one)));
        List<StoppedVm> stopped = worst.stopped().stream()
                .map(vm -> new StoppedVm(
                        vm.name(),
                        vm.workload(),
                        vm.location(),
                        vm.host(),
                        vm.downtime(),
                        vm.dataLoss().map(own -> losses.getOrDefault(vm.name(), own)),
                        vm.cause(),
                        vm.takenOver()))
                .toList();
        return new FailureImpact(
                worst.failure(),
                worst.runningVms(),
                stopped,
                worst.needsOperator(),
                worst.quorum(),
                worst.basis(),
                worst.reason());
    }
}
