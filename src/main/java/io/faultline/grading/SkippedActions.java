package io.faultline.grading;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import java.util.ArrayList;
import java.util.List;

/// Watches the skipped actions of a step after its other results are final, because they still count if the learner
/// does them later.
final class SkippedActions {
    private final List<Monitor> open;
    private final List<ConductMonitor> conduct;
    private final Chronicle history;

    /// Continues the history of the step in a copy, so that its questions still refer to the time of the skip.
    SkippedActions(List<Monitor> open, List<Monitor> all, Chronicle history) {
        this.open = new ArrayList<>(open);
        this.conduct = all.stream()
                .filter(ConductMonitor.class::isInstance)
                .map(ConductMonitor.class::cast)
                .toList();
        this.history = history.copy();
    }

    Chronicle history() {
        return history;
    }

    boolean isOver() {
        return open.isEmpty();
    }

    /// Sees an event, and returns whether it completed a skipped action.
    ///
    /// @param claimed whether a later step was waiting for an event of the same command
    boolean see(Recorded<Event> entry, FabricState after, Moment moment, boolean claimed) {
        history.see(entry, after, moment);
        if (!claimed && moment.byLearner()) {
            conduct.forEach(monitor -> monitor.seeAfterSkip(moment, history));
        }
        open.forEach(monitor -> monitor.see(moment, history));
        boolean completed = open.stream().anyMatch(monitor -> monitor.ruling().state() == Verdict.State.PASSED);
        open.removeIf(Monitor::isSettled);
        return completed;
    }

    /// Notes that another step is finished. What happened since the skip was work on that step.
    void otherStepFinished() {
        conduct.forEach(ConductMonitor::forgetAfterSkip);
    }
}
