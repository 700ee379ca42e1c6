package io.faultline.advisor;

import io.faultline.units.Units;
import java.math.BigDecimal;
import java.util.stream.LongStream;

/// Formats sizes for the facts of released rules, whose test suites expect GB as the smallest unit. Other code uses
/// [Units].
public final class Sizes {

    private static final long GB = 1L << 30;

    private Sizes() {}

    public static String words(long bytes) {
        return bytes < GB ? Units.number(bytes / (double) GB) + " GB" : Units.size(bytes);
    }

    /// Formats a size finely enough to compare it with another: `1,512 GB` and `23.28 TB` instead of `1.5 TB` and `23.3
    /// TB`.
    public static String precise(long bytes) {
        long terabyte = 1L << 40;
        if (bytes < terabyte || bytes % terabyte == 0 || bytes >= 1_000 * terabyte) {
            return Units.size(bytes);
        }
        return bytes < 8 * terabyte
                ? Units.count(Math.round((double) bytes / 0x1p30)) + " GB"
                : BigDecimal.valueOf(Math.round((double) bytes * 100 / 0x1p40), 2)
                                .stripTrailingZeros()
                                .toPlainString() + " TB";
    }

    /// Formats an amount of storage like [Units#storage], or more finely if it would look equal to an amount that it
    /// is compared with.
    public static String storage(long bytes, long... compared) {
        String text = Units.storage(bytes);
        boolean ambiguous = LongStream.of(compared)
                .anyMatch(other ->
                        Math.abs(other - bytes) >= GB && Units.storage(other).equals(text));
        return ambiguous ? Units.withBinaryPrefix(precise(bytes)) : text;
    }
}
