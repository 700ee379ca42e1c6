package io.faultline.coordination.gate;

import java.util.concurrent.locks.LockSupport;

/// The time that budgets and pauses are measured in. Tests replace it.
@FunctionalInterface
public interface WorkClock {

    /// Returns nanoseconds since an arbitrary origin.
    long nanos();

    /// Pauses the calling thread.
    default void pause(long nanos) {
        LockSupport.parkNanos(nanos);
    }
}
