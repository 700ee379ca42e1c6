package io.faultline.planning.simulation;

import io.faultline.blueprint.Script;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.Entry;
import io.faultline.rehearsal.Rehearsal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// Replays an exported blueprint with the script of one run through the code of `simulate`, and measures outage and
/// data loss from the events, independently of how the advisor measures them.
final class ExportReplay {
    private final Map<String, SimTime> lastBoot = new HashMap<>();
    private final Map<String, Duration> pauses = new HashMap<>();
    private final Map<String, Duration> losses = new HashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private final Set<String> responding;
    private final SimTime start;

    ExportReplay(String blueprint, Measured run) {
        start = run.accident().at();
        String script = run.done().stream()
                .map(line -> "  - '" + line.timed().replace("'", "''") + "'\n")
                .collect(Collectors.joining("", "script:\n", "  - +5m\n  - settle\n"));
        responding = Rehearsal.run(Script.read("export.yaml", blueprint + script), this::record).state().vms().stream()
                .filter(vm -> vm.isRunning() && vm.heartbeatOk())
                .map(vm -> vm.id().title())
                .collect(Collectors.toSet());
    }

    private void record(Entry entry) {
        if (entry instanceof Entry.Refused refused) {
            refusals.add(refused.line().text() + ": " + refused.refusals().getFirst());
        } else if (entry instanceof Entry.Happened happened) {
            switch (happened.recorded().event()) {
                case VmEvent.VmHeartbeatOk booted -> lastBoot.put(booted.vm().title(), entry.at());
                case MigrationEvent.LiveMigrationCompleted moved ->
                    pauses.merge(
                            moved.vm().title(),
                            Duration.ofMillis(moved.blackoutMillis()),
                            BinaryOperator.maxBy(Comparator.naturalOrder()));
                case ReplicationEvent.ReplicaFailoverStarted failover ->
                    losses.put(failover.vm().title(), Duration.ofMillis(failover.lostMillis()));
                case VmEvent.VmRestored restored -> lastBoot.put(restored.vm().title(), entry.at());
                default -> {}
            }
        }
    }

    /// Returns the commands that were refused, with the reason.
    List<String> refusals() {
        return refusals;
    }

    /// Returns the time from the start of the run until a VM had booted, or its longest pause if it never restarted.
    /// Empty if it does not respond at the end.
    Optional<Duration> outage(String vm) {
        SimTime booted = lastBoot.get(vm);
        Duration outage = booted == null
                ? pauses.getOrDefault(vm, Duration.ZERO)
                : Duration.of(booted.micros() - start.micros(), ChronoUnit.MICROS);
        return Optional.of(outage).filter(_ -> responding.contains(vm));
    }

    Duration dataLoss(String vm) {
        return losses.getOrDefault(vm, Duration.ZERO);
    }
}
