package io.faultline.ui.field;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DurationFieldTest {
    @Test
    void otherUnitsOfTimeAreConverted() {
        assertThat(read("s", "5 min")).contains(300.0);
        assertThat(read("s", "4min 50 s")).contains(290.0);
        assertThat(read("s", "1.5 Minutes")).contains(90.0);
        assertThat(read("s", "2 h")).contains(7200.0);
        assertThat(read("s", "295")).contains(295.0);
        assertThat(read("minutes", "90 s")).contains(1.5);
    }

    @Test
    void anythingElseIsRefused() {
        assertThat(read("s", "5 GB")).isEmpty();
        assertThat(read("s", "5 min or so")).isEmpty();
        assertThat(read("s", "min")).isEmpty();
    }

    private static Optional<Double> read(String unit, String text) {
        DurationField field = new DurationField(unit, 1_000_000, 6);
        field.setValue(text);
        return field.read().map(BigDecimal::doubleValue);
    }
}
