package io.faultline.planning.inventory;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The disk writes of one VM in consecutive intervals. The VMs of one run have the same start and intervals.
///
/// @param seconds            the length of all intervals together
/// @param kilobytesPerSecond the mean rate in each interval, in units of 1,024 bytes; not empty
public record WriteSamples(Instant start, long seconds, List<Integer> kilobytesPerSecond) {

    public static final int KILOBYTE = 1_024;

    public WriteSamples {
        kilobytesPerSecond = List.copyOf(kilobytesPerSecond);
    }

    public Duration length() {
        return Duration.ofSeconds(seconds);
    }
}
