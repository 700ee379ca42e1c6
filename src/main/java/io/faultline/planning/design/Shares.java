package io.faultline.planning.design;

import java.util.Arrays;
import java.util.stream.LongStream;

/// Divides totals exactly, so that the parts always add up to what the scenario states.
public final class Shares {

    private Shares() {}

    /// Divides a total in proportion to the weights. If the total permits, each part is at least one unit, and all but
    /// one are whole units.
    static long[] proportional(long total, long[] weights, long unit) {
        long[] parts = new long[weights.length];
        long base = total >= unit * weights.length ? unit : 0;
        long step = Math.max(1, base);
        long units = total / step;
        long least = base / step;
        double allWeights = Arrays.stream(weights).asDoubleStream().sum();
        double cumulative = 0;
        long assigned = 0;
        for (int i = 0; i < weights.length; i++) {
            cumulative += (double) weights[i];
            long most = units - least * (weights.length - 1 - i);
            long upTo = i == weights.length - 1
                    ? units
                    : Math.clamp((long) Math.ceil(units * cumulative / allWeights), assigned + least, most);
            parts[i] = (upTo - assigned) * step;
            assigned = upTo;
        }
        if (parts.length > 0) {
            parts[parts.length - 1] += total - Arrays.stream(parts).sum();
        }
        return parts;
    }

    /// Returns parts with the given total: the same ones if they have it, and otherwise in the same proportions.
    public static long[] scaled(long[] parts, long total, long unit) {
        long present = Arrays.stream(parts).sum();
        if (present == total) {
            return parts;
        }
        return present == 0 ? equal(total, parts.length, unit) : proportional(total, parts, unit);
    }

    public static long[] equal(long total, int count, long unit) {
        long[] weights = new long[count];
        Arrays.fill(weights, 1);
        return proportional(total, weights, unit);
    }

    /// Returns parts of which the first is `largest` and the others are equal.
    static long[] withLargest(long total, int count, long largest, long unit) {
        return LongStream.concat(LongStream.of(largest), Arrays.stream(equal(total - largest, count - 1, unit)))
                .toArray();
    }

    /// Returns whether `count` parts can add up to `total` when the largest of them is `largest`.
    static boolean admitsLargest(long total, int count, long largest, long unit) {
        long rest = total - largest;
        return rest >= (count - 1) * unit && (double) rest <= (count - 1) * (double) largest;
    }
}
