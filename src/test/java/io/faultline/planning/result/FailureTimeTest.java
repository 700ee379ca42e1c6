package io.faultline.planning.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.result.verdict.VerdictText;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class FailureTimeTest {

    @ParameterizedTest
    @CsvSource({"338000, 5 min 38 s", "338200, 5 min 39 s", "338700, 5 min 39 s", "36400, 37 s", "3620100, 1 h 21 s"})
    void measuredTimesAreRoundedUpToSeconds(long millis, String text) {
        Duration time = Duration.ofMillis(millis);

        assertThat(VerdictText.measured(time)).isEqualTo(text);
    }
}
