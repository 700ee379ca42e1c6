package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

class OptionsStepTest extends FlowFixture {

    @Autowired
    OptionsStepTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aRowDrivesAllPicturesAndTheLinkKeepsTheDesign() {
        SimulatedBrowser browser = advisor("case=site-disaster", FlowStep.OPTIONS);
        assertThat(diagrams(browser)).hasSizeBetween(2, 3).allMatch(label -> label.contains("Primary down"));
        assertThat(browser.texts(".is-today")).as("no environment is described").isEmpty();
        assertThat(rows(browser))
                .containsExactly(
                        "Site failure RPO 15 min, RTO 1 h", "CPU compatibility", "Quorum", "To buy", "Cost Price list");

        awaitImpacts(addFailure(browser, FailedPart.HOST));
        assertThat(diagrams(browser)).allMatch(label -> label.contains("Host down"));
        assertThat(browser.texts(".is-pictured .selected").getFirst()).contains("fail over to Secondary", "RPO", "RTO");
        assertThat(rows(browser.press("Site failure"))).hasSize(6);
        assertThat(diagrams(browser)).allMatch(label -> label.contains("Primary down"));
        assertThat(rows(browser.press("Remove: Host failure"))).hasSize(5);

        String other = browser.texts(".option-name h2").get(1);
        browser.press("Select: " + other);
        assertThat(advisor(state(browser).linkQuery(), FlowStep.OPTIONS).texts(".selected h2"))
                .containsExactly(other);
    }

    @Test
    void todayHasTheVerdictsOfItsStepForEachGroup() {
        SimulatedBrowser browser = workshop(TestInventories.cluster(3, 6), FlowStep.OPTIONS);
        awaitDesigns(act(browser, state -> state.edit(_ -> AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 1h }, siteDisaster: { rpo: 1h, rto: 8h } }
                have: { sharedStorage: yes, witness: yes, secondSite: no, copiedDisks: no }
                workloads: [{ name: Gold, match: ['*1'], needs: { unplannedHostFailure: { rto: 1m } } }]
                """))));
        browser.await(() -> assertThat(browser.texts(".is-today .impact-text")).containsExactly(""));
        assertThat(rows(browser)).startsWith("Host failure: Gold RTO 1 min", "Host failure: Other VMs RTO 1 h");
        assertThat(browser.attributes(".is-today .flow-icon", "aria-label")).startsWith("Not met", "Met");
    }

    @Test
    void onlyARecoveryThatSomeoneStartsIsCalledManual() {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: yes, siteDisaster: yes }
                have: { hosts: 3, hostMemory: 512GB, vmCount: 12, vmMemory: 200GB, oneCluster: yes, sharedStorage: yes,
                        witness: yes, windows: 2025, domain: yes, secondSite: yes, secondSiteHosts: 2, azure: no,
                        secondSiteHostMemory: 512GB, betweenSites: 1Gbit/s, writes: 1MB/s, vmStorage: 1TB }
                target: { architecture: clusterWithReplica }
                """), FlowStep.OPTIONS);

