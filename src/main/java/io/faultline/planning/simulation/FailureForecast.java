package io.faultline.planning.simulation;

import io.faultline.kernel.SimTime;
import io.faultline.planning.result.verdict.SimulatedMiss;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a [LiveFailure] would do from one moment on. Running its commands at their times reproduces it.
///
/// @param commands the failure or the planned work, and then what an operator runs
/// @param failover when an operator first has to act; empty if none does
/// @param changes the times at which VMs stop or begin to respond, in order
/// @param end when the outcome is visible
/// @param interruptions the VMs that stop responding
/// @param offline those of them that do not return, each with the reason
/// @param obstacle a sentence that says why planned work cannot finish; otherwise empty
public record FailureForecast(
        LiveFailure failure,
        List<Outcome.Line> commands,
        Optional<SimTime> failover,
        List<SimTime> changes,
        SimTime end,
        List<Interruption> interruptions,
        List<SimulatedMiss> offline,
        String obstacle) {

    /// Orders forecasts from the best to the worst.
    public static final Comparator<FailureForecast> SEVERITY = Comparator.<FailureForecast>comparingInt(
                    forecast -> forecast.offline.size())
            .thenComparing(forecast -> !forecast.obstacle.isEmpty())
            .thenComparing(FailureForecast::recoveryTime)
            .thenComparing(FailureForecast::dataLoss)
            .thenComparingInt(forecast -> forecast.interruptions.size());

    public SimTime start() {
        return commands.getFirst().at();
    }

    /// Returns the time from the start until the last VM that returns responds again.
    public Duration recoveryTime() {
        return interruptions.stream()
                .flatMap(vm -> vm.recovery().stream())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /// Returns the most that a VM loses, as the time span of its lost writes.
    public Duration dataLoss() {
        return interruptions.stream()
                .map(Interruption::dataLoss)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    public boolean isSurvived() {
        return offline.isEmpty() && obstacle.isEmpty();
    }
}
