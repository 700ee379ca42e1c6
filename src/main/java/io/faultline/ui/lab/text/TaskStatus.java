package io.faultline.ui.lab.text;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Tense;
import io.faultline.ui.verdict.Telling;
import java.util.List;

/// What a task still needs from the learner, as far as the mode reveals it.
enum TaskStatus {
    /// A question waits for an answer.
    QUESTION,
    /// An action is open.
    ACTION,
    /// An action is open that a later event decides, as in "before it restarts".
    EARLY_ACTION,
    /// The commands of an [#EARLY_ACTION] have been run.
    AWAITS_EVENT,
    /// A condition or requirement that is graded with the step, or at submission.
    CONDITION,
    /// Decided, answered or skipped.
    FINISHED;

    /// Returns the status of a task with these checks.
    ///
    /// @param commandsRun whether the task has commands, and all of them have been run
    static TaskStatus of(List<Check> checks, Sheet sheet, Telling telling, boolean commandsRun) {
        if (checks.stream().anyMatch(check -> awaitsAnswer(check, sheet, telling))) {
            return QUESTION;
        }
        List<Check> open = checks.stream()
                .filter(check -> check.question().isEmpty() && isOpen(check, sheet))
                .filter(check -> !sheet.done().contains(check.step()))
                .toList();
        List<Check> actions = open.stream().filter(Check::isSkippable).toList();
        if (actions.isEmpty()) {
            return open.isEmpty() ? FINISHED : CONDITION;
        }
        if (actions.stream().allMatch(check -> check.tense() instanceof Tense.Before)) {
            return commandsRun ? AWAITS_EVENT : EARLY_ACTION;
        }
        return ACTION;
    }

    /// Returns whether a task's actions have passed, so that at most a condition waits for the end of the step.
    static boolean hasPassedActions(List<Check> checks, Sheet sheet) {
        List<Verdict> work = checks.stream()
                .filter(check -> check.question().isPresent() || check.tense().isDeed())
                .flatMap(check -> sheet.verdict(check.id()).stream())
                .toList();
        return !work.isEmpty() && work.stream().allMatch(verdict -> verdict.state() == Verdict.State.PASSED);
    }

    /// Returns whether a check is a question that waits for its first answer, or for a better one.
    static boolean awaitsAnswer(Check check, Sheet sheet, Telling telling) {
        return isOpen(check, sheet)
                && sheet.answer(check.id())
                        .filter(answer -> !answer.isLocked())
                        .filter(answer -> !answer.isGiven() || (telling.ticks() && !check.isPrediction()))
                        .isPresent();
    }

    /// Returns whether a check is neither decided nor skipped. An exam shows every check as undecided.
    static boolean isOpen(Check check, Sheet sheet) {
        return !sheet.skipped().contains(check.id())
                && sheet.verdict(check.id())
                        .filter(verdict -> verdict.state() == Verdict.State.OPEN)
                        .isPresent();
    }

    /// Returns whether there is something to do now.
    boolean isDue() {
        return this == QUESTION || this == ACTION || this == EARLY_ACTION;
    }
}
