package io.faultline.course.access;

/// Work that the server does by itself every 15 seconds. All jobs share one thread, on which nobody is signed in,
/// so a job must return quickly. One that throws is logged and runs again the next time.
public interface PeriodicJob {

    void runPeriodically();
}
