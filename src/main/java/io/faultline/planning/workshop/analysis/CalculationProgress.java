package io.faultline.planning.workshop.analysis;

import java.util.function.IntConsumer;

/// Follows a calculation that may have to wait for its turn. Both methods cancel it by throwing.
@FunctionalInterface
public interface CalculationProgress {

    CalculationProgress NONE = (_, _) -> {};

    /// Receives the number of finished steps, often the same one again.
    void report(int done, int total);

    /// Receives the position in the queue, from 1. A listener that ignores the queue still gets the chance to cancel.
    default void reportPosition(int position) {
        report(0, 0);
    }

    /// Returns a listener that also follows the queue.
    static CalculationProgress of(CalculationProgress running, IntConsumer waiting) {
        return new CalculationProgress() {
            @Override
            public void report(int done, int total) {
                running.report(done, total);
            }

            @Override
            public void reportPosition(int position) {
                waiting.accept(position);
            }
        };
    }
}
