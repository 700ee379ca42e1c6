package io.faultline.ui.lab.text;

import io.faultline.grading.task.TaskProgress;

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

    /// Returns the status of a task.
    ///
    /// @param commandsRun whether the task has commands, and all of them have been run
    static TaskStatus of(TaskProgress task, boolean commandsRun) {
        return switch (task.work()) {
            case QUESTION -> QUESTION;
            case ACTION -> ACTION;
            case EARLY_ACTION -> commandsRun ? AWAITS_EVENT : EARLY_ACTION;
            case CONDITION -> CONDITION;
            case NONE -> FINISHED;
        };
    }

    /// Returns whether there is something to do now.
    boolean isDue() {
        return this == QUESTION || this == ACTION || this == EARLY_ACTION;
    }
}
