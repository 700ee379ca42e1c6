package io.faultline.workbench.view;

import io.faultline.grading.Verdict;
import io.faultline.grading.task.CheckProgress;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import java.util.Optional;

/// One check as a viewer may see it. A text that is not allowed is empty.
///
/// @param hidden whether its task is withheld
/// @param decidedAt empty while it is open, and if it was decided in an earlier try
/// @param feedback what was observed
/// @param why why it matters
/// @param link where to read more
/// @param undoneReason what is observed instead of its lasting state
/// @param passable whether an update has made it impossible, so that the learner may claim its points
/// @param question empty for an action or a condition
public record CheckView(
        CheckProgress progress,
        boolean hidden,
        int points,
        Optional<SimTime> decidedAt,
        String feedback,
        String why,
        String link,
        String undoneReason,
        boolean passable,
        Optional<QuestionView> question) {

    public Check check() {
        return progress.check();
    }

    public Verdict.State state() {
        return progress.state();
    }

    /// Returns whether it has no result, or none that may be shown. It may have been skipped.
    public boolean isUndecided() {
        return state() == Verdict.State.OPEN;
    }

    public boolean hasPassed() {
        return state() == Verdict.State.PASSED;
    }

    public boolean hasFailed() {
        return state() == Verdict.State.FAILED;
    }

    public boolean hasLapsed() {
        return state() == Verdict.State.LAPSED;
    }
}
