package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Mode;
import io.faultline.testing.PlayedLab;
import io.faultline.ui.lab.pane.Decision;
import org.junit.jupiter.api.Test;

class CheckMarksTest {
    @Test
    void whatWasDecidedInOneSecondIsOneMarkOnTheTimeline() {
        PlayedLab played = PlayedLab.in(Mode.GUIDED).throughThePause();
        assertThat(CheckMarks.of(Decision.of(played.view(Mode.GUIDED))))
                .hasSize(1)
                .allSatisfy((key, mark) -> {
                    assertThat(Long.parseLong(key)).as("no number of an event").isNegative();
                    assertThat(mark.text()).isEqualTo("2 passed");
                });
    }
}
