package io.faultline.planning.result.verdict;

import io.faultline.advisor.Times;
import java.time.Duration;
import java.util.Optional;

/// An RPO or an RTO with its target.
///
/// @param value the worse of the calculated and the simulated time
public record RecoveryFigure(Duration value, Optional<Duration> target) {

    public String text() {
        return Times.words(value);
    }

    public String targetText() {
        return target.map(Times::words).orElse("No target");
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
