package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Hint;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.PlayedLab;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HintOfferTest {
    @Test
    void aHintThatCanBeReadHasThePriceOfItsMode() {
        assertThat(offer(PlayedLab.in(Mode.ASSISTED), Mode.ASSISTED)).satisfies(offer -> {
            assertThat(offer.ready()).map(Hint::number).contains(1);
            assertThat(offer.cost()).isEqualTo(2);
        });
        assertThat(offer(PlayedLab.in(Mode.GUIDED), Mode.GUIDED).cost()).isZero();
    }

    @Test
    void theNextHintComesByTheLearnersOwnTimeHoweverFastTheClockRuns() {
        PlayedLab played = PlayedLab.in(Mode.ASSISTED).hint("pause", 1).passes(Duration.ofHours(2));
        HintOffer waits = offer(played, Mode.ASSISTED, Duration.ofSeconds(61));
        assertThat(waits.ready()).isEmpty();
        assertThat(waits.note()).isEqualTo("Next hint in 3 min, or after 2 failed tries.");
        assertThat(waits.again()).isEqualTo(Duration.ofSeconds(59));

        HintOffer second = offer(played, Mode.ASSISTED, Duration.ofMinutes(4));
        assertThat(second.ready()).map(Hint::number).contains(2);
        assertThat(offer(played.hint("pause", 2), Mode.ASSISTED).note()).isEqualTo("No more hints.");
    }

    @Test
    void aGuidedLabOffersEveryHintAtOnce() {
        PlayedLab played = PlayedLab.in(Mode.GUIDED).hint("pause", 1);
        assertThat(offer(played, Mode.GUIDED).ready()).map(Hint::number).contains(2);
    }

    @Test
    void whoeverFailsIsHelpedSooner() {
        PlayedLab played = PlayedLab.in(Mode.ASSISTED).hint("pause", 1);
        played.type("Get-ClusterNode").type("Resume-ClusterNode -Name HV04");
        assertThat(offer(played, Mode.ASSISTED).ready()).isEmpty();
        played.type("Resume-ClusterNode -Name HV04");
        assertThat(offer(played, Mode.ASSISTED).ready()).map(Hint::number).contains(2);
    }

    @Test
    void anExamAndAStepWithoutHintsOfferNothing() {
        assertThat(offer(PlayedLab.in(Mode.EXAM), Mode.EXAM).isThere()).isFalse();
        PlayedLab played = PlayedLab.in(Mode.ASSISTED);
        assertThat(HintOffer.of(played.view(Mode.ASSISTED), played.step("back"), List.of(), Duration.ZERO)
                        .isThere())
                .isFalse();
    }

    @Test
    void aLaterStepSaysWhyItOffersNoHintYet() {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("access-denied-0x8009030e"), Mode.GUIDED);

        HintOffer offer = HintOffer.of(played.view(Mode.GUIDED), played.step("back"), List.of("home"), Duration.ZERO);

        assertThat(offer.ready()).isEmpty();
        assertThat(offer.note()).contains("earlier steps");
    }

    private static HintOffer offer(PlayedLab played, Mode mode) {
        return offer(played, mode, Duration.ZERO);
    }

    private static HintOffer offer(PlayedLab played, Mode mode, Duration spent) {
        return HintOffer.of(played.view(mode), played.step("pause"), List.of(), spent);
    }
}
