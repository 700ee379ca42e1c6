package io.faultline.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinutesTextTest {

    private final Writing writing = new Writing(Locale.US);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 days | 4320
            90 min | 90
            90 | 90
            2 h | 120
            2H | 120
            1,5 h | 90
            1.5 hours | 90
            1 day 2 h 5 min | 1565
            1 week, 1 day | 11520
            1h30m | 90
            """)
    void readsLengthsOfTime(String text, BigDecimal minutes) {
        assertThat(writing.minutes(text).value())
                .hasValueSatisfying(read -> assertThat(read).isEqualByComparingTo(minutes));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:30 | is not a length of time
            3 months | is not a length of time
            2 days 3 | is not a length of time
            -5 min | is not a length of time
            50 % | is not a length of time
            days | is not a length of time
            1.500 h | could mean
            0,5 | is not a whole number of minutes
            """)
    void refusesWhatItWouldHaveToGuess(String text, String message) {
        assertThat(writing.minutes(text).fault()).get().asString().contains(message);
    }
}
