package io.faultline.workbench;

import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Hands in attempts whose time is up, whether or not somebody sits in front of them. Whoever asks has made
/// sure that it is.
public final class Collector {
    private final OpenAttempts attempts;

    Collector(OpenAttempts attempts) {
        this.attempts = attempts;
    }

    /// Applies the [AttemptPolicy] to the attempts in memory and to open pages, and returns those whose time is up.
    public List<AttemptId> refreshAccess() {
        return attempts.monitor().refresh(attempts.all());
    }

    /// Returns whether a commit has hung for so long that this server counts as unable to write.
    public boolean isCommitHanging() {
        return attempts.isCommitHanging();
    }

    /// Pauses the running exams until the next [#refreshAccess], because the database is unavailable.
    public void pauseExams() {
        attempts.monitor().pauseExams(attempts.all());
    }

    /// Submits an attempt, unless another server holds it. That server submits it, or its lease expires.
    ///
    /// @return completed once it is in the journal, or failed if it is held elsewhere; empty if it is closed
    public Optional<CompletableFuture<Receipt>> handIn(AttemptId id) {
        if (attempts.isHeldElsewhere(id)) {
            return Optional.of(CompletableFuture.failedFuture(
                    new IllegalStateException("Attempt " + id + " is open on another server.")));
        }
        return attempts.find(id).map(LiveAttempt::collect);
    }
}
