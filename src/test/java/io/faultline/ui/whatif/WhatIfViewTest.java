package io.faultline.ui.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/// What the three pages share: the link, errors, the trace and the way into the simulator.
@NullMarked
class WhatIfViewTest extends AbstractBrowserlessFlow {

    @Autowired
    WhatIfViewTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theLinkRestoresWhatWasEntered() {
        SimulatedBrowser first = newBrowser().open("/advisor/recovery").fill("Link", "1 Gbit/s");

        assertThat(link(first)).contains("link=1+Gbit%2Fs");
        assertThat(headline(newBrowser().open(link(first))))
                .isEqualTo(headline(first))
                .isNotEqualTo(headline(newBrowser().open("/advisor/recovery")));
    }

    @ParameterizedTest
    @EnumSource(WhatIfTopic.class)
    void aClearedFormDoesNotReturnToTheExample(WhatIfTopic topic) {
        SimulatedBrowser visitor = newBrowser().open("/" + topic.path(WhatIfValues.NONE));
        String example = headline(visitor);

        String cleared = headline(visitor.press("Clear"));

        assertThat(cleared).isNotBlank().isNotEqualTo(example);
        assertThat(headline(newBrowser().open(link(visitor)))).isEqualTo(cleared);
        assertThat(headline(visitor.press("Example"))).isEqualTo(example);
    }

    @Test
    void aMisspelledParameterOrRuleIsNamed() {
        assertThat(newBrowser().open("/advisor/quorum?node=3&off=DQU-999").texts(".since"))
                .containsExactly("Unknown or repeated, and therefore ignored in this link: node, DQU-999.");
        assertThat(newBrowser().open("/advisor/quorum?nodes=3&off=DQU-008").texts(".since"))
                .isEmpty();
    }

    @Test
    void anInvalidValueIsNamedUntilItIsCorrected() {
        SimulatedBrowser visitor = newBrowser().open("/advisor/recovery");
        String example = headline(visitor);

        assertThat(headline(visitor.fill("Link", "<b>fast</b>"))).contains("“<b>fast</b>” is not a link speed");
        assertThat(visitor.texts(".invalid")).hasSize(1);

        assertThat(headline(visitor.fill("Link", "100"))).isEqualTo(example);
        assertThat(visitor.texts(".invalid")).isEmpty();
    }

    @Test
    void aRuleIsDisabledAndEnabledFromTheTrace() {
        SimulatedBrowser visitor = newBrowser().open("/advisor/cpu");
        String example = headline(visitor);

        visitor.press("Why?").press("Rule DCP-004: show explanation and source").press("Disable this rule");

        assertThat(headline(visitor)).contains("Unknown", "DCP-004");
        SimulatedBrowser other = newBrowser().open(link(visitor));
        assertThat(headline(other)).isEqualTo(headline(visitor));
        assertThat(headline(other.press("Why?").press("Enable rule DCP-004"))).isEqualTo(example);
    }

    @ParameterizedTest
    @EnumSource(WhatIfTopic.class)
    void theExampleOpensInASandbox(WhatIfTopic topic) {
        SimulatedBrowser learner = newLearner("Sam " + topic.key()).open("/" + topic.path(WhatIfValues.NONE));

        learner.press("Try it in the simulator").press("Open the sandbox");

        learner.await(() -> assertThat(learner.path()).startsWith("/bench/"));
    }

    @Test
    void aVisitorWithoutAnAccountIsAskedToSignInOnlyForTheSandbox() {
        SimulatedBrowser visitor = newBrowser().open("/advisor/cpu").press("Try it in the simulator");

        assertThat(visitor.text()).contains("A sandbox is stored on this server");
        assertThat(visitor.texts("button")).contains("Sign in").doesNotContain("Open the sandbox");
        assertThat(newLearner("Rita Returns").open("/advisor/cpu?simulate=1").texts("button"))
                .contains("Open the sandbox");
    }

    private static String headline(SimulatedBrowser browser) {
        return browser.texts(".what-if-headline h1").getFirst();
    }

    private static String link(SimulatedBrowser browser) {
        int current = browser.attributes(".what-if-tabs a", "aria-current").indexOf("page");
        return browser.attributes(".what-if-tabs a", "href").get(current);
    }

    @Test
    void anOverriddenOrOversizedValueOfALinkIsNamed() {
        assertThat(newBrowser().open("/advisor/recovery?link=10&link=100").texts(".since"))
                .singleElement()
                .asString()
                .endsWith(": link=10.");
        assertThat(headline(newBrowser().open("/advisor/recovery?changes=100" + "+".repeat(100_000) + "GB")))
                .contains("is too long")
                .hasSizeLessThan(100);
    }

    @ParameterizedTest
    @EnumSource(WhatIfTopic.class)
    void aRefusedLinkShowsNoResultUntilItHasAnAnswer(WhatIfTopic topic) {
        SimulatedBrowser visitor = newBrowser().open("/advisor/" + topic.key() + "?windows=95");

        assertThat(String.join("", visitor.texts(".what-if-result"))).isBlank();
        assertThat(String.join("", visitor.press("Example").texts(".what-if-result")))
                .isNotBlank();
    }
}
