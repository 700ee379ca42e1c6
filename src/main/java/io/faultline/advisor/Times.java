package io.faultline.advisor;

import io.faultline.units.Units;
import java.math.BigDecimal;
import java.time.Duration;

/// Gives rules access to [Units#duration]; they may import only from this package.
public final class Times {

    private Times() {}

    /// Formats a duration. One day is `24 h`, as an RPO is usually stated.
    public static String words(Duration length) {
        if (length.equals(Duration.ofDays(1))) {
            return "24 h";
        }
        return length.toSeconds() == 0 && length.toNanos() % 1_000_000 != 0
                ? BigDecimal.valueOf(length.toNanos(), 6).stripTrailingZeros().toPlainString() + " ms"
                : Units.duration(length);
    }

    /// Formats a long transfer, rounded up: `2 h 17 min`, `61 h`, `12 days`.
    public static String roundedUp(long seconds) {
        long minutes = Math.ceilDiv(seconds, 60);
        long hours = Math.ceilDiv(minutes, 60);
        if (hours <= 10) {
            return words(minutes * 60);
        }
        return hours <= 96 ? hours + " h" : Units.count(Math.ceilDiv(hours, 24)) + " days";
    }

    public static String words(long seconds) {
        return words(Duration.ofSeconds(seconds));
    }
}
