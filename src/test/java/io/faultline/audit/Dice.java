package io.faultline.audit;

import java.util.List;
import java.util.SplittableRandom;

/// The random choices of one customer.
record Dice(SplittableRandom random) {
    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /// Returns a number from `least` to `most`, both included.
    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    @SafeVarargs
    final <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    <T> T pickFrom(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    String yes(double probability) {
        return chance(probability) ? "yes" : "no";
    }
}
