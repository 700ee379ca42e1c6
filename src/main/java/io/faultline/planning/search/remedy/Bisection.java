package io.faultline.planning.search.remedy;

import java.util.OptionalLong;
import java.util.function.LongPredicate;

/// Finds the least number that passes a test which all greater numbers pass too.
public final class Bisection {

    private Bisection() {}

    /// Searches between a number that fails and a greater one that passes, and tests neither.
    public static long between(long failing, long passing, LongPredicate test) {
        if (passing - failing <= 1) {
            return passing;
        }
        long middle = (failing + passing) / 2;
        return test.test(middle) ? between(failing, middle, test) : between(middle, passing, test);
    }

    /// Searches from 1 to a limit, by doubling a first guess until it passes; empty if no number does.
    public static OptionalLong upTo(long most, long guess, LongPredicate test) {
        long failing = 0;
        for (long next = Math.min(most, guess); failing < most; next = Math.min(most, 2 * next)) {
            if (test.test(next)) {
                return OptionalLong.of(between(failing, next, test));
            }
            failing = next;
        }
        return OptionalLong.empty();
    }
}
