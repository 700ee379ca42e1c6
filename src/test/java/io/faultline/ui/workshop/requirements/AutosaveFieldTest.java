package io.faultline.ui.workshop.requirements;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

class AutosaveFieldTest extends RequirementsFixture {

    AutosaveFieldTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @CsvSource({"hostMemory, 2 TiB", "betweenSites, 10 Gbit/s", "betweenSites, 50 Mbit/s", "writes, 512 KB/s"})
    void anEntryWithAUnitDoesNotChangeHowTheNextNumberIsRead(String id, String entry) {
        SimulatedBrowser browser = open("needs: { siteDisaster: yes }\nhave: { secondSite: yes }");
        assertThat(type(browser, id, "64").isInvalid()).isFalse();
        Scenario first = given(browser);

        blur(browser, type(browser, id, entry));
        assertThat(given(browser)).isNotEqualTo(first);
        type(browser, id, "64");

        assertThat(given(browser)).isEqualTo(first);
    }

    @Test
    void onlyAnEntryThatAnotherEditorReplacedIsReported() {
        SimulatedBrowser browser = workshop(scenario("needs: {}"), FlowStep.REQUIREMENTS)
                .fill("Host failure RTO", "10")
                .fill("Site failure RTO", "120");
        check(browser, "unplannedHostFailure-wanted", false);
        editElsewhere(browser, latest -> latest.with("vmCount", "9"));
        browser.await(() -> assertThat(browser.text()).contains("9 VMs").doesNotContain("Another editor"));

        editElsewhere(browser, _ -> scenario("needs: { siteDisaster: { rto: 1h } }"));

        browser.await(() -> assertThat(browser.text()).contains("replaced your entry: Site failure RTO (120)."));
        assertThat(browser.press("Dismiss").text()).doesNotContain("Another editor");
    }

    @Test
    void anEntryThatIsReplacedJustBeforeTheNextEditIsReportedToo() {
        SimulatedBrowser browser =
                workshop(scenario("needs: {}"), FlowStep.REQUIREMENTS).fill("Site failure RTO", "120");

        act(browser, state -> {
            state.context().orElseThrow().editScenario(_ -> scenario("needs: { siteDisaster: { rto: 1h } }"));
            assertThat(state.save("Name", ScenarioProperty.NAME, "Lyon")).isEmpty();
        });

        browser.await(() -> assertThat(browser.text()).contains("replaced your entry: Site failure RTO (120)."));
    }

    @Test
    void anEditorInAFieldLearnsOfTheValueThatTypingWouldReplace() {
        SimulatedBrowser browser =
                enterHardware(workshop(scenario("needs: { unplannedHostFailure: yes }"), FlowStep.REQUIREMENTS));
        focus(browser, type(browser, "vmCount", "12"));
        assertThat(browser.text()).doesNotContain("Another editor");

        editElsewhere(browser, latest -> latest.with("vmCount", "9"));

        browser.await(() -> assertThat(browser.text()).contains("Another editor has entered 9."));
    }

    private static void editElsewhere(SimulatedBrowser browser, UnaryOperator<Scenario> change) {
        act(browser, state -> state.context().orElseThrow().editScenario(change));
    }

    @Test
    void aPeakThatContradictsTheAverageGetsAWarning() {
        SimulatedBrowser browser = open(
                "needs: { siteDisaster: yes }\nhave: { secondSite: yes, writes: 50MB/s, averageWrites: 100GB/day }");

        assertThat(type(browser, "peakDuration", "08:00:00").getHelperText()).contains("1.4 TB", "100 GB");
        assertThat(type(browser, "peakDuration", "00:30:00").getHelperText()).isNullOrEmpty();
    }
}
