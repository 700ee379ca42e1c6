package io.faultline.course.access;

/// Work that the server does by itself every 15 seconds. Jobs run side by side, on threads on which nobody is
/// signed in. One that throws is logged and runs again the next time.
///
/// Of several servers, one at a time runs a job, under a lock with the simple name of its class. A server that was
/// frozen may still finish its run after another has begun, so each write must be safe to repeat.
public interface PeriodicJob {

    void runPeriodically();

    /// Returns whether the job runs without a lock, because it looks after the state of its own server.
    default boolean runsOnEveryServer() {
        return false;
    }
}
