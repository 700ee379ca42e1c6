package io.faultline.advisor.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class WriteSeriesTest {
    @ParameterizedTest
    @ValueSource(ints = {30, 300, 900})
    void aReplayFindsTheWorstStartOfTheCycleForABurst(int cycle) {
        var random = new SplittableRandom(cycle);
        for (int draw = 0; draw < 50; draw++) {
            long[] rates = random.longs(96, 50, 150).toArray();
            rates[random.nextInt(rates.length)] = random.nextInt(1_000, 3_000);
            var series = new WriteSeries(rates, 300);
            double link = random.nextInt(250, 900);
            double worst = IntStream.range(0, 30)
                    .mapToDouble(start -> oldestReplica(series, link, cycle, start * cycle / 30.0))
                    .max()
                    .orElseThrow();

            assertThat(series.replay(link, Duration.ofSeconds(cycle)).ageSeconds())
                    .as("draw %s", draw)
                    .isBetween(worst - 1, worst + 1);
        }
    }

    private static double oldestReplica(WriteSeries series, double link, int cycle, double start) {
        double[] oldest = {0};
        series.send(link, Duration.ofSeconds(cycle), start, (opened, _, arrival, _) -> {
            oldest[0] = Math.max(oldest[0], arrival - opened);
            return opened < 2.0 * (double) series.length().toSeconds();
        });
        return oldest[0];
    }
}
