package io.faultline.advisor.drools;

import io.faultline.advisor.Times;
import java.math.BigDecimal;
import java.time.Duration;

/// How long a word takes to the second site and back.
public record RoundTrip(long micros) implements Fact {

    private static final long MILLI = 1_000;

    public boolean under(int millis) {
        return micros < millis * MILLI;
    }

    public String time() {
        return micros < MILLI ? "less than 1 ms" : Times.words(Duration.ofMillis(micros / MILLI));
    }

    /// Returns the time in milliseconds without rounding it: `1.5 ms`.
    public String exactTime() {
        return format(micros);
    }

    static String format(long micros) {
        return BigDecimal.valueOf(micros, 3).stripTrailingZeros().toPlainString() + " ms";
    }

    @Override
    public String words() {
        return "Round trip to the second site: " + exactTime();
    }
}
