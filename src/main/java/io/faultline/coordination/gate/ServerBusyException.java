package io.faultline.coordination.gate;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/// The [WorkGate] has refused work before it began, so it is safe to ask again. The message is for the user.
public final class ServerBusyException extends RuntimeException {

    public static final String MESSAGE = "The server is busy. This page tries again automatically.";

    private static final long serialVersionUID = 1L;

    /// Which limit was reached.
    public enum Reason {
        OVERLOAD,
        QUEUE_FULL,
        OWNER_LIMIT,
        WAIT_TIMEOUT,
        MEMORY
    }

    private final Reason reason;

    public ServerBusyException(Reason reason) {
        super(MESSAGE, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /// Returns a wait of 3 to 7 seconds. It is random, so that refused pages do not return together.
    public static Duration retryDelay() {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(3_000, 7_000));
    }

    /// Returns whether work has ended with a refusal.
    public static boolean ended(Future<?> work) {
        return work.state() == Future.State.FAILED && work.exceptionNow() instanceof ServerBusyException;
    }
}
