package io.faultline.coordination.gate;

import java.util.concurrent.CompletableFuture;

/// Keeps work cancellable when further stages depend on it.
public final class WorkFutures {

    private WorkFutures() {}

    /// Returns the result of a dependent stage. Cancelling it cancels the work but not the stage, so what finished work
    /// has created is always passed on.
    public static <T> CompletableFuture<T> cancelling(CompletableFuture<?> work, CompletableFuture<T> stage) {
        CompletableFuture<T> result = stage.copy();
        var _ = result.whenComplete((_, _) -> work.cancel(false));
        return result;
    }
}
