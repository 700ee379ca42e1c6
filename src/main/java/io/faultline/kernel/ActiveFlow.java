package io.faultline.kernel;

import org.jspecify.annotations.Nullable;

/// The mutable form of a [Flow] inside a [FlowNetwork]. When thousands of flows share a link, each start and each end
/// changes all their rates, so a rate change must not allocate.
final class ActiveFlow {
    static final long NEVER = Long.MAX_VALUE;

    final long id;
    final Object whenDone;
    final SharedLink[] links;
    /// The part of each byte that uses the link at the same index.
    final double[] shares;
    /// See [Flow#gain].
    final double gain;
    /// The fill level at which it reaches its cap.
    final double capLevel;

    /// Working values of [FlowNetwork#settle] and [FairShares].
    long visit;

    double fairRate;

    /// Orders its end among the timers and other ends that are due at the same time.
    long endSequence;

    private final Flow initial;
    private double remaining;
    private SimTime since;
    private double rate;
    private int generation;
    private long endAt;
    private @Nullable Flow value;

    ActiveFlow(Flow flow, SharedLink[] links) {
        this.id = flow.id();
        this.whenDone = flow.whenDone();
        this.links = links;
        this.shares = new double[links.length];
        for (int use = 0; use < links.length; use++) {
            shares[use] = flow.shares().get(use);
        }
        this.gain = flow.gain();
        this.capLevel = flow.cap() / gain;
        this.initial = flow;
        this.value = flow;
        this.remaining = flow.remaining();
        this.since = flow.since();
        this.rate = flow.rate();
        this.generation = flow.generation();
        this.endAt = calculateEnd();
    }

    /// Takes the rate that [FairShares] calculated.
    ///
    /// @return whether it is the first rate or differs from the previous one
    boolean applyFairRate(SimTime now) {
        if (rate == fairRate && generation > 0) {
            return false;
        }
        remaining = Flow.remaining(remaining, rate, now.microsSince(since));
        since = now;
        rate = fairRate;
        generation++;
        endAt = calculateEnd();
        value = null;
        return true;
    }

    private long calculateEnd() {
        return rate <= 0 ? NEVER : since.micros() + Math.max(1, (long) Math.ceil(remaining / rate * 1e6 - 1e-6));
    }

    /// Returns when the last byte arrives, in microseconds rounded up; [#NEVER] at a rate of 0.
    long endAt() {
        return endAt;
    }

    boolean endsBefore(long dueAt, long sequence) {
        return endAt < dueAt || (endAt == dueAt && endSequence < sequence);
    }

    double rate() {
        return rate;
    }

    /// Returns its end as an entry of the timer queue with the given payload.
    Snapshot.Pending end(Object payload) {
        return new Snapshot.Pending(endAt, endSequence, payload, initial.cause(), initial.line());
    }

    Flow toFlow() {
        if (value == null) {
            value = new Flow(
                    id,
                    initial.resources(),
                    initial.shares(),
                    initial.cap(),
                    whenDone,
                    remaining,
                    since,
                    rate,
                    generation,
                    initial.cause(),
                    initial.line());
        }
        return value;
    }
}
