package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Holdings;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a demand is rounded up to the next size that is sold.
@NullMarked
class SizeOptionsTest {
    @ParameterizedTest
    @CsvSource({"96, 96", "97, 112", "112, 112", "113, 128"})
    void selectsTheSmallestSufficientProcessors(int required, int ordered) {
        SizeOptions<Integer> cores = SizeOptions.cores(HOST_CORES, 2);
        Holdings selected = cores.shrink(
                cores.fill(Holdings.UNKNOWN, true), host -> host.get(HOST_CORES).orElseThrow() >= required);
        assertThat(selected.get(HOST_CORES)).contains(ordered);
    }
}
