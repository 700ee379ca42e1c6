package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;

/// Where a new try starts.
public sealed interface RetryPoint {
    /// The initial state, before any command.
    record Start() implements RetryPoint {}

    /// The moment at which a step was open and the steps above it were finished, or before the command that decided
    /// one of its tasks ahead of that.
    record StepStart(String step) implements RetryPoint {}

    /// A past moment, including the commands that were run at it.
    record At(SimTime time) implements RetryPoint {}

    /// A past moment with only the first lines of the journal, even if more commands were run at that time.
    record AfterLines(long lines, SimTime time) implements RetryPoint {}
}
