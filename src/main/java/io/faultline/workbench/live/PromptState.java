package io.faultline.workbench.live;

import io.faultline.workbench.model.Notice.Kind;
import io.faultline.workbench.replay.Run;
import java.util.Optional;

/// Tracks whether the console's prompt is free, and the commands that are queued while it is not.
final class PromptState {
    private final CommandQueue queue = new CommandQueue();
    private final GivenLines given;
    private final Notices notices;

    PromptState(GivenLines given, Notices notices) {
        this.given = given;
        this.notices = notices;
    }

    CommandQueue queue() {
        return queue;
    }

    /// Returns whether a command that is entered now runs at once.
    boolean isFree(Run run) {
        return queue.isEmpty() && !given.holdsPrompt(run);
    }

    /// Returns whether the oldest queued command can start.
    boolean isQueuedCommandDue(Run run) {
        return !queue.isEmpty() && !given.holdsPrompt(run);
    }

    /// Returns whether a command has just begun to wait and should start a paused clock. A blocking console never does:
    /// most of its commands wait, and the learner could not step through them.
    boolean startsClock(Run run) {
        return isWaiting(run) && !notices.has(Kind.WAITING) && !given.isBlocking();
    }

    /// Updates the notices about the waiting command, the queue and the open confirmation.
    ///
    /// @return whether one of them changed
    boolean updateNotices(Run run) {
        boolean changed =
                notices.set(Kind.WAITING, isWaiting(run) ? Optional.of(given.progress(run)) : Optional.empty());
        changed |= notices.set(Kind.QUEUED, queue.toNotice());
        if (!isHeld(run) || !given.isAsking()) {
            changed |= notices.set(Kind.CONFIRMING, Optional.empty());
        } else if (!notices.has(Kind.CONFIRMING)) {
            notices.add(Kind.CONFIRMING, run.now(), "The console is waiting for your answer.");
            changed = true;
        }
        return changed;
    }

    private boolean isWaiting(Run run) {
        return isHeld(run) && !given.isAsking();
    }

    private boolean isHeld(Run run) {
        return !isFree(run) && !run.isHandedIn();
    }
}
