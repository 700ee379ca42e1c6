package io.faultline.ui.lab.pane;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Mode;
import io.faultline.testing.PlayedLab;
import io.faultline.workbench.Disclosure;
import org.junit.jupiter.api.Test;

class DecisionTest {
    @Test
    void decisionsComeInTheOrderOfTimeAndAnExamTellsNone() {
        PlayedLab played = PlayedLab.in(Mode.EXAM).throughEverything();
        assertThat(Decision.of(played.view(new Disclosure(Mode.EXAM, false)))).isEmpty();
        assertThat(Decision.of(played.view(Mode.GUIDED)))
                .extracting(Decision::at)
                .isSorted()
                .hasSizeGreaterThan(4);
    }
}
