package io.faultline.ui.exam;

import java.time.Duration;

/// Formats time limits and remaining times.
public final class DurationText {

    private DurationText() {}

    /// Returns `45 min` or `1 h 30 min`, rounded down so that it never promises too much.
    public static String of(Duration time) {
        if (time.toMinutes() < 1) {
            return "less than 1 min";
        }
        if (time.toDays() >= 2) {
            return time.toDays() + " days";
        }
        String minutes = time.toMinutesPart() + " min";
        if (time.toHours() == 0) {
            return minutes;
        }
        return time.toHours() + " h" + (time.toMinutesPart() == 0 ? "" : " " + minutes);
    }
}
