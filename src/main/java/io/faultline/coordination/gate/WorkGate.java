package io.faultline.coordination.gate;

import io.faultline.coordination.gate.ServerBusyException.Reason;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Admits all expensive work of one server: by priority, then fairly by owner, within the limits of its [WorkKind].
/// Every refusal is a [ServerBusyException]. Thread-safe.
///
/// Work that has a slot never waits for a second one: what it [calls][#call] runs in the same slot and budget. The
/// exception is a [WorkKind#CALCULATION], for which no other work waits. Nested work therefore cannot deadlock.
public final class WorkGate implements MeterBinder {

    private static final ScopedValue<WorkPermit> CURRENT = ScopedValue.newInstance();

    /// Virtual threads are not preempted, so long work on them would hold up the updates of every page.
    static final Executor THREADS =
            task -> Thread.ofPlatform().daemon().name("work").start(task);

    /// Leaves yielding work a tenth of the time, so that it still ends on a server that is always a little late.
    private static final int PAUSE_FACTOR = 9;

    private static final long PAUSE_NANOS = 50_000_000L;
    private static final long LONGEST_THROTTLE_NANOS = 1_000_000_000L;

    private final Map<WorkKind, WorkQueue> queues = new EnumMap<>(WorkKind.class);
    private final WorkClock clock;
    private final Executor threads;
    private final BiConsumer<WorkKind, WorkSteps> stepRunner;
    private volatile LoadSignal load = LoadSignal.IDLE;

    public WorkGate() {
        this(System::nanoTime, null, THREADS);
    }

    /// Creates a gate that a test controls.
    ///
    /// @param runner receives stepped work that has a slot; null for the gate's own thread
    public WorkGate(WorkClock clock, @Nullable Consumer<WorkSteps> runner, Executor threads) {
        this.threads = threads;
        this.clock = clock;
        for (WorkKind kind : WorkKind.values()) {
            queues.put(kind, new WorkQueue(kind.limits()));
        }
        stepRunner = runner == null ? new StepRunner(this)::add : (_, steps) -> runner.accept(steps);
    }

    /// Replaces the limits of one kind, and returns this gate.
    public WorkGate withLimits(WorkKind kind, WorkLimits limits) {
        queue(kind).setLimits(limits);
        return this;
    }

    public void setLoadSignal(LoadSignal signal) {
        load = signal;
    }

    public boolean isOverloaded() {
        return load.isOverloaded();
    }

    /// Refuses new work during overload, without taking a slot or waiting.
    public void requireCapacity(WorkRequest request) {
        if (request.priority() == WorkPriority.NEW_WORK && isOverloaded()) {
            throw queue(request.kind()).meters().refuse(Reason.OVERLOAD);
        }
    }

    /// Counts and returns a refusal for overload that the caller has detected.
    public ServerBusyException refuse(WorkKind kind) {
        return queue(kind).meters().refuse(Reason.OVERLOAD);
    }

    /// Waits for a slot, which the caller must close.
    public WorkPermit enter(WorkRequest request) {
        return enter(request, WaitListener.NONE);
    }

    /// Waits for a slot, which the caller must close, and reports the wait.
    public WorkPermit enter(WorkRequest request, WaitListener listener) {
        WorkPermit permit = enqueue(request);
        try {
            permit.awaitReporting(listener);
            return permit;
        } catch (RuntimeException | Error failure) {
            permit.close();
            throw failure;
        }
    }

    /// Waits for a slot, which the caller must close. Near overload, new work then waits up to a second longer, and so
    /// does the queue behind it. Otherwise the cost of a crowd's arrival would get it refused by a server that has
    /// the capacity for its labs.
    public WorkPermit enterThrottled(WorkRequest request, WaitListener listener) {
        WorkPermit permit = enter(request, listener);
        long left = request.priority() == WorkPriority.NEW_WORK ? LONGEST_THROTTLE_NANOS : 0;
        try {
            for (; left > 0 && load.isNearOverload(); left -= PAUSE_NANOS) {
                listener.beforeWaiting();
                clock.pause(PAUSE_NANOS);
            }
            return permit;
        } catch (RuntimeException | Error failure) {
            permit.close();
            throw failure;
        }
    }

