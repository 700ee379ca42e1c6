package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Calculates a result once for all pages that ask for it, in one assessment slot. The first caller calculates while
/// the others wait. Thread-safe.
final class SharedCalculation<T> {

    /// How long a caller that has withdrawn can keep waiting.
    private static final long POLL_MILLIS = 100;

    private final WorkGate gate;
    private final ReentrantLock calculating = new ReentrantLock();
    private final List<CalculationProgress> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable T result;

    SharedCalculation(WorkGate gate) {
        this.gate = gate;
    }

    /// Returns the known result if it is valid, and otherwise calculates it.
    ///
    /// @param listener withdraws by throwing a [CancellationException]; the calculation stops when none is left
    T get(Predicate<T> valid, CalculationProgress listener, Function<CalculationProgress, T> work) {
        T known = result;
        if (known != null && valid.test(known)) {
            return known;
        }
        listeners.add(listener);
        try {
            while (!calculating.tryLock(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (!listeners.contains(listener)) {
                    throw new CancellationException();
                }
            }
            try {
                return calculate(valid, work);
            } finally {
                calculating.unlock();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        } finally {
            listeners.remove(listener);
        }
    }

    private T calculate(Predicate<T> valid, Function<CalculationProgress, T> work) {
        T known = result;
        if (known == null || !valid.test(known)) {
            known = gate.call(
                    WorkGate.nestedRequest(WorkKind.ASSESSMENT),
                    position -> report(listener -> listener.reportPosition(position)),
                    permit -> {
                        CalculationProgress all = (done, total) -> {
                            report(listener -> listener.report(done, total));
                            permit.checkpoint();
                        };
                        all.report(0, 0);
                        return work.apply(all);
                    });
            result = known;
        }
        return known;
    }

    private void report(Consumer<CalculationProgress> message) {
        for (CalculationProgress listener : List.copyOf(listeners)) {
            try {
                message.accept(listener);
            } catch (CancellationException withdrawn) {
                listeners.remove(listener);
            }
        }
        if (listeners.isEmpty()) {
            throw new CancellationException();
        }
    }
}
