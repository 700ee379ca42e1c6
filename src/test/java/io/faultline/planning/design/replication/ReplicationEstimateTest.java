package io.faultline.planning.design.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cases of `23_direct_checks`: 2 TB, 200 GB a day, 15 MB/s for 30 min, 100 Mbit/s and an RPO of 30 min.
class ReplicationEstimateTest {

    private static final long MBIT = 1_000_000;
    private static final long PEAK = 15L << 20;
    private static final Duration HALF_HOUR = Duration.ofMinutes(30);
    private static final Duration USUAL = Duration.ofMinutes(5);

    private static ReplicationEstimate of(long gigabytesPerDay, long peak, long megabits, Duration frequency) {
        return new ReplicationEstimate(
                2L << 40, (gigabytesPerDay << 30) / 86_400, peak, HALF_HOUR, megabits * MBIT, frequency);
    }

    @ParameterizedTest
    @CsvSource({"PT30S, PT14M49S, true, 79", "PT5M, PT22M53S, true, 89", "PT15M, PT40M50S, false, 126"})
    void aPeakAboveTheLinkAddsItsBacklog(Duration frequency, Duration rpo, boolean met, long smallestLink) {
        ReplicationEstimate base = of(200, PEAK, 100, frequency);

        assertThat((base.backlogBytes() * 10) >> 30).isEqualTo(54);
        assertThat(base.rpo()).contains(rpo);
        assertThat(base.meets(HALF_HOUR)).isEqualTo(met);
        assertThat(base.smallestLinkBitsPerSecond(HALF_HOUR)).hasValue(smallestLink * MBIT);
        assertThat(of(40, PEAK, 100, frequency).rpo()).contains(rpo);
        assertThat(of(40, PEAK, 100, frequency).meets(Duration.ofHours(8))).isTrue();
    }

    @Test
    void theLongestPeakAndTheInitialReplicationFollowFromTheSameFigures() {
        ReplicationEstimate base = of(200, PEAK, 100, USUAL);

        assertThat(base.longestPeak(HALF_HOUR)).contains(Duration.ofMinutes(45));
        assertThat(base.initialReplication().orElseThrow().plusMinutes(30).toHours())
                .isEqualTo(61);
    }

    @ParameterizedTest
    @CsvSource({"PT30S, PT36S", "PT5M, PT6M", "PT15M, PT17M59S"})
    void withoutAPeakTheRpoFollowsFromTheAverage(Duration frequency, Duration rpo) {
        assertThat(of(100, 0, 50, frequency).rpo()).contains(rpo);
        assertThat(of(100, 0, 50, frequency).backlogBytes()).isZero();
    }

    @Test
    void anAverageAboveTheLinkNeverCatchesUp() {
        ReplicationEstimate slow = of(492, 0, 40, USUAL);

        assertThat(slow.catchesUp()).isFalse();
        assertThat(slow.rpo()).isEmpty();
        assertThat(slow.initialReplication()).isEmpty();
        assertThat(slow.longestPeak(Duration.ofDays(1))).isEmpty();
        assertThat(of(492, 0, 49, USUAL).catchesUp()).isTrue();
    }

    @Test
    void aHighAverageMakesTheLogAfterThePeakTheLongest() {
        // X = 300 s + 3 × 1,800 s, and the next log covers 80% of that.
        assertThat(new ReplicationEstimate(0, 10 * MBIT, 50 * MBIT, HALF_HOUR, 100 * MBIT, USUAL).rpo())
                .contains(Duration.ofMinutes(95 + 76));
    }

    @Test
    void limitsThatDoNotExistAreEmpty() {
        ReplicationEstimate base = of(200, PEAK, 100, USUAL);

        assertThat(base.smallestLinkBitsPerSecond(USUAL)).isEmpty();
        assertThat(base.longestPeak(Duration.ofMinutes(9))).isEmpty();
        assertThat(of(200, PEAK, 200, USUAL).longestPeak(HALF_HOUR)).contains(ReplicationEstimate.LONGEST_PEAK);
        assertThatIllegalArgumentException().isThrownBy(() -> of(200, PEAK, 0, USUAL));
    }
}
