package io.faultline.coordination.gate;

import io.faultline.coordination.gate.ServerBusyException.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// Counts the waits, refusals and exceeded budgets of one kind of work. Thread-safe.
final class WorkMeters {

    /// The kinds that each tag of `faultline.queue.length` counts.
    private static final Map<String, List<WorkKind>> QUEUES = Map.of(
            "advisor_assessments",
            List.of(WorkKind.ASSESSMENT),
            "advisor_simulations",
            List.of(WorkKind.DESIGN_SIMULATION),
            "failure_sweeps",
            List.of(WorkKind.FAILURE_SWEEP),
            "background_jobs",
            List.of(
                    WorkKind.DESIGN_SIMULATION,
                    WorkKind.FAILURE_SWEEP,
                    WorkKind.STATUS_SIMULATION,
                    WorkKind.RUNBOOK,
                    WorkKind.REHEARSAL_CHECK));

    private final Map<Reason, LongAdder> refusals = new EnumMap<>(Reason.class);
    private final LongAdder exceeded = new LongAdder();
    private final LongAdder started = new LongAdder();
    private final LongAdder waitedNanos = new LongAdder();

    /// Counts a refusal, and returns the exception to throw.
    ServerBusyException refuse(Reason reason) {
        refusals(reason).increment();
        return new ServerBusyException(reason);
    }

    private synchronized LongAdder refusals(Reason reason) {
        return refusals.computeIfAbsent(reason, _ -> new LongAdder());
    }

    void countExceededBudget() {
        exceeded.increment();
    }

    void countStart(long waited) {
        started.increment();
        waitedNanos.add(waited);
    }

    void bindTo(MeterRegistry registry, WorkKind kind, WorkQueue queue) {
        Gauge.builder("faultline.work.running", queue::countRunning)
                .tag("kind", kind.tag())
                .description("Expensive work that has a slot")
                .register(registry);
        Gauge.builder("faultline.work.waiting", queue::countWaiting)
                .tag("kind", kind.tag())
                .description("Expensive work that waits for a slot")
                .register(registry);
        FunctionTimer.builder(
                        "faultline.work.wait",
                        this,
                        meters -> meters.started.sum(),
                        meters -> meters.waitedNanos.doubleValue(),
                        TimeUnit.NANOSECONDS)
                .tag("kind", kind.tag())
                .description("Time that admitted work waited for a slot")
                .register(registry);
        FunctionCounter.builder("faultline.work.budget.exceeded", exceeded, LongAdder::doubleValue)
                .tag("kind", kind.tag())
                .description("Work that was stopped for lack of time or memory")
                .register(registry);
        for (Reason reason : Reason.values()) {
            FunctionCounter.builder("faultline.work.refused", refusals(reason), LongAdder::doubleValue)
                    .tags("kind", kind.tag(), "reason", reason.name().toLowerCase(Locale.ROOT))
                    .description("Requests that were told that the server is busy")
                    .register(registry);
        }
    }

    static void bindTotals(MeterRegistry registry, WorkGate gate) {
        Gauge.builder("faultline.overloaded", () -> gate.isOverloaded() ? 1 : 0)
                .description("Whether the server refuses new work")
                .register(registry);
        QUEUES.forEach((name, kinds) -> Gauge.builder(
                        "faultline.queue.length",
                        () -> kinds.stream().mapToInt(gate::countUnfinished).sum())
                .tag("queue", name)
                .description("Items that wait in a queue")
                .register(registry));
    }
}
