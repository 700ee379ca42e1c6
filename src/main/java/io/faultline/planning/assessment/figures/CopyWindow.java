package io.faultline.planning.assessment.figures;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.CheckContext;
import java.time.Duration;

/// The time permitted for a drain or an initial replication, and the limits that follow from it.
///
/// @param assumed whether neither the scenario nor a rule folder sets the time
record CopyWindow(long seconds, boolean assumed) {

    private static final long MBIT = 1_000_000;

    static CopyWindow of(CheckContext context, ScenarioField<Duration> field, ProductLimit<Duration> planningValue) {
        return new CopyWindow(
                context.planning.get(field, planningValue).toSeconds(),
                context.planning.isDefault(field, planningValue));
    }

    /// Returns the bytes that can be copied in time.
    long bytesAt(long bytesPerSecond) {
        return Math.round((double) bytesPerSecond * (double) seconds);
    }

    /// Returns the bits per second that copy the data in time, rounded up to whole Mbit/s.
    long speedFor(long bytes) {
        return Math.ceilDiv(bytes * Byte.SIZE, Math.max(1, seconds) * MBIT) * MBIT;
    }
}
