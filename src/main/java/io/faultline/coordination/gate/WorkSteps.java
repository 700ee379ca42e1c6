package io.faultline.coordination.gate;

/// Long work that is done in short steps. All such work takes turns on one thread.
@FunctionalInterface
public interface WorkSteps {

    /// Does one step, and returns whether there is more to do.
    boolean next();

    /// Releases what the steps hold. It is called on their thread, however they end, unless they never got a slot.
    default void close() {}
}
