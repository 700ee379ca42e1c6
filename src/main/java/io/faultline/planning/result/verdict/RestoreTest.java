package io.faultline.planning.result.verdict;

import io.faultline.units.Units;
import java.time.Duration;

/// What a test restore must show, because nobody has measured one.
///
/// @param within the longest time that restoring all VMs may take
/// @param dataBytes 0 if the size of the disks is not known
public record RestoreTest(Duration within, long dataBytes) {

    /// Returns the rate that the time implies; 0 if it is not known.
    public long bytesPerSecond() {
        return Math.ceilDiv(dataBytes, Math.max(1, within.toSeconds()));
    }

    /// Returns the time and its rate, such as `119 h (61 MB/s)`.
    public String limit() {
        return Phrases.hours(within) + (dataBytes == 0 ? "" : " (" + Units.byteRate(bytesPerSecond()) + ")");
    }

    /// Returns the words that complete "Met if".
    public String clause() {
        return "a test restore takes less than " + limit();
    }
}
