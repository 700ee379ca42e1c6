package io.faultline.workbench.live;

import io.faultline.fabric.state.FabricState;
import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.HealthResult;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.Hint;
import io.faultline.rehearsal.incident.EvidenceOutput;
import io.faultline.rehearsal.incident.HintSelector;
import io.faultline.workbench.live.Audience.Watcher;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.RetryRefusedException;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.replay.PastView;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.replay.WayBack;
import io.faultline.workbench.store.AttemptLease;
import io.faultline.workbench.store.AttemptLeases.Claim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// An attempt in memory, as others see it. All that changes it goes through its mailbox, so there is one writer at a
/// time:
///
/// ```text
///   screen ── submit ──► mailbox ──► time up to now ──► line ──► simulation
///   clock  ── tick ────►    │                             └────► journal ── committed ──► acknowledged
///                           └──────► view, when a slot is free ──► screens
/// ```
///
/// When a row is rejected or a turn throws, what is in memory is discarded and the attempt is reloaded. While another
/// server holds its lease, it is a read-only replay. See [AttemptRunner].
///
/// Its clock stands until the owner is in front of it, and again a minute after nobody is.
public final class LiveAttempt {
    private static final int LONGEST_ANSWER = 20_000;

    private final Opening opening;
    private final Beginning beginning;
    private final Surroundings around;
    private final Showing showing;
    private final Presence presence;
    private final AttemptRunner runner;
    private volatile boolean retryStored;

    /// A lease, and the attempt as it was stored after the lease was acquired.
    public record Held(AttemptLease lease, Turns.Loaded loaded) {}

    /// Creates the attempt as its writer, or as a read-only replay if nothing is held.
    public LiveAttempt(Opening opening, Beginning beginning, Surroundings around, Optional<Held> held) {
        this.opening = opening;
        this.beginning = beginning;
        this.around = around;
        this.retryStored = opening.replaced();
        this.showing = new Showing(opening.id(), around);
        this.presence = new Presence(around.wall());
        this.runner = new AttemptRunner(opening, beginning, around, showing, presence, held);
    }

    public Opening opening() {
        return opening;
    }

    public Beginning beginning() {
        return beginning;
    }

    /// Where upgrades led it elsewhere, in order.
    public List<Stretch> stretches() {
        return runner.role().stretches();
    }

    public Presence presence() {
        return presence;
    }

    /// Returns the lease under which this server writes it; empty for a read-only replay.
    public Optional<AttemptLease> lease() {
        return runner.lease();
    }

    /// Makes it a read-only replay, unless it has acquired a newer lease.
    public void leaseLost(AttemptLease lost) {
        runner.leaseLost(lost);
    }

    /// Checks that the database still has what it acknowledged, and writes again what it lacks.
    public void verifySaved() {
        runner.verifySaved();
        if (retryStored
                && !around.attempts().isReplaced(opening.id(), opening.owner()).orElse(true)) {
            retryStored = false; // the try that replaced this one is lost
            reinstate();
        }
    }

    /// Tells a read-only replay that there may be more to read.
    public void journalChanged() {
        runner.journalChanged();
    }

    /// Returns whether it has been discarded, here or because of a change on another server.
    public boolean isDiscarded() {
        return runner.isDismissed();
    }

    /// Called often; does nothing until there is something to do.
    public void tick(long wallNanos) {
        runner.tick(wallNanos);
    }

    /// Something outside has changed that the next view must tell.
    public void stir() {
        runner.post(showing::changed);
    }

    /// @return completed once what the line did is in the journal; at once when it did nothing
    public CompletableFuture<Outcome> submit(String typed) {
        return command(typed, (turns, result) -> turns.input().submit(turns.run(), typed, result));
    }

    /// Runs a line at the prompt. If it has to be queued, the result is completed at once.
    public CompletableFuture<Outcome> enter(String typed) {
        return command(typed, (turns, result) -> turns.input().enter(turns.run(), typed, result));
    }

    /// Answers the confirmation at the prompt.
    public CompletableFuture<Outcome> reply(String answer) {
        return command(answer, (turns, result) -> turns.input().reply(turns.run(), answer, result));
    }

    private CompletableFuture<Outcome> command(String typed, BiConsumer<Turns, CompletableFuture<Outcome>> request) {
        long received = around.wall().nanos();
        return runner.write(ownerClaim(), request).handle((outcome, notSaved) -> {
            if (notSaved == null) {
                around.journal()
                        .statistics()
                        .commandLatency()
                        .record(around.wall().nanos() - received);
                return outcome;
            }
            runner.post(() -> {
                if (runner.role() instanceof ReadOnlyReplay replay) {
                    replay.refuse(StorableText.clean(typed, CommandHistoryLimit.LONGEST_COMMAND));
                }
            });
            return new Outcome.Told(String.valueOf(notSaved.getMessage()));
        });
    }

