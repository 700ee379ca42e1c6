package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.Times;
import io.faultline.planning.result.verdict.RecoveryEstimate.Phase;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Locale;

/// Formats the figures of a [RecoveryAnswer] alike for the page, the headline and the terminal.
public final class RecoveryText {

    static final long DAY_SECONDS = 86_400;

    private RecoveryText() {}

    /// Formats a long transfer.
    public static String copyTime(Duration time) {
        return time.toDays() >= 365 ? "more than a year" : Times.roundedUp(time.toSeconds());
    }

    /// Formats the changes of one day, rounded down: `386 GB`, `7.5 GB`, `1.4 TB`.
    public static String dailyLimit(long bytes) {
        double unit = (double) (1L << ((63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10 * 10));
        double amount = (double) bytes / unit;
        return Units.size((amount >= 10 ? Math.floor(amount) : Math.floor(amount * 10) / 10) * unit);
    }

    /// Returns the label of a phase: `Detection`, `Resiliency period`.
    public static String label(Phase phase) {
        return switch (phase) {
            case HEARTBEAT_TIMEOUT -> "Detection";
            case FAILOVER_DECISION -> "Decision";
            case VM_BOOT -> "Boot";
            case VM_START_QUEUE -> "Further VMs";
            default -> capitalize(phase.title());
        };
    }

    static String perDay(long bytesPerSecond) {
        return Units.size(bytesPerSecond * DAY_SECONDS);
    }

    static String capitalize(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    static String uncapitalize(String text) {
        return text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
    }
}
