package io.faultline.planning.whatif.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The RPO page of a design whose writes were measured.
@NullMarked
class MeasuredRecoveryTest {
    private static final int BURST = 50;

    /// A day at 1 MB/s, with five minutes at 40 MB/s.
    private static final WriteSeries DAY = new WriteSeries(
            IntStream.range(0, 288)
                    .mapToLong(index -> (index == BURST ? 40L : 1L) << 20)
                    .toArray(),
            300);

    private static final WhatIfRules RULES = WhatIfRules.of(Advisor.shipped()).withSamples(Optional.of(DAY));
    private static final WhatIfValues VALUES = WhatIfValues.NONE
            .with(RecoveryOptions.CHANGES, Math.round(DAY.average() / 1024) + "KB/s")
            .with(RecoveryOptions.FREQUENCY, "5m")
            .with(RecoveryOptions.RPO, "30m");

    @Test
    void theCurveShowsTheMeasuredDayOnEachLink() {
        // The burst's log is open for 300 s, and its 12,000 MB take 1,007 s on 100 Mbit/s, or half as long on 200.
        assertOldestReplica("100Mbit/s", 1_007);
        assertOldestReplica("200Mbit/s", 503);
    }

    @Test
    void anEnteredPeakReplacesTheSamples() {
        ReplicaAgeCurve curve = curve(VALUES.with(RecoveryOptions.LINK, "100Mbit/s")
                .with(RecoveryOptions.PEAK, "20MB/s")
                .with(RecoveryOptions.PEAK_DURATION, "10m"));

        assertThat(curve.measured()).isZero();
        assertThat(curve.peakDuration()).isEqualTo(Duration.ofMinutes(10));
    }

    private static void assertOldestReplica(String link, int transferSeconds) {
        ReplicaAgeCurve curve = curve(VALUES.with(RecoveryOptions.LINK, link));

        assertThat(curve.measured()).isEqualTo(Duration.ofDays(1));
        assertThat(curve.oldest().ageSeconds()).isCloseTo(300 + transferSeconds, within(2.0));
        assertThat(curve.oldest().second()).isCloseTo((BURST + 1) * 300 + transferSeconds, within(2.0));
    }

    private static ReplicaAgeCurve curve(WhatIfValues values) {
        return new RecoveryQuestion().answer(values, RULES).link().ageCurve().orElseThrow();
    }
}
