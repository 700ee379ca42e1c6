package io.faultline.planning.design.replication;

import java.time.Duration;

/// The margin to an RPO or RTO that a setting leaves when the advisor chooses it.
public final class TargetMargin {
    private static final int PERCENT = 10;

    private TargetMargin() {}

    /// Returns the time to stay within, where a setting can achieve it.
    public static Duration aimFor(Duration target) {
        return target.multipliedBy(100 - PERCENT).dividedBy(100);
    }
}
