package io.faultline.workbench.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The state of an attempt whose memory no longer matches the database, after a rejected row, an internal error or a
/// change of its writer.
///
/// ```
/// HEALTHY ──failure──► DRAINING ──earlier entries saved──► WAITING ──reload succeeds──► HEALTHY
/// ```
///
/// The first reload is immediate. If failures go on, the delay doubles from a second to a minute.
final class AttemptRecovery {
    private static final long LONGEST_DELAY = 60 * Slots.SECOND;

    private final Map<Long, CompletableFuture<?>> requests = new ConcurrentHashMap<>();
    private long admitted;
    private volatile @Nullable Cause cause;
    private volatile long reloadAt = Long.MAX_VALUE;
    private long lastReload = Long.MIN_VALUE / 2;
    private long delay;

    /// Why an attempt has to be reloaded.
    enum Cause {
        ROW_REJECTED("The database rejected your last change."),
        QUEUE_FULL("Too many changes were waiting to be saved."),
        INTERNAL_ERROR("An internal error occurred and has been logged. The clock is paused."),
        LEASE_LOST(ReadOnlyReplay.OPEN_ELSEWHERE),
        /// A read-only replay is about to become the writer.
        TAKING_OVER("The attempt is moving to this server. Repeat your last action."),
        /// Final: there is nothing to reload.
        DELETED("This sandbox has been deleted.");

        private final String reason;

        Cause(String reason) {
            this.reason = reason;
        }

        private boolean isFailure() {
            return this == ROW_REJECTED || this == QUEUE_FULL || this == INTERNAL_ERROR;
        }

        /// Returns what the page says after the reload.
        Optional<String> notice() {
            return isFailure() ? Optional.of(message()) : Optional.empty();
        }

        String message() {
            if (!isFailure()) {
                return reason;
            }
            return reason + " The attempt continues from its last saved state, without console variables."
                    + " Repeat any command that is missing.";
        }
    }

    /// Fails a request whose effect was not saved.
    static final class NotSavedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotSavedException(Cause cause) {
            super(cause.message(), null, false, false);
        }
    }

    /// Returns why the attempt is suspended; null while it is healthy.
    @Nullable
    Cause cause() {
        return cause;
    }

    /// Remembers a request until it is completed, or fails it at once while the attempt is suspended.
    ///
    /// @return whether it may run
    boolean admit(CompletableFuture<?> request) {
        Cause why = cause;
        if (why != null) {
            request.completeExceptionally(new NotSavedException(why));
            return false;
        }
        long number = admitted++;
        requests.put(number, request);
        var _ = request.whenComplete((_, _) -> requests.remove(number));
        return true;
    }

    void suspend(Cause why) {
        cause = why;
    }

    /// Fails the requests that are still open, since everything that can be saved has been, and plans the reload.
    void drained(Cause why, long now) {
        List.copyOf(requests.values()).forEach(request -> request.completeExceptionally(new NotSavedException(why)));
        if (why == Cause.LEASE_LOST) {
            planAfter(0, now);
        } else {
            plan(now);
        }
    }

    /// Plans the next reload without a growing delay, because the attempt itself is not at fault.
    void planAfter(long nanos, long now) {
        reloadAt = now + nanos;
    }

    /// Plans the next reload.
    void plan(long now) {
        delay = now - lastReload > LONGEST_DELAY ? 0 : Math.clamp(2 * delay, Slots.SECOND, LONGEST_DELAY);
        reloadAt = now + delay;
    }

    boolean isDue(long now) {
        return cause != Cause.DELETED && now >= reloadAt;
    }

    void reloading(long now) {
        reloadAt = Long.MAX_VALUE;
        lastReload = now;
    }

    void recovered() {
        cause = null;
    }
}
