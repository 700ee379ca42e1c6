package io.faultline.planning.simulation;

import io.faultline.kernel.SimTime;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.SimulatedMiss;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What a [LiveFailure] would do from one moment on. Running its commands at their times reproduces it.
///
/// @param commands the failure or the planned work, and then what an operator runs
/// @param failover when an operator first has to act; empty if none does
/// @param changes the times at which VMs stop or begin to respond, in order
/// @param end when the outcome is visible
/// @param interruptions the VMs that stop responding
/// @param offline those of them that do not return, each with the reason
/// @param obstacle a sentence that says why planned work cannot finish, or why users cannot reach a VM that
/// returns; otherwise empty
public record FailureForecast(
        LiveFailure failure,
        List<Outcome.Line> commands,
        Optional<SimTime> failover,
        List<SimTime> changes,
        SimTime end,
        List<InterruptedVm> interruptions,
        List<SimulatedMiss> offline,
        String obstacle) {

    /// A VM that stops responding.
    ///
    /// @param recovery from the start until it, or its replica, responds again; empty if it does not
    public record InterruptedVm(String name, Optional<Duration> recovery, Duration dataLoss) {}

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
                .map(InterruptedVm::dataLoss)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    public boolean isSurvived() {
        return offline.isEmpty() && obstacle.isEmpty();
    }

    /// Returns the forecast for some of the VMs, by name.
    public FailureForecast only(Predicate<String> vms) {
        return new FailureForecast(
                failure,
                commands,
                failover,
                changes,
                end,
                interruptions.stream().filter(vm -> vms.test(vm.name())).toList(),
                offline.stream().filter(vm -> vms.test(vm.vm())).toList(),
                obstacle);
    }

    /// Returns the forecast with other explanations for the VMs that stay off.
    public FailureForecast explainedBy(UnaryOperator<SimulatedMiss> explanation) {
        return new FailureForecast(
                failure,
                commands,
                failover,
                changes,
                end,
                interruptions,
                offline.stream().map(explanation).toList(),
                obstacle);
    }

    /// Returns a result of a failure sweep as a forecast, without the VMs whose recovery is not simulated. The sweep's
    /// operators force quorum after a host failure, which a forecast does not count as a recovery.
    public static FailureForecast of(LiveFailure.Kind kind, FailureResult result) {
        List<Outcome.Line> commands = result.commands().stream()
                .map(line -> new Outcome.Line(line.at(), line.text()))
                .toList();
        List<VmOutcome> vms =
                result.interrupted().stream().filter(VmOutcome::simulated).toList();
        boolean stopped = kind == LiveFailure.Kind.HOST && result.losesQuorum();
        return new FailureForecast(
                new LiveFailure(
                        kind, result.failure().component(), commands.getFirst().text()),
                commands,
                commands.stream().skip(1).map(Outcome.Line::at).findFirst().filter(_ -> !stopped),
                List.of(),
                commands.getLast().at(),
                vms.stream()
                        .map(vm -> new InterruptedVm(vm.vm(), vm.recovery().filter(_ -> !stopped), vm.dataLoss()))
                        .toList(),
                vms.stream()
                        .filter(vm -> stopped || vm.isLost())
                        .flatMap(vm -> stopped ? Stream.of(OutageCause.lostQuorum(vm.vm())) : vm.miss().stream())
                        .toList(),
                "");
    }
}
