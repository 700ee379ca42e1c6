package io.faultline.workbench.live;

import io.faultline.workbench.Reopening;
import io.faultline.workbench.live.AttemptRecovery.Cause;
import io.faultline.workbench.live.AttemptRecovery.NotSavedException;
import io.faultline.workbench.load.AttemptWorkers;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.store.AcknowledgedWork;
import io.faultline.workbench.store.AttemptLease;
import io.faultline.workbench.store.AttemptLeases.Claim;
import io.faultline.workbench.store.DatabaseErrors;
import io.faultline.workbench.store.Journal;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Runs the turns of a [LiveAttempt] one at a time, and reloads it from the database when its role changes or its
/// memory can no longer be trusted.
///
/// ```text
///            ┌── row rejected, internal error: reload ──┐
///            ▼                                          │
///         WRITER ───────────────────────────────────────┘
///          │  ▲
///    lease │  │ a claim acquires the lease: reload
///     lost ▼  │
///      READ-ONLY REPLAY
/// ```
final class AttemptRunner {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptRunner.class);

    private final Opening opening;
    private final Beginning beginning;
    private final Surroundings around;
    private final Mailbox mailbox;
    private final AtomicBoolean turning = new AtomicBoolean();
    private final Showing showing;
    private final Presence presence;
    private final AttemptScriptHost host;
    private final AttemptRecovery recovery = new AttemptRecovery();
    private final FailoverRecovery failover;

    /// Changes of the audience, which do not wait for a script that is computing.
    private final Queue<Runnable> arrivals = new ConcurrentLinkedQueue<>();

    private volatile Journal.@Nullable Writer journal;
    private volatile AttemptRole role;

    /// How the next reload asks for the lease; null if it does not.
    private @Nullable Claim pendingClaim;

    /// @param held empty if another server holds the lease
    AttemptRunner(
            Opening opening,
            Beginning beginning,
            Surroundings around,
            Showing showing,
            Presence presence,
            Optional<LiveAttempt.Held> held) {
        this.opening = opening;
        this.beginning = beginning;
        this.around = around;
        this.showing = showing;
        this.presence = presence;
        this.failover = new FailoverRecovery(opening, around);
        this.mailbox = new Mailbox(AttemptWorkers.withPriority(around.workers(), presence::isExam));
        this.host = new AttemptScriptHost(around, this::showProgress);
        this.role = newRole(opening, held);
    }

    private AttemptRole newRole(Opening stored, Optional<LiveAttempt.Held> held) {
        if (held.isEmpty()) {
            journal = null;
            return new ReadOnlyReplay(stored, beginning, around, showing, presence, this::dismiss);
        }
        AttemptLease lease = held.get().lease();
        var loaded = new AcknowledgedWork(stored.id(), held.get().loaded().written(), stored.handedIn());
        Journal.Writer writer =
                around.journal().writer(lease, loaded, failure -> mailbox.post(() -> fail(lease, failure)));
        journal = writer;
        return new Turns(stored, beginning, around, held.get().loaded(), showing, presence, host, writer, this::post);
    }

    AttemptRole role() {
        return role;
    }

    Optional<AttemptLease> lease() {
        return Optional.ofNullable(journal).map(Journal.Writer::lease);
    }

    boolean isDismissed() {
        return recovery.cause() == Cause.DELETED;
    }

    void tick(long wallNanos) {
        boolean due = recovery.cause() == null ? wallNanos >= role.dueAt() : recovery.isDue(wallNanos);
        long pauses = host.pauses();
        if (due && !host.isComputing() && turning.compareAndSet(false, true)) {
            mailbox.post(() -> {
                turning.set(false);
                if (host.pauses() == pauses) { // waiting for the attempt's own script says nothing about the server
                    around.overload().waited(wallNanos, around.wall().nanos());
                }
                reloadIfDue();
                turn(() -> {});
            });
        }
    }

    void post(Runnable task) {
        mailbox.post(() -> turn(task));
    }

    /// Runs a task if this server is the writer.
    void postToWriter(Consumer<Turns> task) {
        post(() -> {
            if (role instanceof Turns turns) {
                task.accept(turns);
            }
        });
    }

    /// Runs a request that changes the attempt. It fails if the lease stays with another server.
    <T> CompletableFuture<T> write(Claim claim, BiConsumer<Turns, CompletableFuture<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        mailbox.post(() -> {
            if (role instanceof ReadOnlyReplay) {
                claim(claim);
            }
            if (recovery.admit(result)) {
                if (role instanceof Turns turns) {
                    turn(() -> request.accept(turns, result));
                } else {
                    result.completeExceptionally(new NotSavedException(Cause.LEASE_LOST));
                }
            }
        });
        return result;
    }

    /// Runs a request that only reads the simulation.
    <T> CompletableFuture<T> read(Function<Run, T> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        journalChanged();
        mailbox.post(() -> {
            if (recovery.admit(result)) {
                turn(() -> {
                    try {
                        result.complete(request.apply(role.run()));
                    } catch (RuntimeException fault) { // the attempt itself is untouched
                        LOG.error("Attempt {} cannot be shown", opening.id(), fault);
                        result.completeExceptionally(fault);
                    }
                });
            }
        });
        return result;
    }

    /// Makes a request that must not wait for a script that is computing.
    <T> CompletableFuture<T> stopping(Supplier<CompletableFuture<T>> request) {
        host.requestStop();
        CompletableFuture<T> result = request.get();
        mailbox.post(host::stopHandled);
        return result;
    }

    /// Makes this server the writer, because the owner has opened the attempt here.
    void takeOver() {
        mailbox.post(() -> {
            try {
                // The notice that the lease was lost may still be on its way.
                around.leases().findLost(lease().stream().toList()).forEach(this::loseLease);
            } catch (DataAccessException outage) {
                LOG.debug("The lease of attempt {} is checked with its next commit", opening.id(), outage);
            }
            if (role instanceof ReadOnlyReplay || recovery.cause() != null) {
                claim(Claim.PREEMPT);
            }
        });
    }

    private void claim(Claim claim) {
        pendingClaim = pendingClaim == Claim.PREEMPT ? Claim.PREEMPT : claim;
        if (recovery.cause() == null) {
            recovery.suspend(Cause.TAKING_OVER);
            recovery.planAfter(0, around.wall().nanos());
        }
        reloadIfDue();
    }

    /// Gives up writing if the attempt is written under this lease. It may be called from any thread.
    void leaseLost(AttemptLease lost) {
        if (lease().equals(Optional.of(lost))) {
            host.requestStop();
            mailbox.post(() -> {
                host.stopHandled();
                loseLease(lost);
            });
        }
    }

    private void loseLease(AttemptLease lost) {
        fail(lost, Journal.Failure.LEASE_LOST);
    }

    /// Another server may have written to the journal. It may be called from any thread.
    void journalChanged() {
        if (role instanceof ReadOnlyReplay replay) {
            replay.markStale();
        }
    }

    void changeAudience(Runnable change) {
        journalChanged();
        arrivals.add(change);
        post(this::admitArrival);
    }

    /// One at a time, so that a page that leaves at once has still received its first view.
    private boolean admitArrival() {
        Runnable change = arrivals.poll();
        if (change != null) {
            change.run();
        }
        return change != null;
    }

    private void showProgress(boolean announce) {
        if (role instanceof Turns turns) {
            do {
                turns.showProgress(announce);
            } while (admitArrival());
        }
    }

    void releaseMemory() {
        mailbox.post(host::releaseMemory);
    }

    void verifySaved() {
        Optional.ofNullable(journal).ifPresent(Journal.Writer::verify);
    }

    void stopSaving() {
        Optional.ofNullable(journal).ifPresent(Journal.Writer::discard);
    }

    void discard() {
        host.requestStop();
        mailbox.post(this::dismiss);
    }

    private void dismiss() {
        recovery.suspend(Cause.DELETED);
        recovery.drained(Cause.DELETED, around.wall().nanos());
        host.releaseMemory();
        showing.audience().dismiss();
    }

    private void turn(Runnable task) {
        if (recovery.cause() != null) {
            admitArrival();
            return;
        }
        host.beginTurn();
        try {
            role.turn(task);
        } catch (Throwable fault) {
            suspend(Cause.INTERNAL_ERROR);
            LOG.error("A task of attempt {} failed; the attempt is reloaded", opening.id(), fault);
        } finally {
            host.endTurn();
        }
    }

    private void fail(AttemptLease lease, Journal.Failure failure) {
        if (recovery.cause() == null && lease().equals(Optional.of(lease))) {
            if (failure == Journal.Failure.LEASE_LOST) {
                LOG.info("Attempt {} is no longer written by this server", opening.id());
                around.journal().statistics().leaseLost();
            }
            suspend(
                    switch (failure) {
                        case ROW_REJECTED -> Cause.ROW_REJECTED;
                        case QUEUE_FULL -> Cause.QUEUE_FULL;
                        case LEASE_LOST -> Cause.LEASE_LOST;
                    });
        }
    }

    private void suspend(Cause cause) {
        if (recovery.cause() != null) {
            return;
        }
        recovery.suspend(cause);
        Journal.Writer writer = journal;
        if (writer != null && cause != Cause.LEASE_LOST) {
            pendingClaim = Claim.IF_FREE;
        }
        Runnable drained = () -> mailbox.post(() -> {
            recovery.drained(cause, around.wall().nanos());
            reloadIfDue();
        });
        if (writer == null) {
            drained.run();
        } else {
            writer.close(drained);
        }
    }

    private void reloadIfDue() {
        long now = around.wall().nanos();
        Cause cause = recovery.cause();
        if (cause == null || !recovery.isDue(now)) {
            return;
        }
        recovery.reloading(now);
        try {
            reload();
        } catch (Throwable fault) {
            if (DatabaseErrors.isTransient(fault)) {
                recovery.planAfter(Slots.SECOND, now);
            } else {
                recovery.plan(now);
            }
            if (fault instanceof OutOfMemoryError unhandled) {
                throw unhandled;
            }
            LOG.warn("Attempt {} could not be reloaded yet: {}", opening.id(), fault.toString());
            return;
        }
        if (!isDismissed()) {
            pendingClaim = null;
            recovery.recovered();
            turn(() -> resume(cause));
        }
    }

    private void reload() {
        Journal.Writer former = journal;
        if (former != null && failover.restore(former.acknowledged()) && pendingClaim == null) {
            pendingClaim = Claim.IF_FREE;
        }
        Optional<AttemptLease> lease =
                pendingClaim == null ? Optional.empty() : around.leases().acquire(opening.id(), pendingClaim);
        if (lease.isEmpty() && recovery.cause() == Cause.TAKING_OVER) {
            return; // the replay goes on
        }
        // Read after the lease, so that nothing of the former writer is missed.
        Optional<Opening> stored = around.attempts()
                .find(opening.id())
                .filter(found -> found.closure().isEmpty() && found.owner().equals(opening.owner()));
        if (stored.isEmpty()) {
            dismiss();
            return;
        }
        Optional<LiveAttempt.Held> held = lease.map(own -> new Reopening(around).load(stored.get(), beginning, own));
        host.releaseMemory();
        role = newRole(stored.get(), held);
    }

    private void resume(Cause cause) {
        Optional<String> lostWork = failover.takeNotice();
        if (role instanceof ReadOnlyReplay replay) {
            lostWork.ifPresent(replay::reportLostWork);
        } else if (role instanceof Turns turns) {
            turns.reloaded(lostWork.or(cause::notice));
            turns.interruptTasks();
            if (cause == Cause.INTERNAL_ERROR) {
                turns.change(Pace::paused, () -> {});
            }
            if (presence.isOwnerThere()) {
                turns.release();
            }
        }
    }
}
