package io.faultline.planning.workshop.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Option.Fit;
import io.faultline.advisor.Technology;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.element.Since;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The notice that the rules have changed since a link was shared.
class SinceTest {

    @Test
    void anAnswerThatChangedSinceItWasSharedSaysWhat() {
        Advice advice = Advisor.shipped().review(Founding.PAYROLL.scenario());
        Seal now = Seal.of(advice);
        Map<Technology, Fit> fits = new EnumMap<>(now.fits());
        fits.put(Technology.HYPER_V_REPLICA, Fit.BLOCKED);
        var since = new Since(new Seal("0123456789ab", fits, now.rules()), advice);
        assertThat(Screens.text(since))
                .contains("The rules and the result have changed since this link was shared.")
                .contains("The rating of Hyper-V Replica changed from “blocked” to “recommended”.")
                .contains("Shared with rules revision 0123456789ab");
    }

    @Test
    void newRulesWithTheSameAnswerAreToldAndTheSameRulesAreNot() {
        Advice advice = Advisor.shipped().review(Founding.PAYROLL.scenario());
        Seal now = Seal.of(advice);
        assertThat(Screens.text(new Since(new Seal("0123456789ab", now.fits(), now.rules()), advice)))
                .contains("but the result is the same.");
        assertThat(new Since(now, advice).isVisible()).isFalse();
    }
}
