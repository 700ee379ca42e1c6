package io.faultline.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class KillTest {

    @Test
    void noAcknowledgedLineIsLostInKillsUnderLoad() throws Exception {
        KillBench.Result result = KillBench.run(Sweep.of(1, 4));
        assertThat(result.lost()).isEmpty();
        assertThat(result.acknowledged()).isGreaterThan(Sweep.of(50, 100));
    }
}