        assertThat(browser.texts("tbody .selected"))
                .anySatisfy(cell -> assertThat(cell).contains("Hyper-V Replica, started manually"))
                .anySatisfy(
                        cell -> assertThat(cell).contains("Failover Clustering").doesNotContain("manually"));
    }

    @Test
    void everyOtherColumnSaysWhyItLoses() {
        SimulatedBrowser browser = advisor(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS);
        List<String> names = browser.texts(".option-name h2");

        assertThat(names).hasSizeGreaterThan(1);
        assertThat(String.join(" ", browser.texts(".options-reasons .other-option-name")))
                .contains(names.subList(1, names.size()))
                .doesNotContain(names.getFirst() + "?");
    }

    @Test
    void aFailedRequirementStaysVisibleUnderAnotherFailure() {
        SimulatedBrowser browser =
                advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 0s, rto: 1s } }
                have: { hosts: 12, sharedStorage: yes }
                """), FlowStep.OPTIONS).press("Host failure");
        assertThat(browser.texts(".is-missed"))
                .anyMatch(text -> text.startsWith("Site failure") && text.contains("the RPO is 0 s"));
        assertThat(diagrams(browser).getFirst()).contains("12 hosts");
    }

    @Test
    void theCellsShowAnUntestedRestoreAndBothProcessorDirections() {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                needs: { plannedHostMaintenance: yes, siteDisaster: { rpo: 24h, rto: 5d } }
                have: { hosts: 3, processors: [Broadwell], sharedStorage: yes, vmCount: 6, vmMemory: 90GB,
                        vmStorage: 25TB, secondSite: no, azure: no, backupInterval: 24h }
                target: replace
                """), FlowStep.OPTIONS);
        assertThat(browser.texts(".is-pictured .selected").getFirst()).contains("24 h", "RTO not measured", "119 h");
        assertThat(browser.text()).contains("Live to newer CPUs, back only in compatibility mode");
    }

    /// A key of the scenario file, such as `secondSite`, means nothing to someone who uses the form.
    @ParameterizedTest
    @EnumSource
    void fewControlsStandOutsideTheTableAndNoTextNamesAFileKey(Founding example) {
        SimulatedBrowser browser = awaitSimulation(advisor(example.scenario(), FlowStep.OPTIONS));
        int controls = Stream.of(".options-step button", ".flow-footer button", ".flow-footer vaadin-select")
                .mapToInt(selector -> browser.texts(selector).size())
                .sum();
        assertThat(controls - browser.texts(".options-table button").size()).isBetween(4, 8);

        browser.press("Why?");
        assertThat(browser.texts(".why-page h3").getFirst()).isEqualTo("Requirements");
        Stream.of("Results", "Warnings", "Sizing", "Assumptions", "Limits", "Technologies")
                .forEach(browser::expand);
        assertThat(Holdings.KEYS)
                .filteredOn(key -> key.matches(".*[a-z][A-Z].*"))
                .noneMatch(browser.text()::contains);
        assertThat(browser.text()).doesNotContain("`");
    }

    @Test
    void participantsFollowTheFailureAndItsPlaybackOnNewHosts() {
        SimulatedBrowser facilitator = workshop(TestInventories.cluster(3, 6), FlowStep.OPTIONS);

        awaitDesigns(act(facilitator, state -> state.edit(_ -> newHosts())));
        SimulatedBrowser participant = participant(facilitator, "Ines", FlowStep.OPTIONS);

        facilitator.press("Host failure");
        participant.await(
                () -> assertThat(diagrams(participant)).isNotEmpty().allMatch(label -> label.contains("Host down")));
        participant.press("Site failure").press("Failure details");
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
    void withoutRequirementsThereIsNoTable() {
        SimulatedBrowser browser = advisor(TestInventories.NO_ANSWERS, FlowStep.OPTIONS);

        assertThat(browser.texts(".option-result")).isEmpty();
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
        return browser.attributes(".is-design .architecture-diagram", "aria-label");
    }

    private static List<String> rows(SimulatedBrowser browser) {
        return browser.texts("tbody .row-header");
    }

    @SuppressWarnings("unchecked")
    private static SimulatedBrowser addFailure(SimulatedBrowser browser, FailedPart part) {
        return act(
                browser,
                _ -> Screens.all(UI.getCurrent(), Select.class).getFirst().setValue(part));
    }

    @Test
    void anUnknownResultOfTodayOpensItsQuestion() {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 3, vmCount: 52, oneCluster: yes, sharedStorage: yes,
                        secondSite: yes, secondSiteHosts: 2 }
                """), FlowStep.OPTIONS);
        assertThat(browser.press("Unknown: Site failure, Today").attributes(".first-questions .flow-segments", "id"))
                .contains("copiedDisks");
        awaitDesigns(act(browser, state -> state.edit(scenario -> scenario.with("copiedDisks", "no"))));
        assertThat(browser.texts(".is-pictured .is-today").getFirst()).contains("52 VMs stay off");
    }

    @Test
    void hostsWithoutASanHaveNoPoolTodayOnlyIfTheyAreNotClustered() {
        String scenario = "needs: { noExternalSan: yes }\nhave: { hosts: 3, sharedStorage: no, oneCluster: %s }";

        assertThat(todayOf(scenario.formatted("no"))).startsWith("Not met");
        assertThat(todayOf(scenario.formatted("unknown"))).startsWith("Not checked");
    }

    private List<String> todayOf(String scenario) {
        return advisor(AnswerFixture.scenario(scenario), FlowStep.OPTIONS)
                .attributes(".is-today .flow-icon", "aria-label");
    }

    @ParameterizedTest
    @CsvSource({"unknown, Not checked", "no, Not met", "yes, Met"})
    void aPlannedSiteMoveFailsTodayOnlyIfReplicationIsRuledOut(String replicates, String verdict) {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                needs: { plannedSiteMove: yes }
                have: { hosts: 3, hostMemory: 512GB, vmCount: 12, vmMemory: 200GB, oneCluster: yes, sharedStorage: yes,
                        witness: yes, windows: 2025, domain: yes, secondSite: yes, secondSiteHosts: 2,
                        secondSiteHostMemory: 512GB, betweenSites: 1Gbit/s, writes: 1MB/s, roundTrip: 2ms, vmStorage: 1TB,
                        datacenterEdition: yes, copiedDisks: %s }
                """.formatted(replicates)), FlowStep.OPTIONS);

        assertThat(browser.attributes(".is-today .flow-icon", "aria-label")).startsWith(verdict);
    }
}
