package io.faultline.ui.whatif.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.recovery.RecoveryQuestion;
import io.faultline.ui.flows.BrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

@NullMarked
class RecoveryPageTest extends BrowserlessFlow {

    @Autowired
    RecoveryPageTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theExampleShowsEveryFigure() {
        SimulatedBrowser browser = open("");

        assertThat(browser.texts(".rpo-result")).containsExactly("14 min 49 s", "22 min 53 s", "40 min 50 s");
        assertThat(verdicts(browser)).containsExactly("Met", "Met", "Not met");
        assertThat(browser.texts(".link-figures dd"))
                .containsExactly("89 Mbit/s", "Same; the peak decides", "45 min", "61 h");
        assertThat(chart(browser)).contains("after the start of a peak of 30 min");
        assertThat(browser.texts(".rto-phases li"))
                .containsExactly(
                        "Detection 20 s",
                        "Resiliency period 4 min",
                        "Boot 45 s",
                        "Decision 15 min",
                        "Failover 1 min",
                        "Boot 45 s");
        assertThat(browser.texts(".rto-improvements").getFirst()).contains("ResiliencyDefaultPeriod", "1 min 5 s");
    }

    @Test
    void selectingTheFirstFrequencyChangesTheAnswerAndTheLimits() {
        SimulatedBrowser browser = open("").send("input", "change", Map.of());

        assertThat(browser.texts("h1").getFirst()).contains("14 min 49 s");
        assertThat(browser.texts(".link-figures dd").getFirst()).isEqualTo("79 Mbit/s");
    }

    @Test
    void aPartThatLacksAValueSaysWhichOneToEnter() {
        SimulatedBrowser browser = open("").press("Clear");
        assertThat(browser.texts(".age-missing")).containsExactly("Enter the changes per day and link");
        assertThat(browser.texts(".link-figures dd")).allMatch(text -> text.startsWith("Enter the "));

        browser.fill("Link", "50");
        assertThat(browser.texts(".age-missing")).containsExactly("Enter the changes per day");
        assertThat(browser.texts(".link-figures dt").getFirst()).isEqualTo("Most changes per day");

        browser.fill("Changes per day", "100");
        assertThat(browser.texts(".rpo-result")).containsExactly("36 s", "6 min", "17 min 59 s");
        assertThat(verdicts(browser)).isEmpty();
        assertThat(chart(browser)).endsWith("6 min in each cycle.");
        assertThat(browser.texts(".link-figures dd")).endsWith("Enter the peak write rate", "Enter the data size");
    }

    @Test
    void aLinkThatNeverCatchesUpHasNoRpoAndAGrowingAge() {
        SimulatedBrowser browser = open("data=2&changes=492&link=40");

        assertThat(browser.texts(".rpo-result")).containsOnly("Never catches up");
        assertThat(chart(browser)).startsWith("The replica does not catch up.");
        assertThat(browser.text()).contains("no current replica to fail over to");
        assertThat(open("").text()).doesNotContain("no current replica");
        assertThat(browser.texts(".link-figures dd"))
                .startsWith("49 Mbit/s", "63.6 Mbit/s")
                .endsWith("Needs a faster link");
    }

    @Test
    void withoutTheRulesNoFigureIsMarkedAsMet() {
        var question = new RecoveryQuestion();
        var rules = WhatIfRules.of(Advisor.shipped());
        String off = question.answer(question.example(), rules).trace().stream()
                .map(check -> "&off=" + check.rule())
                .collect(Collectors.joining());

        SimulatedBrowser browser = open(question.example().query() + off);

        assertThat(verdicts(browser)).containsExactly("Unknown", "Unknown", "Unknown");
        assertThat(browser.texts(".what-if-result .flow-icon-met")).isEmpty();
    }

    private static List<String> verdicts(SimulatedBrowser browser) {
        return browser.attributes(".rpo-result .flow-icon", "aria-label");
    }

    private static String chart(SimulatedBrowser browser) {
        return browser.attributes(".age-chart", "aria-label").getFirst();
    }

    private SimulatedBrowser open(String query) {
        return newBrowser().open("/advisor/recovery" + (query.isEmpty() ? "" : "?" + query));
    }
}
