package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.model.AttemptAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AttemptAccessTest {
    @Test
    void onlyAKnownDeadlineCanBeShortened() {
        assertThat(running(29).endsEarlierThan(running(60))).isTrue();
        assertThat(running(60).endsEarlierThan(AttemptAccess.UNRESTRICTED)).isFalse();
        assertThat(paused(29).endsEarlierThan(paused(60))).isTrue();
    }

    @Test
    void extendingPausingResumingAndSmallCorrectionsDoNot() {
        assertThat(running(30).endsEarlierThan(running(60))).isFalse();
        assertThat(running(61).endsEarlierThan(running(60))).isFalse();
        assertThat(AttemptAccess.UNRESTRICTED.endsEarlierThan(running(60))).isFalse();
        assertThat(paused(30).endsEarlierThan(running(60))).isFalse();
        assertThat(running(60).endsEarlierThan(paused(30))).isFalse();
    }

    private static AttemptAccess running(int seconds) {
        return AttemptAccess.until(Optional.of(Instant.ofEpochSecond(seconds)));
    }

    private static AttemptAccess paused(int seconds) {
        return AttemptAccess.paused("Paused", Optional.of(Duration.ofSeconds(seconds)));
    }
}
