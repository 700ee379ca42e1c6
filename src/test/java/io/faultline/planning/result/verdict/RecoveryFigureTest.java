package io.faultline.planning.result.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class RecoveryFigureTest {

    @ParameterizedTest
    @CsvSource({
        "0, 60, 0 s",
        "54, 60, about 1 min",
        "611, 900, about 11 min",
        "3750, 14400, about 65 min",
        "3750, 3780, about 63 min",
        "265, 270, about 4 min 30 s",
        "301, 300, about 6 min",
        "7300, 14400, about 2 h 30 min"
    })
    void anEstimateIsRoundedUpButNotAcrossItsTarget(long seconds, long target, String text) {
        assertThat(figure(seconds, target, true).text()).isEqualTo(text);
    }

    @Test
    void aFigureWithoutAnAssumptionIsExact() {
        assertThat(figure(265, 300, false).text()).isEqualTo("4 min 25 s");
    }

    @Test
    void theTextIsNeverBetterThanTheValueAndAgreesWithTheVerdict() {
        var random = new Random(1);
        for (int run = 0; run < 5_000; run++) {
            long value = 1 + (long) Math.pow(10, random.nextDouble(0, 5.5));
            long target = Math.max(1, value + random.nextLong(-value / 10 - 2, value / 10 + 2));
            RecoveryFigure figure = figure(value, target, true);

            long shown = seconds(figure.text());

            assertThat(shown).as("%s", figure).isGreaterThanOrEqualTo(value);
            assertThat(shown > target).as("%s", figure).isEqualTo(value > target);
        }
    }

    private static long seconds(String text) {
        return Pattern.compile("(\\d+) (d|h|min|s)")
                .matcher(text)
                .results()
                .mapToLong(part -> Long.parseLong(part.group(1))
                        * switch (part.group(2)) {
                            case "d" -> 86_400;
                            case "h" -> 3_600;
                            case "min" -> 60;
                            default -> 1;
                        })
                .sum();
    }

    private static RecoveryFigure figure(long seconds, long target, boolean estimated) {
        return new RecoveryFigure(Duration.ofSeconds(seconds), Optional.of(Duration.ofSeconds(target)), estimated);
    }
}
