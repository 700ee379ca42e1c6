package io.faultline.coordination.gate;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs all stepped work on one thread, which exists while there is any. Thread-safe.
///
/// The kinds get equal shares of time, not equal numbers of steps: a runbook has millions of tiny steps, and would
/// never end beside a simulation whose steps take a second. Work of one kind takes turns.
final class StepRunner {

    private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);
    private static final long SLICE_NANOS = 20_000_000L;

    private static final class Share {
        private final Deque<WorkSteps> turns = new ArrayDeque<>();
        private long usedNanos;
    }

    private record Turn(Share share, WorkSteps steps) {}

    private final WorkGate gate;
    private final Map<WorkKind, Share> shares = new LinkedHashMap<>();
    private long leastUsedNanos;
    private boolean running;

    StepRunner(WorkGate gate) {
        this.gate = gate;
    }

    synchronized void add(WorkKind kind, WorkSteps steps) {
        Share share = shares.computeIfAbsent(kind, _ -> new Share());
        // A kind cannot save up time while it is idle.
        share.usedNanos = Math.max(share.usedNanos, leastUsedNanos);
        share.turns.addLast(steps);
        if (!running) {
            Thread.ofPlatform().daemon().name("work-steps").start(this::run);
            running = true;
        }
    }

    private void run() {
        for (Turn turn = nextTurn(); turn != null; turn = nextTurn()) {
            long began = gate.clock().nanos();
            boolean more = runSlice(turn.steps, began);
            long worked = gate.clock().nanos() - began;
            endTurn(turn, worked, more);
            gate.yieldToLabs(worked, () -> false);
        }
    }

    private boolean runSlice(WorkSteps steps, long began) {
        try {
            while (steps.next()) {
                if (gate.clock().nanos() - began >= SLICE_NANOS) {
                    return true;
                }
            }
        } catch (RuntimeException | Error failure) {
            LOG.error("Background work failed", failure);
        }
        return false;
    }

    private synchronized @Nullable Turn nextTurn() {
        Share next = shares.values().stream()
                .filter(share -> !share.turns.isEmpty())
                .min(Comparator.comparingLong(share -> share.usedNanos))
                .orElse(null);
        if (next == null) {
            running = false;
            return null;
        }
        leastUsedNanos = next.usedNanos;
        return new Turn(next, next.turns.removeFirst());
    }

    private synchronized void endTurn(Turn turn, long workedNanos, boolean more) {
        turn.share.usedNanos += workedNanos;
        if (more) {
            turn.share.turns.addLast(turn.steps);
        }
    }
}