    /// A lab page that has lost the lease does not take it back by a request. That request may have waited in a
    /// frozen server while the learner repeated it on another one.
    private Claim ownerClaim() {
        return presence.isOwnerThere() ? Claim.IF_FREE : Claim.PREEMPT;
    }

    public CompletableFuture<Void> answer(String check, String value) {
        String text = StorableText.clean(value, LONGEST_ANSWER);
        if (beginning
                .play()
                .filter(play -> DraftAnswers.canReplaceAnswer(play.lab(), check))
                .isPresent()) {
            around.writeIfPossible(() -> around.attempts().drafts().supersede(opening.id(), check, text));
        }
        return say(JournalLine.Kind.ANSWER, id(check) + "=" + text);
    }

    public CompletableFuture<Void> hint(String step, int number) {
        return say(JournalLine.Kind.HINT, id(step) + "#" + number);
    }

    public CompletableFuture<Void> pass(String check) {
        return say(JournalLine.Kind.PASS, id(check));
    }

    public CompletableFuture<Void> skip(String check) {
        return say(JournalLine.Kind.SKIP, id(check));
    }

    private static String id(String text) {
        return StorableText.clean(text, LONGEST_ANSWER);
    }

    private CompletableFuture<Void> say(JournalLine.Kind kind, String text) {
        return done((turns, committed) -> turns.say(kind, text, committed));
    }

    public Duration timeAt(String step) {
        return runner.role() instanceof Turns turns ? turns.lab().timeAt(step) : Duration.ZERO;
    }

    public CompletableFuture<Receipt> handIn() {
        return presence.gate().current().state() == AttemptAccess.State.TIME_UP
                ? handInWithDrafts(ownerClaim())
                : handIn(ownerClaim(), Map.of());
    }

    /// Submits it at its deadline. This fails while another server holds it, which then does the same.
    /// It also fails while a draft is being stored; the attempt then stays due.
    public CompletableFuture<Receipt> collect() {
        return presence.gate().isStoringDraft()
                ? CompletableFuture.failedFuture(new IllegalStateException("A draft is still being stored."))
                : handInWithDrafts(Claim.IF_FREE);
    }

    private CompletableFuture<Receipt> handInWithDrafts(Claim claim) {
        return handIn(claim, around.attempts().drafts().findAll(opening.id()));
    }

    private CompletableFuture<Receipt> handIn(Claim claim, Map<String, String> drafts) {
        return runner.stopping(() -> runner.write(claim, (turns, result) -> {
            if (turns.run().isReplaced() && !turns.run().isHandedIn()) {
                result.completeExceptionally(new IllegalStateException(Notices.REPLACED));
            } else {
                turns.handIn(drafts, result::complete);
            }
        }));
    }

    /// Makes it read-only, so that a retry can take its place. Of two retries at once, the second is refused.
    ///
    /// @return completed once its journal is stored
    public CompletableFuture<TryMemory> replace() {
        return runner.stopping(() -> runner.write(Claim.PREEMPT, (turns, result) -> {
            if (turns.run().isReplaced()) {
                result.completeExceptionally(new RetryRefusedException("Another try has just been started."));
            } else {
                TryMemory memory = turns.memory();
                turns.replace(() -> result.complete(memory));
            }
        }));
    }

    /// Records that the retry after [#replace] has been stored, and tells the pages, which can now follow it.
    public void confirmReplaced() {
        retryStored = true;
        runner.postToWriter(turns -> turns.setReplaced(true));
    }

    /// Undoes [#replace] after the retry has failed.
    public void reinstate() {
        runner.postToWriter(turns -> turns.setReplaced(false));
    }

    public CompletableFuture<Void> change(UnaryOperator<Pace> pace) {
        return done((turns, committed) -> turns.change(pace, committed));
    }

    /// Stops the clock and moves to the next event.
    public CompletableFuture<Void> step() {
        return step(false, Optional.empty());
    }

    /// Takes one step of a wait.
    public CompletableFuture<Void> step(boolean continuesWait, Optional<SimTime> limit) {
        return done((turns, committed) -> turns.step(continuesWait, limit, committed));
    }

    /// Stops the clock and moves to a later time.
    public CompletableFuture<Void> skipTo(boolean continuesWait, SimTime target) {
        return done((turns, committed) -> turns.skipTo(continuesWait, target, committed));
    }

