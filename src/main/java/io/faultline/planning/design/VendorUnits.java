package io.faultline.planning.design;

import java.util.stream.LongStream;

/// The units in which storage and WAN links are sold. The speeds are common ones, not one carrier's.
public final class VendorUnits {

    public static final long TERABYTE = 1_000_000_000_000L;

    private static final long MEGABIT = 1_000_000;
    private static final long FASTEST_PORT = 100_000 * MEGABIT;

    private VendorUnits() {}

    /// Returns the whole decimal terabytes that hold this many bytes.
    public static long terabytes(long bytes) {
        return Math.ceilDiv(bytes, TERABYTE);
    }

    /// Returns the slowest link of at least this speed; several ports beyond 100 Gbit/s.
    public static long linkSpeed(long bitsPerSecond) {
        return LongStream.of(10, 20, 50, 100, 200, 300, 500, 1_000, 2_000, 5_000, 10_000, 25_000, 40_000)
                .map(megabits -> megabits * MEGABIT)
                .filter(speed -> speed >= bitsPerSecond)
                .findFirst()
                .orElse(roundUp(bitsPerSecond, FASTEST_PORT));
    }

    static long roundUp(long amount, long step) {
        return Math.ceilDiv(amount, step) * step;
    }
}
