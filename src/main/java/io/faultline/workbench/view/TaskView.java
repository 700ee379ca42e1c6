package io.faultline.workbench.view;

import io.faultline.grading.Verdict;
import io.faultline.grading.task.TaskProgress;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One task as a viewer may see it.
///
/// @param skippable the checks that **Skip this task** skips; the rest of a task follows its prediction, so that goes
///     first
public record TaskView(TaskProgress progress, List<CheckView> checks, List<Check> skippable) {

    /// Returns whether an action is open that the learner's next commands, or a wait, should complete.
    public boolean isOpenAction() {
        return progress.work() == TaskProgress.Work.ACTION || progress.work() == TaskProgress.Work.EARLY_ACTION;
    }

    /// Returns whether an action or a condition of it has failed.
    public boolean hasFailedAction() {
        return checks.stream()
                .anyMatch(check -> check.hasFailed() && !check.progress().isQuestion());
    }

    /// Returns whether its text would describe something that has not happened, and will not.
    public boolean hasLapsed() {
        return !checks.isEmpty() && checks.stream().allMatch(CheckView::hasLapsed);
    }

    /// Returns when it got its result in this try: when its last check passed, or when it failed.
    public Optional<SimTime> decidedAt() {
        Verdict.State result = progress.result();
        return checks.stream()
                .filter(check -> result == Verdict.State.PASSED
                        || (check.state() == result && !check.isUndecided() && !result.costsNothing()))
                .flatMap(check -> check.decidedAt().stream())
                .max(Comparator.naturalOrder());
    }

    public boolean awaitsSkippedTask() {
        return checks.stream().flatMap(check -> check.question().stream()).anyMatch(QuestionView::awaitsSkippedTask);
    }
}