    /// Returns its history for a search that runs outside its mailbox; empty while another server writes it.
    public CompletableFuture<Optional<WayBack>> wayBack() {
        return runner.read(_ -> runner.role() instanceof Turns turns ? Optional.of(turns.wayBack()) : Optional.empty());
    }

    /// Completes when the requests made so far have been handled, which may be before they are stored.
    public CompletableFuture<?> afterQueuedRequests() {
        return runner.read(_ -> true);
    }

    /// Returns what Undo can return to, the oldest first; nothing while another server writes the attempt.
    public CompletableFuture<List<UndoPoint>> undoPoints() {
        return runner.read(
                _ -> runner.role() instanceof Turns turns ? turns.undo().stack().points() : List.<UndoPoint>of());
    }

    public boolean canUndo() {
        return runner.role() instanceof Turns turns && turns.undo().canUndo();
    }

    /// Ends the line that has not come back yet; what it has told the fabric is done all the same.
    public CompletableFuture<Void> interrupt() {
        CompletableFuture<Void> interrupted = runner.stopping(() -> done((turns, ended) -> {
            turns.interrupt();
            ended.run();
        }));
        runner.post(() -> {}); // runs the script's finally blocks
        return interrupted;
    }

    /// To be called when it comes back from its journal.
    public void interruptTasks() {
        if (runner.role() instanceof Turns turns && turns.isTyping()) {
            runner.postToWriter(Turns::interruptTasks);
        }
    }

    public Subscription subscribe(boolean owner, Consumer<BenchView> screen) {
        return subscribe(owner, screen, () -> {});
    }

    /// Adds a page. The owner's page makes this server the writer.
    public Subscription subscribe(boolean owner, Consumer<BenchView> screen, Runnable deleted) {
        Watcher watcher = new Watcher(owner, screen, deleted);
        presence.arrives(owner);
        if (owner) {
            runner.takeOver();
        }
        runner.changeAudience(() -> {
            showing.audience().add(watcher);
            lookAround();
            if (owner && runner.role() instanceof Turns turns) {
                turns.release();
            }
        });
        return () -> runner.changeAudience(() -> {
            showing.audience().remove(watcher);
            lookAround();
        });
    }

    private void lookAround() {
        if (presence.lookAround(showing.audience())) {
            around.writeIfPossible(
                    () -> around.attempts().seen(opening.id(), around.wall().instant()));
        }
    }

    /// As it was at some time that has passed.
    public CompletableFuture<BenchView> viewAt(SimTime time) {
        return runner.read(run -> PastView.of(opening.id(), run, time.isAfter(run.now()) ? run.now() : time));
    }

    public CompletableFuture<HealthResult> checkHealth() {
        return runner.read(Run::checkHealth);
    }

    public CompletableFuture<AcceptanceReport> previewAcceptance() {
        return runner.read(run -> run.stage().report(run.checkHealth()));
    }

    /// Returns the hint that fits the present state of its incident, without reading it.
    public CompletableFuture<Optional<Hint>> selectCauseHint() {
        return runner.read(
                run -> HintSelector.next(beginning.play().orElseThrow().lab(), run.stage()));
    }

    /// Replays the past of its incident. The mailbox limits an attempt to one such replay at a time.
    public CompletableFuture<List<List<EvidenceOutput>>> evidence() {
        return runner.read(_ -> EvidenceOutput.atTicket(beginning.play().orElseThrow()));
    }

    public CompletableFuture<Snapshot<FabricState>> snapshot() {
        return runner.read(run -> run.stage().snapshot());
    }

    /// Leaves a last mark and what can be read without a model.
    public CompletableFuture<Void> rest() {
        return lease().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : runner.stopping(() -> done(Claim.IF_FREE, Turns::rest)).exceptionally(notSaved -> null);
    }

    /// Returns the memory of its scripts to the server, once it has left memory itself.
    public void releaseMemory() {
        runner.releaseMemory();
    }

    /// Stops saving before its rows are deleted; [#discard] must follow.
    public void stopSaving() {
        runner.stopSaving();
    }

    /// Fails all open and later requests, and dismisses the subscribers.
    public void discard() {
        runner.discard();
    }

    private CompletableFuture<Void> done(BiConsumer<Turns, Runnable> letter) {
        return done(ownerClaim(), letter);
    }

    /// @param letter runs what it is given once it is done
    private CompletableFuture<Void> done(Claim claim, BiConsumer<Turns, Runnable> letter) {
        return runner.write(claim, (turns, result) -> letter.accept(turns, () -> result.complete(null)));
    }
}
