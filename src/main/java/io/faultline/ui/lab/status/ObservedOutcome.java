package io.faultline.ui.lab.status;

import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.kernel.SimTime;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.workbench.model.BenchView;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/// What a failure does to the users of some VMs. It compares a forecast with what then happened.
///
/// @param offline the VMs that do not return, sorted by name
/// @param recoveryTime from the failure until the last of the others responds again
record ObservedOutcome(List<String> offline, Duration recoveryTime, Duration dataLoss) {
    static ObservedOutcome expectedBy(FailureForecast forecast) {
        return new ObservedOutcome(
                forecast.offline().stream().map(SimulatedMiss::vm).sorted().toList(),
                forecast.recoveryTime(),
                forecast.dataLoss());
    }

    /// Reads the outcome from the history of an attempt.
    ///
    /// @param view a full view
    /// @param vms the titles of the VMs that responded at the start
    static ObservedOutcome of(BenchView view, SimTime start, Set<String> vms) {
        long recovery = vms.stream()
                .map(view.outages()::of)
                .filter(log -> !log.isOffline())
                .flatMap(log -> log.ended().stream())
                .mapToLong(period -> period.to().microsSince(start))
                .reduce(0, Math::max);
        long lostMillis = view.newEvents().stream()
                .mapToLong(recorded -> recorded.event() instanceof ReplicationEvent.ReplicaFailoverStarted failover
                                && recorded.at().isAfter(start)
                                && vms.contains(failover.vm().title())
                        ? failover.lostMillis()
                        : 0)
                .reduce(0, Math::max);
        return new ObservedOutcome(
                vms.stream()
                        .filter(vm -> view.outages().of(vm).isOffline())
                        .sorted()
                        .toList(),
                Duration.of(recovery, ChronoUnit.MICROS),
                Duration.ofMillis(lostMillis));
    }
}
