package io.faultline.planning.inventory;

import io.faultline.advisor.writes.WriteSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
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

    /// Returns the bytes per second over all intervals.
    public long average() {
        return Math.round(KILOBYTE
                * kilobytesPerSecond.stream()
                        .mapToLong(Integer::longValue)
                        .average()
                        .orElseThrow());
    }

    /// Returns the bytes per second in the highest interval.
    public long peak() {
        return (long) KILOBYTE * Collections.max(kilobytesPerSecond);
    }

    /// Adds up the VMs of one run, interval by interval.
    public static WriteSeries sum(List<WriteSamples> vms) {
        long[] rates = new long[vms.getFirst().kilobytesPerSecond.size()];
        vms.forEach(vm -> Arrays.setAll(rates, at -> rates[at] + (long) vm.kilobytesPerSecond.get(at) * KILOBYTE));
        return new WriteSeries(rates, (double) vms.getFirst().seconds / rates.length);
    }
}
