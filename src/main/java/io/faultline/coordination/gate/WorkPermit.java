package io.faultline.coordination.gate;

import io.faultline.coordination.gate.ServerBusyException.Reason;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/// The place of one request in the [WorkGate]. Any thread may close it; only the work itself calls [#checkpoint()].
///
/// ```
/// waiting ──free slot──► running ──close──► closed
///    └── cancelled, or waited too long ───────▲
/// ```
public final class WorkPermit implements AutoCloseable {

    private static final long POLL_NANOS = 100_000_000L;
    private static final long SLICE_NANOS = 20_000_000L;

    private final WorkRequest request;
    private final WorkQueue queue;
    private final WorkGate gate;
    private final long queuedAt;
    private final CountDownLatch started = new CountDownLatch(1);
    private Runnable onStart = () -> {};
    private volatile boolean cancelled;
    private long sliceStart;
    private long usedNanos;
    private Duration budget;

    WorkPermit(WorkRequest request, WorkQueue queue, WorkGate gate) {
        this.request = request;
        this.queue = queue;
        this.gate = gate;
        this.budget = queue.limits().budget();
        this.queuedAt = gate.clock().nanos();
    }

    public WorkRequest request() {
        return request;
    }

    /// Stops the work if it must end, and pauses it while labs are late, except in an exam. Call it often, holding
    /// no lock that a page or an attempt needs.
    ///
    /// @throws CancellationException if nobody needs the result any more
    /// @throws BudgetExceededException if the work has used up its time
    public void checkpoint() {
        requireWanted();
        long worked = gate.clock().nanos() - sliceStart;
        if (worked >= SLICE_NANOS) {
            charge(worked);
            if (request.priority() != WorkPriority.EXAM) {
                gate.yieldToLabs(worked, this::isCancelled);
            }
            sliceStart = gate.clock().nanos();
            requireWanted();
        }
    }

    /// Replaces the budget of the work's kind.
    public void setBudget(Duration time) {
        budget = time;
    }

    /// Stops work whose memory has no other bound, before it exhausts the heap for everybody.
    ///
    /// @throws BudgetExceededException if the heap is nearly full even after a garbage collection
    public void requireFreeHeap() {
        if (HeapReserve.isUsedUp()) {
            throw outOfMemory();
        }
    }

    void charge(long nanos) {
        usedNanos += nanos;

        if (usedNanos > budget.toNanos()) {
            queue.meters().countExceededBudget();
            throw BudgetExceededException.time(request.kind(), budget);
        }
    }

    BudgetExceededException outOfMemory() {
        queue.meters().countExceededBudget();
        return BudgetExceededException.memory(request.kind());
    }

    private void requireWanted() {
        if (cancelled) {
            throw new CancellationException();
        }
    }

    /// Joins the queue. The action runs on the thread that finds or frees the slot.
    void enqueue(Runnable action) {
        onStart = action;
        gate.requireCapacity(request);
        queue.add(this);
    }

    void start() {
        sliceStart = gate.clock().nanos();
        queue.meters().countStart(sliceStart - queuedAt);
        started.countDown();
        onStart.run();
    }

    /// Waits for a slot. After the longest wait, new work is refused and all other work runs without one.
    void await(IntConsumer positions) {
        await(POLL_NANOS, () -> positions.accept(position()));
    }

    /// Waits and reports the position once per second. More often would cost more than the work when hundreds of
    /// pages wait.
    void awaitReporting(WaitListener listener) {
        if (started.getCount() > 0) {
            listener.beforeWaiting();
        }
        await(10 * POLL_NANOS, () -> listener.stillWaiting(position()));
    }

    private void await(long pollNanos, Runnable waiting) {
        long longest = queue.limits().longestWait().toNanos();
        try {
            while (!started.await(Math.min(pollNanos, longest), TimeUnit.NANOSECONDS)) {
                requireWanted();
                if (gate.clock().nanos() - queuedAt < longest) {
                    waiting.run();
                } else if (queue.withdraw(this)) {
                    if (request.priority() == WorkPriority.NEW_WORK) {
                        throw queue.meters().refuse(Reason.WAIT_TIMEOUT);
                    }
                    start();
                }
            }
            requireWanted();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    int position() {
        return queue.position(this);
    }

    /// Ends a wait at once. Running work keeps its slot until it has stopped.
    void cancel() {
        cancelled = true;
        var _ = queue.withdraw(this);
    }

    boolean isCancelled() {
        return cancelled;
    }

    /// Frees the slot. Doing so again has no effect.
    @Override
    public void close() {
        queue.remove(this);
    }
}
