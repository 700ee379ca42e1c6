package io.faultline.bench;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/// A ratio beside its limit, and whether it held.
final class Goal {
    private static final AtomicInteger MISSED = new AtomicInteger();

    /// The highest ratio to the last release, for every figure without a goal of its own.
    private static final double REGRESSION_LIMIT = 1.1;

    private Goal() {}

    static void noRegression(String what, double ratioToBaseline) {
        atMost(what, ratioToBaseline, REGRESSION_LIMIT);
    }

    /// Prints a figure that has no goal.
    static void report(String what, double value) {
        System.out.printf(Locale.ROOT, "%-60s %10.2f%n", what, value);
    }

    /// Returns how many goals this process has missed so far.
    static int missed() {
        return MISSED.get();
    }

    static void atMost(String what, double value, double limit) {
        check(what, value, "at most", limit, value <= limit);
    }

    static void none(String what, long count) {
        atMost(what, (double) count, 0);
    }

    static void atLeast(String what, double value, double limit) {
        check(what, value, "at least", limit, value >= limit);
    }

    private static void check(String what, double value, String how, double limit, boolean held) {
        if (!held) {
            MISSED.incrementAndGet();
        }
        print(what, value, how, limit, held);
    }

    /// Prints a result without counting it, for a control that is expected to miss.
    static void print(String what, double value, String how, double limit, boolean held) {
        System.out.printf(
                Locale.ROOT, "%-60s %10.2f   %s %.2f: %s%n", what, value, how, limit, held ? "held" : "MISSED");
    }
}
