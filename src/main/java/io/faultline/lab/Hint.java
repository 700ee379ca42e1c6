package io.faultline.lab;

import io.faultline.lab.incident.CauseHint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Help in a step, offered to whoever has failed at it so many times, or has been at it for so long: whichever comes
/// first. What is left out, both being none, has its usual length.
///
/// @param number     1, 2, 3… within its step
/// @param afterTries tries that failed: a wrong answer, or a command that was refused
/// @param afterTime  of the learner's own, not of the simulated clock
/// @param cost points that reading it costs
/// @param html safe to show
/// @param about present if the hint comes from the evidence of a cause in an incident
/// @param task a check of the task that it is for; empty if it is for its whole step
public record Hint(
        String step,
        int number,
        int afterTries,
        Duration afterTime,
        int cost,
        String html,
        Optional<CauseHint> about,
        Optional<String> task) {
    private static final int USUAL_TRIES = 2;
    private static final Duration USUAL_TIME = Duration.ofMinutes(4);

    /// Returns whether it helps with the task that has these checks.
    public boolean isFor(List<String> checks) {
        return task.map(checks::contains).orElse(true);
    }

    /// There from the start.
    public boolean isFree() {
        return afterTries == 0 && afterTime.isZero();
    }

    /// Tries that must fail before it comes sooner than its time.
    public int tries() {
        return isFree() || afterTries > 0 ? afterTries : USUAL_TRIES;
    }

    /// After which it comes in any case.
    public Duration time() {
        return isFree() || !afterTime.isZero() ? afterTime : USUAL_TIME;
    }

    /// Returns a copy without the text and the command, if they would reveal the cause of an incident.
    public Hint withoutCause() {
        return about.map(one -> new CauseHint(one.cause(), one.title(), Optional.empty()))
                .map(blank -> new Hint(step, number, afterTries, afterTime, cost, "", Optional.of(blank), task))
                .orElse(this);
    }

    Hint filled(Variant variant) {
        return new Hint(step, number, afterTries, afterTime, cost, variant.html(html), about, task);
    }
}
