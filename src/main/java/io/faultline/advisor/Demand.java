package io.faultline.advisor;

import java.time.Duration;

/// One need with what is asked of it: how much may be lost (RPO) and how soon it must run again (RTO).
///
/// @param exempt whether a group of VMs is left out of the requirement for all VMs
public record Demand(Need need, Told wanted, Answer<Duration> rpo, Answer<Duration> rto, boolean exempt) {

    public Demand(Need need, Told wanted, Answer<Duration> rpo, Answer<Duration> rto) {
        this(need, wanted, rpo, rto, false);
    }

    /// Returns the demand of a group that is left out of a requirement for all VMs.
    public static Demand exemptFrom(Need need) {
        return new Demand(need, Told.NO, Answer.unknown(), Answer.unknown(), true);
    }

    public static Demand of(Need need, Told wanted) {
        return new Demand(need, wanted, Answer.unknown(), Answer.unknown());
    }

    /// Combines two demands for the same need: it is wanted if either wants it, with the shorter of each target.
    public Demand stricter(Demand other) {
        if (other.wanted != Told.YES || wanted != Told.YES) {
            return other.wanted == Told.YES ? other : this;
        }
        return new Demand(need, Told.YES, shorter(rpo, other.rpo), shorter(rto, other.rto));
    }

    private static Answer<Duration> shorter(Answer<Duration> one, Answer<Duration> other) {
        if (one instanceof Answer.Known<Duration>(Duration left)
                && other instanceof Answer.Known<Duration>(Duration right)) {
            return left.compareTo(right) <= 0 ? one : other;
        }
        return one.isKnown() ? one : other;
    }

    public Demand withRpo(Duration value) {
        return new Demand(need, wanted, Answer.of(value), rto);
    }

    public Demand withRto(Duration value) {
        return new Demand(need, wanted, rpo, Answer.of(value));
    }
}
