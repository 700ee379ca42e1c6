package io.faultline.coordination.gate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs all stepped work on one thread, which exists while there is any. The kinds take turns, and so does the work
/// of each kind, so that many failure sweeps do not crowd out one runbook. Thread-safe.
final class StepRunner {

    private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);

    private final WorkGate gate;
    private final SequencedMap<WorkKind, Deque<WorkSteps>> turns = new LinkedHashMap<>();
    private boolean running;

    StepRunner(WorkGate gate) {
        this.gate = gate;
    }

    synchronized void add(WorkKind kind, WorkSteps steps) {
        turns.computeIfAbsent(kind, _ -> new ArrayDeque<>()).addLast(steps);
        if (!running) {
            Thread.ofPlatform().daemon().name("work-steps").start(this::run);
            running = true;
        }
    }

    private void run() {
        for (var turn = nextTurn(); turn != null; turn = nextTurn()) {
            long began = gate.clock().nanos();
            try {
                if (turn.getValue().next()) {
                    add(turn.getKey(), turn.getValue());
                }
            } catch (RuntimeException | Error failure) {
                LOG.error("Background work failed", failure);
            }
            gate.yieldToLabs(gate.clock().nanos() - began, () -> false);
        }
    }

    private synchronized Map.@Nullable Entry<WorkKind, WorkSteps> nextTurn() {
        var first = turns.pollFirstEntry();
        if (first == null) {
            running = false;
            return null;
        }
        WorkSteps steps = first.getValue().removeFirst();
        if (!first.getValue().isEmpty()) {
            turns.putLast(first.getKey(), first.getValue());
        }
        return Map.entry(first.getKey(), steps);
    }
}
