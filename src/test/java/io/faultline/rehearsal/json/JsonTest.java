package io.faultline.rehearsal.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class JsonTest {
    @Test
    void timeIsPrintedInSecondsWithoutTrailingZeros() {
        assertThat(Json.seconds(new SimTime(250_000_000))).hasToString("250");
        assertThat(Json.seconds(new SimTime(500_000))).hasToString("0.5");
        assertThat(Json.seconds(new SimTime(12_000_001))).hasToString("12.000001");
        assertThat(Json.seconds(new SimTime(1))).hasToString("0.000001");
        assertThat(Json.seconds(SimTime.ZERO)).hasToString("0");
        assertThat(Json.of(2.1481140221330256E9)).hasToString("2148114022.1330256");
        assertThat(Json.of(1.25E8)).hasToString("125000000");
    }
}
