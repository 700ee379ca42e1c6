package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Notice.Kind;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.replay.Run;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Takes the commands of the prompt and of menus. It queues those of the prompt while another one holds it.
final class CommandInput {
    private final CommandQueue queue = new CommandQueue();
    private final GivenLines given;
    private final ConsoleSide console;
    private final LabSide lab;
    private final Notices notices;

    CommandInput(GivenLines given, ConsoleSide console, LabSide lab, Notices notices) {
        this.console = console;
        this.lab = lab;
        this.given = given;
        this.notices = notices;
    }

    void submit(Run run, String typed, CompletableFuture<Outcome> result) {
        if (isAllowed(run, typed, result)) {
            console.carryOut(run, typed, false, result);
        }
    }

    /// Runs a line at the prompt, or queues it while the prompt is taken.
    void enter(Run run, String typed, CompletableFuture<Outcome> result) {
        if (!isAllowed(run, typed, result)) {
            return;
        }
        if (isFree(run)) {
            console.carryOut(run, typed, true, result);
        } else if (queue.offer(typed)) {
            result.complete(new Outcome.Told(""));
        } else {
            console.tell(run, typed, CommandQueue.FULL, result);
        }
    }

    /// Answers the open confirmation. If it has been answered already, the text is the next command.
    void reply(Run run, String answer, CompletableFuture<Outcome> result) {
        if (!given.isAsking() && !answer.isBlank()) {
            enter(run, answer, result);
            return;
        }
        if (given.isAsking() && lab.acceptsInput(run)) {
            console.reply(run, StorableText.clean(answer, CommandHistoryLimit.LONGEST_COMMAND));
        }
        result.complete(new Outcome.Told(""));
    }

    /// Returns whether a line may be run, and otherwise shows why not.
    private boolean isAllowed(Run run, String typed, CompletableFuture<Outcome> result) {
        Optional<String> refusal = StorableText.problem(typed, CommandHistoryLimit.LONGEST_COMMAND)
                .map(problem -> "The command was not run. It " + problem + ".")
                .or(() -> lab.refusal(run, typed));
        refusal.ifPresent(text ->
                console.tell(run, StorableText.clean(typed, CommandHistoryLimit.LONGEST_COMMAND), text, result));
        return refusal.isEmpty();
    }

    void startQueued(Run run) {
        console.carryOut(run, queue.remove(), true, new CompletableFuture<>());
    }

    void clearQueue() {
        queue.clear();
    }

    /// Returns whether a command that is entered now runs at once.
    private boolean isFree(Run run) {
        return queue.isEmpty() && !given.holdsPrompt(run);
    }

    /// Returns whether the oldest queued command can start.
    boolean isQueuedCommandDue(Run run) {
        if (notices.has(Kind.PREDICTION)) {
            queue.clear(); // they depend on the command that was not run
        }
        return !queue.isEmpty() && !given.holdsPrompt(run);
    }

    /// Returns whether a command has just begun to wait and should start a paused clock. A blocking console never
    /// does: most of its commands wait, and the learner could not step through them.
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
        changed |= notices.set(
                Kind.CONFIRMING,
                isHeld(run) && given.isAsking()
                        ? Optional.of(new Notice(Kind.CONFIRMING, SimTime.ZERO, given.question()))
                        : Optional.empty());
        return changed;
    }

    private boolean isWaiting(Run run) {
        return isHeld(run) && !given.isAsking();
    }

    private boolean isHeld(Run run) {
        return !isFree(run) && !run.isReadOnly();
    }
}
