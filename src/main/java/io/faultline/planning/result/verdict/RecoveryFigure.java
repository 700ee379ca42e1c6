package io.faultline.planning.result.verdict;

import io.faultline.advisor.Times;
import java.time.Duration;
import java.util.Optional;

/// An RPO or an RTO with its target.
///
/// @param value the worse of the calculated and the simulated time
/// @param estimated whether it rests on an assumed time or write rate, so that its seconds mean nothing
public record RecoveryFigure(Duration value, Optional<Duration> target, boolean estimated) {

    private static final Duration LONGEST_IN_MINUTES = Duration.ofMinutes(115);

    /// Returns the figure as cards, summaries and signed pages show it, such as `about 65 min`.
    public String text() {
        if (!estimated || value.isZero()) {
            return Times.words(value);
        }
        Duration shown = rounded();
        boolean minutes = shown.toHours() == 1 && shown.toMinutesPart() > 0 && shown.toSecondsPart() == 0;
        return "about " + (minutes ? shown.toMinutes() + " min" : Times.words(shown));
    }

    /// Rounds up, but not beyond a target that the exact value meets.
    public Duration rounded() {
        long step = step().toMillis();
        Duration rounded = Duration.ofMillis(Math.ceilDiv(value.toMillis(), step) * step);
        return target.filter(limit -> !isMissed() && limit.compareTo(rounded) < 0)
                .orElse(rounded);
    }

    private Duration step() {
        if (value.compareTo(Duration.ofMinutes(1)) <= 0) {
            return Duration.ofSeconds(10);
        }
        if (value.compareTo(Duration.ofHours(1)) <= 0) {
            return Duration.ofMinutes(1);
        }
        if (value.compareTo(LONGEST_IN_MINUTES) <= 0) {
            return Duration.ofMinutes(5);
        }
        return value.toHours() < 10 ? Duration.ofMinutes(30) : Duration.ofHours(1);
    }

    /// Returns the figure with its target, such as `about 11 min (target 15 min)`.
    public String textWithTarget() {
        return text()
                + target.map(limit -> " (target " + Times.words(limit) + ")").orElse("");
    }

    public boolean isMissed() {
        return target.filter(limit -> value.compareTo(limit) > 0).isPresent();
    }

    /// Returns the share of the target that is used; 0 without a target.
    public double shareOfTarget() {
        return target.map(limit -> (double) value.toMillis() / (double) Math.max(1, limit.toMillis()))
                .orElse(0.0);
    }
}
