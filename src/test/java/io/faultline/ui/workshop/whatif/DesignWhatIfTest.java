package io.faultline.ui.workshop.whatif;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.QuorumOptions;
import io.faultline.planning.whatif.recovery.RecoveryOptions;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class DesignWhatIfTest extends DesignWhatIfFixture {

    private static final Scenario TWO_NODES = scenario("""
            needs: { unplannedHostFailure: { rto: 10m } }
            have: { windows: 2022, hosts: 2, sharedStorage: yes, spareMemoryForOneHost: yes, witness: yes }""");

    DesignWhatIfTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theFirstScreenLinksToThePagesAndTheMenuListsItsItems() {
        SimulatedBrowser browser = newBrowser().open("/advisor");
        assertThat(browser.attributes(".what-if-links a", "href"))
                .containsExactly("/advisor/cpu", "/advisor/quorum", "/advisor/recovery");
        assertThat(browser.press("Menu").texts(".bar-menu-row a")).contains("Workshops", "Glossary");
        assertThat(browser.press("Menu").texts(".bar-menu-row a")).isEmpty();
    }

    @Test
    void eachRowOpensItsPageWithTheValuesOfItsOwnDesign() {
        SimulatedBrowser browser = advisor("case=payroll", FlowStep.OPTIONS);
        assertThat(values(openProcessors(browser))).isEqualTo(valuesOf(browser, WhatIfTopic.CPU, 0));
        assertThat(browser.texts(".option-result")).isEmpty();
        assertThat(values(browser.press("RPO and RTO"))).isEqualTo(valuesOf(browser, WhatIfTopic.RECOVERY, 0));

        pressCell(browser.press(BACK), "Quorum", 1);
        assertThat(values(browser))
                .isEqualTo(valuesOf(browser, WhatIfTopic.QUORUM, 1))
                .isNotEqualTo(valuesOf(browser, WhatIfTopic.QUORUM, 0));
        assertThat(browser.texts(".flow-name")).containsExactly("Stretch cluster");
        assertThat(state(browser).selectedIndex()).isZero();
    }

    @Test
    void theLinkKeepsTheValuesAndTheBrowserGoesBackAndForward() {
        SimulatedBrowser browser = advisor("case=payroll", FlowStep.OPTIONS);
        String table = goTo(browser, FlowStep.OPTIONS).path();
        openRecovery(browser).fill(RecoveryOptions.LINK.label(), "50");
        String page = "/" + state(browser).currentAddress();
        String answer = headline(browser);

        assertThat(headline(awaitDesigns(newBrowser().open(page)))).isEqualTo(answer);
        assertThat(browser.follow(table).texts(".option-result")).isNotEmpty();
        assertThat(headline(browser.follow(page))).isEqualTo(answer);
        assertThat(state(browser).inputs().revision()).as("no recalculation").isOne();
    }

    @Test
    void aDamagedLinkShowsTheTableAndOneOfAnEarlierDesignItsValues() {
        String start = "/advisor?case=payroll&step=what-if";
        for (String damaged : List.of("", "&w=quorum", "&w=dns::", "&w=recovery::link%3D%25z")) {
            assertThat(awaitDesigns(newBrowser().open(start + damaged)).texts(".option-result"))
                    .as(damaged)
                    .isNotEmpty();
        }
        SimulatedBrowser browser = awaitDesigns(newBrowser().open(start + "&w=recovery:TAPE:link%3D50"));
        assertThat(values(browser).get(RecoveryOptions.LINK)).contains("50");
        assertThat(browser.text()).contains("Earlier design").doesNotContain(USE);
    }

    @Test
    void aValidDifferenceIsUsedAndTheDesignIsRecalculated() {
        SimulatedBrowser browser = advisor("case=payroll", FlowStep.OPTIONS);
        String before = browser.texts(".is-pictured .selected").getFirst();
        assertThat(openRecovery(browser).text()).doesNotContain(USE);
        assertThat(browser.fill(RecoveryOptions.DECISION.label(), "soon").text())
                .doesNotContain(USE);
        assertThat(browser.fill(RecoveryOptions.DECISION.label(), "600 s").text())
                .as("the same time")
                .doesNotContain(USE);

        set(browser.fill(RecoveryOptions.DECISION.label(), "5"), RecoveryOptions.SITE_VMS, "3")
                .press(USE);

        assertThat(notice(browser))
                .contains("Decision: 5 min", "Not applied", RecoveryOptions.SITE_VMS.label())
                .doesNotContain("other values");
        assertThat(state(browser).inputs().given().have().get(ScenarioField.DECISION))
                .contains(Duration.ofMinutes(5));
        assertThat(before).contains("about 12 min");
        assertThat(browser.texts(".is-pictured .selected").getFirst()).contains("about 7 min");
        assertThat(notice(goTo(goTo(browser, FlowStep.DECISION), FlowStep.OPTIONS)))
                .isEmpty();
    }

    @Test
    void aRemovedWitnessStaysRemovedOnThePageAndTheNoticeSaysThatTheDesignAddsOne() {
        SimulatedBrowser browser = openQuorum(advisor(TWO_NODES, FlowStep.OPTIONS));
        assertThat(set(browser, QuorumOptions.FAIL, "HV01").text())
                .as("a failure is no change")
                .doesNotContain(USE);
        String withWitness = headline(browser);

        assertThat(headline(set(browser, QuorumOptions.WITNESS, "none"))).isNotEqualTo(withWitness);
        assertThat(notice(browser.press(USE))).containsSubsequence("No witness", "other values", "Cloud witness");
    }

    @Test
    void theScenarioSuppliesTheDisabledRules() {
        SimulatedBrowser browser = openRecovery(advisor("case=payroll", FlowStep.OPTIONS));
        String answer = headline(browser);
        FlowState state = state(browser);
        String rule = WhatIfTopic.RECOVERY
                .question()
                .answer(values(browser), new DesignWhatIfHost(state, List.of()).rules())
                .trace()
                .getFirst()
                .rule();

        act(browser, flow -> flow.edit(given -> given.withOff(List.of(rule))));
        assertThat(headline(browser)).contains("Unknown", rule);

        assertThat(headline(browser.press("Why?").press("Enable rule " + rule))).isEqualTo(answer);
        assertThat(state.inputs().given().off()).isEmpty();
    }

    @Test
    void theThresholdsUnderWhyLeadToThePages() {
        SimulatedBrowser browser = advisor(TWO_NODES, FlowStep.OPTIONS);
        browser.press("Why?").expand("Limits").press("Quorum");
        assertThat(values(browser)).isEqualTo(valuesOf(browser, WhatIfTopic.QUORUM, 0));
        assertThat(browser.texts(".why-page")).isEmpty();
    }

    @Test
    void aVisitorReturnsToTheSimulatorDialogAfterSigningIn() {
        SimulatedBrowser visitor = openRecovery(advisor("case=payroll", FlowStep.OPTIONS));
        String address = "/" + state(visitor).currentAddress() + "&simulate=1";
        assertThat(newLearner("Returning").open(address).texts("button")).contains("Open the sandbox");
    }

    private static WhatIfValues valuesOf(SimulatedBrowser browser, WhatIfTopic topic, int index) {
        return topic.question().valuesOf(state(browser).summary().designs().get(index));
    }

    @Test
    void theNoticeNamesAFrequencyThatTheAdvisorShortensForTheNewValues() {
        SimulatedBrowser browser = advisor(scenario("""
needs: { siteDisaster: { rpo: 15m, rto: 4h } }
have: { hosts: 2, vmCount: 10, secondSite: yes, secondSiteHosts: 1, secondSiteCapacity: yes, azure: no,
  betweenSites: 200Mbit/s, writes: 15MB/s }"""), FlowStep.OPTIONS);

        set(openRecovery(browser), RecoveryOptions.RPO, "6m").press(USE);

        assertThat(notice(browser)).contains("6 min", "30 s");
    }
}
