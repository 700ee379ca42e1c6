package io.faultline.ui.lab.status;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.planning.simulation.LiveFailures;
import io.faultline.planning.simulation.Outcome;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.RunningCluster;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.UndoPoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Plays a forecast in a sandbox: it runs each command at its time, and moves the paused clock from one change to the
/// next. Its methods block, so call them one after the other in the background.
final class ForecastPlayer {
    private static final int MOST_STOPS = 8;
    /// Keeps each request to the attempt short.
    private static final Duration LONGEST_SKIP = Duration.ofMinutes(5);

    private final Attempt attempt;
    private final FailureForecast forecast;
    private final Set<String> vms;
    private final long lastUndoPoint;
    private final Deque<Outcome.Line> commands;
    private final Deque<SimTime> stops;
    private SimTime now;
    private boolean waited;

    private ForecastPlayer(Attempt attempt, FailureForecast forecast, Set<String> vms) {
        this.attempt = attempt;
        this.forecast = forecast;
        this.vms = vms;
        now = forecast.start();
        lastUndoPoint = attempt.undoPoints().join().stream()
                .mapToLong(UndoPoint::number)
                .max()
                .orElse(0);
        commands = new ArrayDeque<>(forecast.commands());
        stops = new ArrayDeque<>(stopsOf(forecast));
    }

    /// Pauses the clock, and forecasts the worst failure of a topic from that moment.
    ///
    /// @return empty if the topic has no failure to cause
    static Optional<ForecastPlayer> prepare(
            Attempt attempt, StatusUpdater.Subject subject, ResilienceTopic topic, Runnable checkpoint) {
        attempt.pause().join();
        Snapshot<FabricState> snapshot = attempt.snapshot().join();
        RunningCluster cluster = subject.at(snapshot);
        Set<String> vms = cluster.hosts().stream()
                .flatMap(host -> snapshot.state().vmsOn(host).stream())
                .filter(vm -> LiveFailures.responds(snapshot.state(), vm))
                .map(vm -> vm.id().title())
                .collect(Collectors.toSet());
        return cluster.simulate(cluster.calculate(), topic, checkpoint)
                .row(topic)
                .forecast()
                .map(forecast -> new ForecastPlayer(attempt, forecast, vms));
    }

    /// Returns the moments worth seeing: some of the changes, each command, and the time just before an operator acts.
    private static NavigableSet<SimTime> stopsOf(FailureForecast forecast) {
        NavigableSet<SimTime> stops = new TreeSet<>(List.of(forecast.end()));
        forecast.commands().forEach(command -> stops.add(command.at()));
        List<SimTime> changes = forecast.changes();
        int stride = Math.max(1, Math.ceilDiv(changes.size(), MOST_STOPS));
        IntStream.iterate(changes.size() - 1, index -> index >= 0, index -> index - stride)
                .mapToObj(changes::get)
                .forEach(stops::add);
        // The cluster's first reaction, such as isolating a node or migrating a VM, interrupts nobody.
        SimTime start = forecast.start();
        stops.stream()
                .filter(stop -> stop.microsSince(start) > 1_000_000)
                .findFirst()
                .ifPresent(next -> stops.add(start.plusMicros(next.microsSince(start) / 2)));
        return stops;
    }

    FailureForecast forecast() {
        return forecast;
    }

    boolean isOver() {
        return stops.isEmpty();
    }

    /// Returns whether the next stop is the first command of an operator.
    boolean awaitsFailover() {
        return !isOver() && forecast.failover().equals(Optional.of(stops.getFirst()));
    }

    /// Goes to the next stop, and runs the commands that are due there.
    void advance(Runnable checkpoint) {
        SimTime stop = stops.removeFirst();
        while (stop.isAfter(now)) {
            now = Collections.min(List.of(stop, now.plus(LONGEST_SKIP)));
            attempt.skipTo(waited, now).join();
            waited = true;
            checkpoint.run();
        }
        while (!commands.isEmpty() && !commands.getFirst().at().isAfter(stop)) {
            attempt.submit(commands.removeFirst().text()).join();
            waited = false;
        }
    }

    /// Returns the moment before the first thing that it has changed, if there is one.
    Optional<UndoPoint> findStart() {
        return attempt.undoPoints().join().stream()
                .filter(point -> point.number() > lastUndoPoint)
                .findFirst();
    }

    ObservedOutcome observe() {
        return ObservedOutcome.of(attempt.look().join(), forecast.start(), vms);
    }
}
