package io.faultline.ui.workshop.summary;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ScenarioField;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowFrame;
import io.faultline.ui.workshop.flow.FlowStep;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class RecommendationPanelTest extends FlowFixture {

    private static final String HOST_FAILURE = "needs: {unplannedHostFailure: {rto: 10m}}\n";

    RecommendationPanelTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void anEmptyScenarioAsksForARequirement() {
        assertThat(open("needs: {}\nhave: {hosts: 3}").text())
                .contains("Select a situation")
                .doesNotContain("Why?", "not checked", "Recommended");
    }

    @Test
    void aMissingFigureIsEnteredFromTheUncheckedItems() {
        SimulatedBrowser browser = open(HOST_FAILURE + "have: {hosts: 3, sharedStorage: yes, vmMemory: 300GB}");
        assertThat(panel(browser))
                .contains("Cluster on shared storage", "RTO about 6 min", "How much memory", "the others must hold")
                .doesNotContain("Contradictory");

        browser.press(browser.texts(".summary-count button").getFirst());

        browser.press(browser.attributes(".open-items button", "aria-label").getFirst())
                .fill(ScenarioField.HOST_MEMORY.label(), "512 GB");

        assertThat(panel(awaitDesigns(browser))).contains("Met Host failure").doesNotContain("How much memory");
        assertThat(browser.texts(".open-items li")).isNotEmpty().noneMatch(item -> item.contains("How much memory"));
    }

    @Test
    void thePreviousAnswerIsMarkedUntilTheNextOneArrives() {
        SimulatedBrowser browser = advisor("case=host-failure", FlowStep.REQUIREMENTS);

        String pending = browser.onView(FlowFrame.class, frame -> {
            assertThat(frame.state().orElseThrow().edit(_ -> scenario("needs: {unplannedHostFailure: {rto: 1s}}")))
                    .isEmpty();
            return frame.getElement().getTextRecursively();
        });

        assertThat(pending).contains("Outdated", "Cluster on shared storage");
        assertThat(awaitDesigns(browser).text())
                .contains("No design fits", "the RTO is 1 s")
                .doesNotContain("Outdated", "Recommended");
    }

    @Test
    void contradictionsAndUnknownProcessorsAreAlwaysVisible() {
        assertThat(
                        panel(
                                open(
                                        HOST_FAILURE
                                                + "have: {hosts: 1, spareMemoryForOneHost: yes, processors: 'Intel(R) Xeon(R) Gold 9999Z CPU'}")))
                .contains("Contradictory inputs", "Hosts: 1", "Spare memory for one host failure: yes", "9999Z");
    }

    @Test
    void theConditionsOpenInFull() {
        SimulatedBrowser browser = advisor("case=no-san", FlowStep.REQUIREMENTS);

        assertThat(browser.press("1 condition").texts(".open-items li"))
                .singleElement()
                .asString()
                .contains("needs an Azure storage account");
    }

    @Test
    void aConditionOffersTheValueThatSettlesIt() {
        SimulatedBrowser browser = advisor(scenario("""
                needs: { siteDisaster: { rpo: 24h, rto: 3d } }
                have: { hosts: 1, vmCount: 3, vmStorage: 1TB, writes: 1MB/s, backupInterval: 12h, secondSite: no, azure: no }"""), FlowStep.DECISION).press("Full text");
        String condition = browser.texts(".decision-lines .flow-line").stream()
                .filter(text -> text.contains("backup link"))
                .findFirst()
                .orElseThrow();

        awaitDesigns(browser.press("Answer: " + condition).fill("Link to the off-site backup", "1 Gbit/s"));

        assertThat(browser.texts(".open-items li")).isNotEmpty().noneMatch(text -> text.contains("backup link"));
    }

    private SimulatedBrowser open(String yaml) {
        return advisor(scenario(yaml), FlowStep.REQUIREMENTS);
    }

    private static String panel(SimulatedBrowser browser) {
        return browser.texts(".recommendation").getFirst();
    }
}
