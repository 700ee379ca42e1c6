package io.faultline.coordination.gate;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// Memory that counts against the limit of a kind of work until it is released.
public final class MemoryReservation {

    private final AtomicLong held;
    private final LongConsumer giveBack;

    MemoryReservation(long bytes, LongConsumer giveBack) {
        this.held = new AtomicLong(bytes);
        this.giveBack = giveBack;
    }

    /// Returns the memory. Doing so again has no effect.
    public void release() {
        giveBack.accept(held.getAndSet(0));
    }
}
