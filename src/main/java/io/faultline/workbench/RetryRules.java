package io.faultline.workbench;

import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.tries.TryChain;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decides where Retry and Undo are available.
@NullMarked
record RetryRules(OpenAttempts attempts, Surroundings around, Givens givens) {
    static final int MAX_TRIES = 100;
    static final int MAX_UNDOS = 1_000;

    /// Each try stores its blueprint, so one with more characters gets only [#MAX_TRIES] undos.
    private static final int LARGE_BLUEPRINT = 100_000;

    /// Returns why none of the tries can be retried, if so.
    Optional<String> retryRefusal(TryChain tries) {
        Opening current = around.attempts().find(tries.current()).orElseThrow();
        if (!hasRetry(current)) {
            return Optional.of("Retries are available in guided and assisted labs and in the sandbox.");
        }
        return accessRefusal(current)
                .or(() -> refuseIf(
                        current.handedIn().isPresent() && isAssigned(current),
                        "This assignment attempt has been submitted."))
                .or(() -> refuseIf(
                        tries.visible().size() >= MAX_TRIES,
                        "An attempt can have at most " + MAX_TRIES + " tries. Start a new one."));
    }

    /// Returns why the current try has no Undo, if so.
    Optional<String> undoRefusal(TryChain tries) {
        Opening current = around.attempts().find(tries.current()).orElseThrow();
        return refuseIf(!hasUndo(current), "Undo is not available in this attempt.")
                .or(() -> accessRefusal(current))
                .or(() -> refuseIf(current.handedIn().isPresent(), "This attempt has been submitted."))
                .or(() -> refuseIf(
                        tries.undoCount() >= maxUndos(current),
                        "You can undo at most " + maxUndos(current) + " times in one attempt. Start a new one."));
    }

    boolean hasUndo(Opening attempt) {
        boolean incident = attempt.task() instanceof Task.OfLab(var lab)
                && IncidentSeries.ofId(lab).isPresent();
        return (hasRetry(attempt) && !incident)
                || (attempt.mode() != Mode.EXAM && (!isAssigned(attempt) || givens.isUngraded(attempt.id())));
    }

    private static boolean hasRetry(Opening attempt) {
        return !(attempt.task() instanceof Task.OfLab)
                || attempt.mode() == Mode.GUIDED
                || attempt.mode() == Mode.ASSISTED;
    }

    private static int maxUndos(Opening attempt) {
        return attempt.blueprint().length() > LARGE_BLUEPRINT ? MAX_TRIES : MAX_UNDOS;
    }

    private Optional<String> accessRefusal(Opening current) {
        return refuseIf(current.closure().isPresent(), "This attempt is closed.")
                .or(() -> attempts.monitor().policy().accessTo(current).refusal());
    }

    private boolean isAssigned(Opening attempt) {
        return !givens.of(List.of(attempt.id())).isEmpty();
    }

    private static Optional<String> refuseIf(boolean condition, String reason) {
        return condition ? Optional.of(reason) : Optional.empty();
    }
}
