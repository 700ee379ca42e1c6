package io.faultline.workbench.tries;

import io.faultline.workbench.model.UndoPoint;
import org.jspecify.annotations.NullMarked;

/// What to offer a learner whose remaining commands do not reach the goal of a task.
@NullMarked
public sealed interface DeadEndAdvice {
    /// Running all commands of the task again reaches it.
    record Repeat() implements DeadEndAdvice {}

    record UndoTo(UndoPoint point) implements DeadEndAdvice {}
}
