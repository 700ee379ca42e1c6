package io.faultline.advisor;

import io.faultline.units.Units;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;

/// The bandwidth that replication requires, and the data loss to expect on a link. Compression is not counted.
public final class LinkSizing {

    /// Explains why `2 x 25 GbE` is read as 25 Gbit/s.
    public static final String ONE_LINK_COUNTS =
            "One link counts, because a single stream uses only one and the design must survive a link failure.";

    private static final BigDecimal BITS_PER_BYTE = BigDecimal.valueOf(8);
    private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final MathContext TWO_DIGITS_UP = new MathContext(2, RoundingMode.CEILING);

    private static final MathContext THREE_DIGITS_UP = new MathContext(3, RoundingMode.CEILING);

    private LinkSizing() {}

    /// Returns the bandwidth needed to replicate a write rate, including headroom, rounded up to two significant
    /// digits.
    ///
    /// @param writeBytesPerSecond summed over all replicated VMs; 0 gives 0
    public static long requiredBitsPerSecond(long writeBytesPerSecond, ProductLimits limits) {
        return bits(writeBytesPerSecond)
                .multiply(headroomFactor(limits))
                .round(TWO_DIGITS_UP)
                .setScale(0, RoundingMode.CEILING)
                .min(LONG_MAX)
                .longValueExact();
    }

    /// Returns the same without rounding, which is what a design's link is compared with.
    public static long withHeadroom(long writeBytesPerSecond, ProductLimits limits) {
        return bits(writeBytesPerSecond)
                .multiply(headroomFactor(limits))
                .setScale(0, RoundingMode.CEILING)
                .min(LONG_MAX)
                .longValueExact();
    }

    /// Returns the worst data loss of periodic replication, rounded up to whole seconds.
    ///
    /// It is one replication cycle plus the time to transfer what was written in it.
    /// An unknown or slow link counts as one with exactly the headroom.
    ///
    /// @param writeBytesPerSecond 0 if unknown
    /// @param linkBitsPerSecond   0 if unknown
    public static Duration dataLoss(
            Duration frequency, long writeBytesPerSecond, long linkBitsPerSecond, ProductLimits limits) {
        BigDecimal cycle = BigDecimal.valueOf(frequency.toSeconds());
        BigDecimal transfer = cycle.divide(headroomFactor(limits), 0, RoundingMode.CEILING);
        if (writeBytesPerSecond > 0 && linkBitsPerSecond > 0) {
            transfer = transfer.min(cycle.multiply(bits(writeBytesPerSecond))
                    .divide(BigDecimal.valueOf(linkBitsPerSecond), 0, RoundingMode.CEILING));
        }
        return frequency.plusSeconds(transfer.longValueExact());
    }

    /// Formats a bandwidth: `110 Mbit/s`, `1.024 Gbit/s`. One with more digits is rounded up to three,
    /// so that a link of the printed speed suffices.
    public static String format(long bitsPerSecond) {
        BigDecimal exact = BigDecimal.valueOf(bitsPerSecond).stripTrailingZeros();
        BigDecimal shown = exact.precision() > 4 ? exact.round(THREE_DIGITS_UP) : exact;
        boolean gigabits = shown.doubleValue() >= 1e9;
        return shown.movePointLeft(gigabits ? 9 : 6).stripTrailingZeros().toPlainString()
                + (gigabits ? " Gbit/s" : " Mbit/s");
    }

    private static BigDecimal bits(long bytes) {
        return BigDecimal.valueOf(bytes).multiply(BITS_PER_BYTE);
    }

    private static BigDecimal headroomFactor(ProductLimits limits) {
        return BigDecimal.valueOf(100L + limits.get(ProductLimit.LINK_HEADROOM_PERCENT), 2);
    }

    /// Returns a warning if the peak alone writes more than the average does in a day, beyond 2% for rounded inputs.
    public static Optional<String> peakContradiction(Holdings have) {
        long average = have.get(ScenarioField.AVERAGE_WRITES).orElse(0L);
        double daily = 86_400.0 * average;
        double peak = have.get(ScenarioField.WRITES).orElse(0L).doubleValue()
                * have.get(ScenarioField.PEAK_DURATION).orElse(Duration.ZERO).toSeconds();
        return average > 0 && peak > daily * 1.02
                ? Optional.of("The peak writes " + Units.size(peak) + ", which contradicts " + Units.size(daily)
                        + " of changes a day; the figures hold only if the peak is rare.")
                : Optional.empty();
    }
}
