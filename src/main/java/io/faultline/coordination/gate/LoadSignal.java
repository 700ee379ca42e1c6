package io.faultline.coordination.gate;

/// Tells the [WorkGate] how loaded the server is. Its methods are called often, from any thread, and must not block.
public interface LoadSignal {

    LoadSignal IDLE = new LoadSignal() {
        @Override
        public boolean isOverloaded() {
            return false;
        }

        @Override
        public boolean isLagging() {
            return false;
        }
    };

    /// Returns whether the server is past its capacity, so that new work is refused.
    boolean isOverloaded();

    /// Returns whether labs are late at the moment, so that long work slows down.
    boolean isLagging();

    /// Returns whether a well-filled server is falling behind, so that new learners join more slowly.
    default boolean isNearOverload() {
        return false;
    }
}
