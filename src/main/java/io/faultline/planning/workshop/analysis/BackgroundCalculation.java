package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkRequest;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Runs a calculation that stops at its next progress report once its future is cancelled.
public final class BackgroundCalculation {

    private BackgroundCalculation() {}

    /// Starts the work.
    ///
    /// @param listener is called from another thread
    public static <T> CompletableFuture<T> start(
            Function<CalculationProgress, T> work, CalculationProgress listener, WorkGate gate, WorkRequest request) {
        var cancelled = new AtomicBoolean();
        Runnable stopIfCancelled = () -> {
            if (cancelled.get()) {
                throw new CancellationException();
            }
        };
        var progress = CalculationProgress.of(
                (done, total) -> {
                    stopIfCancelled.run();
                    listener.report(done, total);
                },
                position -> {
                    stopIfCancelled.run();
                    listener.reportPosition(position);
                });
        CompletableFuture<T> running = gate.submit(request, _ -> work.apply(progress));
        var _ = running.whenComplete((_, _) -> cancelled.set(true));
        return running;
    }

    /// Returns a listener for one of several equal parts of a calculation.
    static CalculationProgress part(CalculationProgress whole, int index, int parts) {
        return CalculationProgress.of(
                (done, total) -> whole.report(100 * index + 100 * done / Math.max(1, total), 100 * parts),
                whole::reportPosition);
    }

    /// Returns a listener for each of several equal parts that run at the same time.
    static List<CalculationProgress> concurrentParts(CalculationProgress whole, int parts) {
        var percents = new AtomicIntegerArray(parts);
        return IntStream.range(0, parts)
                .<CalculationProgress>mapToObj(index -> (done, total) -> {
                    percents.set(index, 100 * done / Math.max(1, total));
                    whole.report(IntStream.range(0, parts).map(percents::get).sum(), 100 * parts);
                })
                .toList();
    }
}