    /// Waits for a slot and runs the work on the calling thread.
    public <T> T call(WorkRequest request, Function<WorkPermit, T> work) {
        return call(request, _ -> {}, work);
    }

    /// Waits for a slot and runs the work on the calling thread, reporting the wait.
    ///
    /// @param positions repeatedly receives the position in the queue, and cancels the wait by throwing
    public <T> T call(WorkRequest request, IntConsumer positions, Function<WorkPermit, T> work) {
        if (CURRENT.isBound() && CURRENT.get().request().kind() != WorkKind.CALCULATION) {
            return work.apply(CURRENT.get());
        }
        return run(enqueue(request), positions, work);
    }

    /// Returns a request with the owner and priority of the work that this thread is doing, or else the server's.
    public static WorkRequest nestedRequest(WorkKind kind) {
        return CURRENT.isBound() ? CURRENT.get().request().withKind(kind) : WorkRequest.of(kind, WorkOwner.SERVER);
    }

    /// Runs the work in the background. A refusal fails the future; cancelling it stops the work at its next
    /// checkpoint.
    public <T> CompletableFuture<T> submit(WorkRequest request, Function<WorkPermit, T> work) {
        WorkPermit permit;
        try {
            permit = enqueue(request);
        } catch (ServerBusyException busy) {
            return CompletableFuture.failedFuture(busy);
        }

        var result = new CompletableFuture<T>();
        var _ = result.whenComplete((_, _) -> permit.cancel());
        threads.execute(() -> {
            try {
                result.complete(run(permit, _ -> {}, work));
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /// Runs the work in the background, taking turns with all other stepped work.
    ///
    /// @param onFailure receives what a step has thrown, or a [BudgetExceededException]; no step follows
    public SteppedWork submitSteps(WorkRequest request, WorkSteps steps, Consumer<Throwable> onFailure) {
        var permit = new WorkPermit(request, queue(request.kind()), this);
        var work = new SteppedWork(permit, steps, clock, onFailure);
        permit.enqueue(() -> stepRunner.accept(
                request.kind(), () -> ScopedValue.where(CURRENT, permit).call(work::advance)));
        return work;
    }

    /// Reserves memory for the input of work, or refuses if other reservations hold it.
    public MemoryReservation reserveMemory(WorkKind kind, long bytes) {
        return queue(kind).reserve(bytes);
    }

    /// Returns the number of running and waiting requests.
    public int countUnfinished(WorkKind kind) {
        return queue(kind).countRunning() + queue(kind).countWaiting();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        queues.forEach((kind, queue) -> queue.meters().bindTo(registry, kind, queue));
        WorkMeters.bindTotals(registry, this);
    }

    private WorkPermit enqueue(WorkRequest request) {
        var permit = new WorkPermit(request, queue(request.kind()), this);
        permit.enqueue(() -> {});
        return permit;
    }

    private static <T> T run(WorkPermit permit, IntConsumer positions, Function<WorkPermit, T> work) {
        try (permit) {
            permit.await(positions);
            return ScopedValue.where(CURRENT, permit).call(() -> work.apply(permit));
        } catch (OutOfMemoryError exhausted) {
            throw permit.outOfMemory();
        }
    }

    /// Pauses in proportion to the work just done, for as long as labs are late.
    void yieldToLabs(long workedNanos, BooleanSupplier cancelled) {
        long left = PAUSE_FACTOR * workedNanos;
        while (left > 0 && (load.isLagging() || load.isOverloaded()) && !cancelled.getAsBoolean()) {
            clock.pause(Math.min(left, PAUSE_NANOS));
            left -= PAUSE_NANOS;
        }
    }

    WorkClock clock() {
        return clock;
    }

    private WorkQueue queue(WorkKind kind) {
        return Objects.requireNonNull(queues.get(kind));
    }
}
