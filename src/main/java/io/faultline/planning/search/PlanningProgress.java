package io.faultline.planning.search;

/// Follows an assessment, on the thread that runs it. To cancel, throw an unchecked exception; it reaches the caller.
@FunctionalInterface
public interface PlanningProgress {

    PlanningProgress NONE = (_, _) -> {};

    /// Receives the number of finished steps before each trial design is judged, so mostly the same one again.
    void report(int done, int total);
}
