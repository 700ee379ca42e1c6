package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

class OptionsStepTest extends FlowFixture {

    @Autowired
    OptionsStepTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void oneSelectorDrivesAllCardsAndTheLinkKeepsTheDesign() {
        SimulatedBrowser browser = advisor("case=site-disaster", FlowStep.OPTIONS);
        assertThat(diagrams(browser)).hasSizeBetween(2, 3).allMatch(label -> label.contains("Primary down"));
        assertThat(browser.texts(".diagram-names")).allMatch(text -> text.matches(".*· (S2D|SAN|Local disks).*"));
        assertThat(browser.texts(".recovery-figures").getFirst()).contains("RPO", "15 min", "RTO", "1 h");

        awaitImpacts(browser.press("Host"));
        assertThat(diagrams(browser)).allMatch(label -> label.contains("Host down"));
        assertThat(browser.texts(".option-recovery").getFirst())
                .contains("fail over to Secondary", "Simulated", "no target");
        assertThat(browser.texts(".option-recovery").getLast()).contains("no target");

        String other = browser.texts(".option-name h2").get(1);
        browser.press("Select: " + other);
        assertThat(advisor(state(browser).linkQuery(), FlowStep.OPTIONS).texts(".selected h2"))
                .containsExactly(other);
    }

    @Test
    void aFailedRequirementStaysVisibleUnderAnotherFailure() {
        SimulatedBrowser browser =
                advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 0s, rto: 1s } }
                have: { hosts: 12, sharedStorage: yes }
                """), FlowStep.OPTIONS).press("Host");

        assertThat(browser.texts(".option-card")).isNotEmpty().allMatch(text -> text.contains("Not met: Site failure"));
        assertThat(diagrams(browser).getFirst()).contains("12 hosts");
        assertThat(browser.texts(".options-problem").getFirst()).contains("the RPO is 0 s");
    }

    @Test
    void aCardShowsAnUntestedRestoreAndBothProcessorDirections() {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                needs: { plannedHostMaintenance: yes, siteDisaster: { rpo: 24h, rto: 5d } }
                have: { hosts: 3, processors: [Broadwell], sharedStorage: yes, vmCount: 6, vmMemory: 90GB, vmStorage: 25TB,
                  secondSite: no, azure: no, backupInterval: 24h }
                target: replace
                """), FlowStep.OPTIONS);

        assertThat(browser.texts(".recovery-figures").getFirst())
                .contains("RPO", "24 h", "Not measured", "less than 119 h (61.2 MB/s)");
        assertThat(browser.text()).contains("Live to newer CPUs, back only in compatibility mode");
    }

    @Test
    void participantsFollowTheFailureAndItsPlaybackOnNewHosts() {
        SimulatedBrowser facilitator = workshop(TestInventories.cluster(3, 6), FlowStep.OPTIONS);

        awaitDesigns(act(facilitator, state -> state.edit(_ -> newHosts())));
        SimulatedBrowser participant = participant(facilitator, "Ines", FlowStep.OPTIONS);

        facilitator.press("Host");
        participant.await(
                () -> assertThat(diagrams(participant)).isNotEmpty().allMatch(label -> label.contains("Host down")));
        participant.press("Site").press("Failure details");
        assertThat(diagrams(facilitator)).allMatch(label -> label.contains("Host down"));
        participant.await(() -> assertThat(participant.text()).contains("Worst of all hosts"));
        assertThat(participant.text())
                .contains("Simulated runs")
                .doesNotContain("Play for everyone", "Open in sandbox");

        facilitator
                .press("Failure details")
                .await(() -> assertThat(facilitator.text()).contains("Worst of all hosts"));
        facilitator.press("Play for everyone: Host failure: Worst of all hosts");
        participant.await(() -> assertThat(participant.texts(".playback-panel"))
                .hasSizeGreaterThan(1)
                .allMatch(text -> text.contains("Its worst host fails")));
        facilitator.press("End for everyone");
        participant.await(() -> assertThat(participant.texts(".playback-panel")).isEmpty());
    }

    @Test
    void detailsOpenARunInTheSandbox() {
        SimulatedBrowser browser = awaitSimulation(workshop(Founding.HOST_FAILURE.scenario(), FlowStep.OPTIONS));

        assertThat(browser.press("Failure details").texts(".runs tbody tr")).hasSize(20);
        browser.press("Replay run 11 in the sandbox")
                .await(() -> assertThat(browser.path()).contains("bench/"));
    }

    @Test
    void whatTheCardsShareStandsOnceBelowThem() {
        SimulatedBrowser browser = awaitSimulation(advisor("case=payroll", FlowStep.OPTIONS));
        List<String> shared = browser.texts(".options-shared .comparison-row");

        assertThat(shared).anyMatch(row -> row.startsWith("Processors"));
        assertThat(browser.texts(".option-card .comparison-row"))
                .anyMatch(row -> row.startsWith("To buy"))
                .doesNotContainAnyElementsOf(shared)
                .doesNotHaveDuplicates();
        assertThat(browser.texts(".option-technologies").getFirst()).contains("Live Migration", "Hyper-V Replica");
    }

    @Test
    void withoutRequirementsThereAreNoCards() {
        SimulatedBrowser browser = advisor(TestInventories.NO_ANSWERS, FlowStep.OPTIONS);

        assertThat(browser.texts(".option-card")).isEmpty();
        assertThat(state(browser.press("Go to Requirements")).section()).isEqualTo("requirements");
    }

    private static Scenario newHosts() {
        return AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { sharedStorage: yes, secondSite: yes, azure: no, roundTrip: 2ms, writes: 2MB/s }
                target: { strategy: replace }
                """);
    }

    private static SimulatedBrowser awaitImpacts(SimulatedBrowser browser) {
        return browser.await(
                () -> assertThat(browser.texts(".impact-line progress")).isEmpty());
    }

    private static List<String> diagrams(SimulatedBrowser browser) {
        return browser.attributes(".architecture-diagram", "aria-label");
    }
}
