package io.faultline.coordination.gate;

/// Follows a thread's wait in the [WorkGate]. That thread calls it, and only if it has to wait.
public interface WaitListener {
    WaitListener NONE = new WaitListener() {};

    /// Is called before the thread blocks; possibly more than once.
    default void beforeWaiting() {}

    /// Receives the position in the queue about once per second: from 1, or 0 if the slot has just become free.
    default void stillWaiting(int position) {}
}
