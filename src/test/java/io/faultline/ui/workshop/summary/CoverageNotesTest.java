package io.faultline.ui.workshop.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.CoverageInventory;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class CoverageNotesTest extends FlowFixture {
    CoverageNotesTest(ApplicationContext beans) {
        super(beans);
    }

    private SimulatedBrowser workshop(FlowStep step) {
        Scenario answers = Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: {siteDisaster: {rpo: 15m, rto: 4h}}
                have: {sharedStorage: yes, domain: yes, writes: 2MB/s, secondSite: yes, betweenSites: 1Gbit/s, roundTrip: 14ms, azure: no}
                target: replace
                """);
        SimulatedBrowser browser = workshop(CoverageInventory.create(), step);
        return awaitDesigns(
                act(browser, state -> assertThat(state.edit(_ -> answers)).isEmpty()));
    }

    @Test
    void everyStepSaysWhomTheVerdictCoversAlsoAfterTheFailureSweep() {
        SimulatedBrowser browser = workshop(FlowStep.REQUIREMENTS);
        awaitText(browser, "for 7 of 10 VMs", "Not protected: NODE1, NODE2 and RAW1.", "run on SQL1?");
        awaitText(awaitSimulation(goTo(browser, FlowStep.OPTIONS)), "Met for 7 of 10 VMs", "Not protected: NODE1");
        awaitText(browser.press("Why?"), "SAN failure (3 VMs), site failure (3 VMs)")
                .press("Close");
        awaitText(goTo(browser, FlowStep.DECISION), "1 requirement met for 7 of 10 VMs", "Not protected: NODE1");
    }

    @Test
    void anEditorCreatesTheGroupAndAParticipantOnlyReads() {
        SimulatedBrowser browser = workshop(FlowStep.REQUIREMENTS);
        SimulatedBrowser participant =
                participant(browser, "Pat", FlowStep.REQUIREMENTS).press("What to do");
        assertThat(participant.text())
                .contains("Does Exchange Server run on EXCH1?")
                .doesNotContain("Create the group");

        awaitDesigns(browser.press("What to do").press("Create the group “Exchange Server”"));

        Workload group = state(browser).inputs().given().workloads().getLast();
        assertThat(group.kind()).isEqualTo(Workload.Kind.EXCHANGE);
        assertThat(group.match()).containsExactly("EXCH1");
        browser.await(() -> assertThat(browser.text()).contains("Moved 1 VM").doesNotContain("run on EXCH1"));
    }
}
