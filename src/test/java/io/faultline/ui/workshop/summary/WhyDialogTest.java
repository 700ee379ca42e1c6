package io.faultline.ui.workshop.summary;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.advisor.Scenario;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class WhyDialogTest extends FlowFixture {

    private static final Scenario SHORT_OF_MEMORY = scenario("""
            needs: { unplannedHostFailure: { rto: 10m } }
            have: { windows: 2016, hosts: 4, hostMemory: 512GB, vmMemory: 1200GB, sharedStorage: yes }
            policy: { spareHosts: 2 }
            assessmentDate: 2026-12-01""");

    WhyDialogTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void eachTopicShowsItsEvidence() {
        SimulatedBrowser browser = why(Founding.PAYROLL.scenario());

        assertThat(browser.texts(".why-page").getFirst())
                .contains("LM-001", "FC-001", "HR-001", "SS-001")
                .doesNotContain("DME-002");

        assertThat(topic(browser, "Results"))
                .contains("RPO 1 min, RTO 20 min", "Set the replication frequency to 30 s");
        assertThat(topic(browser, "Warnings")).contains("Does not protect against");
        assertThat(topic(browser, "Sizing")).contains("WAN link");

        assertThat(topic(browser, "Assumptions"))
                .containsSubsequence(
                        "Assumed", "Number of VMs", "Proposed", "Replication frequency", "Given", "Not simulated");
        assertThat(topic(browser, "Technologies")).contains("Storage Replica", "Stretch cluster", "Backup");
        assertThat(browser.press("Trade-off: Live Migration, Host maintenance").texts(".rule-card"))
                .isNotEmpty();
    }

    @Test
    void anAlternativeHasItsAdvantagesBeforeTheReasonWhyItLost() {
        SimulatedBrowser browser = why(scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 3, vmCount: 9, vcpus: 30, vmMemory: 70GB, vmStorage: 2TB, writes: 20MB/s,
                        secondSite: no, sharedStorage: yes }
                target: { strategy: replace }"""));
        List<DesignResult> designs = state(browser).summary().designs();
        int replica = designs.stream().map(DesignResult::name).toList().indexOf("Cluster with Replica");

        assertThat(browser.texts(".why-page").getFirst()).doesNotContain("Advantages", "Why it is not ranked first");
        assertThat(act(browser, state -> new WhyDialog(state, () -> replica).open())
                        .texts(".why-page")
                        .getLast())
                .containsSubsequence(
                        "Advantages",
                        "it meets the site failure requirement",
                        "Why it is not ranked first",
                        "It needs a second site");
    }

    @Test
    void anOpenDialogReceivesTheSimulationAndTheThresholds() {
        SimulatedBrowser browser = awaitSimulation(why(Founding.HOST_FAILURE.scenario()));

        assertThat(topic(browser, "Results")).contains("20 simulated runs");
        List<Threshold> thresholds =
                state(browser).selection().orElseThrow().thresholds().orElseThrow();
        assertThat(thresholds).extracting(Threshold::key).contains("witness");
        assertThat(topic(browser, "Limits"))
                .contains(withoutWitness(thresholds))
                .doesNotContain("Quorum witness");

        awaitDesigns(
                browser.open("/" + browser.attributes(".why-page a", "href").getFirst()));
        assertThat(state(browser).inputs().given().demands())
                .isEqualTo(thresholds.getFirst().beyond().demands());
    }

    @Test
    void theTraceNamesTheRuleItsInputsAndItsSource() {
        SimulatedBrowser browser = advisor(SHORT_OF_MEMORY, FlowStep.REQUIREMENTS);

        browser.press(browser.texts(".hardware-check button").getLast());
        assertThat(browser.texts(".why-page").getLast()).contains("2027-01-12");
        assertThat(browser.expand("Results")
                        .press("Show trace: Host failure")
                        .texts(".trace li")
                        .getFirst())
                .containsSubsequence("Failed", "DME-002", "Memory available: 1008 GB", "learn.microsoft.com");
    }

    @Test
    void aRuleIsDisabledWithAReasonAndEnabledAgain() {
        SimulatedBrowser browser = why(SHORT_OF_MEMORY)
                .expand("Rules")
                .press("Rule DME-002: show explanation and source")
                .press("Disable this rule")
                .fill("Reason (optional)", "Idle test VMs")
                .fill("Expiry date (optional)", "2020-01-31")
                .press("Disable rule");
        assertThat(state(browser).inputs().given().exemptions()).isEmpty();

        awaitDesigns(browser.fill("Expiry date (optional)", "2099-06-30").press("Disable rule"));
        assertThat(browser.text())
                .contains(
                        "DME-002 is disabled until 2099-06-30. Reason: Idle test VMs",
                        "Memory: no rule confirmed this",
                        "1 rule disabled");

        assertThat(state(browser.press("Enable rule DME-002")).inputs().given().exemptions())
                .isEmpty();
    }

    @Test
    void aRuleIsDisabledFromItsTraceAndTheLinkKeepsTheException() {
        SimulatedBrowser browser = why(SHORT_OF_MEMORY).expand("Results").press("Show trace: Host failure");
        act(
                browser,
                _ -> AnswerFixture.press(
                        Screens.all(UI.getCurrent(), FlowDialog.class).getLast(), "DME-002"));
        browser.press("Disable this rule").press("Disable rule");

        assertThat(browser.texts(".trace")).isEmpty();
        assertThat(state(browser.open(goTo(browser, FlowStep.OPTIONS).path()))
                        .inputs()
                        .given()
                        .off())
                .containsExactly("DME-002");
    }

    @Test
    void thresholdsAreThoseOfTheSelectedDesign() {
        SimulatedBrowser browser = awaitSimulation(advisor("case=site-disaster", FlowStep.OPTIONS));
        String recommended = topic(browser.press("Why?"), "Limits");
        act(browser, state -> state.select(1));

        assertThat(topic(browser, "Limits"))
                .isNotEqualTo(recommended)
                .contains(withoutWitness(
                        state(browser).selection().orElseThrow().thresholds().orElseThrow()));
        assertThat(recommended).as("Hyper-V Replica").doesNotContain("Peak write rate", "WAN link");
    }

    @Test
    void aParticipantReadsTheRulesButChangesNothing() {
        SimulatedBrowser facilitator =
                workshop(Founding.HOST_FAILURE.scenario().withOff(List.of("FC-014")), FlowStep.REQUIREMENTS);
        SimulatedBrowser browser = openWhy(participant(facilitator, "Ines", FlowStep.REQUIREMENTS));

        assertThat(topic(browser, "Rules")).contains("FC-014 is disabled", "decided by DQU-002");
        browser.press("Rule FC-040: show explanation and source")
                .press(browser.texts(".summary-count button").getFirst());
        assertThat(browser.texts("button")).doesNotContain("Enable", "Disable this rule", "Answer");
    }

    @Test
    void workloadsWithOneResultShareARowBelowTheWorst() {
        String workloads = IntStream.range(0, 30)
                .mapToObj(number -> "{name: app" + number + ", memory: 4GB}, ")
                .collect(Collectors.joining());
        SimulatedBrowser browser = why(scenario("needs: {unplannedHostFailure: {rto: 10m}}\n"
                + "have: {hosts: 3, sharedStorage: yes, spareMemoryForOneHost: yes}\n" + "workloads: [" + workloads
                + "{name: strict, needs: {unplannedHostFailure: {rto: 1s}}}]"));

        assertThat(browser.expand("Results").texts(".why-page tbody tr"))
                .satisfiesExactly(
                        row -> assertThat(row).contains("Host failure: strict", "Not met"),
                        row -> assertThat(row).contains("app4 and 25 more"));
    }

    private static List<String> withoutWitness(List<Threshold> thresholds) {
        return thresholds.stream()
                .filter(threshold -> !threshold.key().equals("witness"))
                .map(AdviceText::condition)
                .toList();
    }

    private SimulatedBrowser why(Scenario given) {
        return openWhy(advisor(given, FlowStep.REQUIREMENTS));
    }

    private static SimulatedBrowser openWhy(SimulatedBrowser browser) {
        return browser.press("Why?");
    }

    private static String topic(SimulatedBrowser browser, String title) {
        return browser.expand(title).texts(".why-page details").stream()
                .filter(text -> text.startsWith(title))
                .findFirst()
                .orElseThrow();
    }
}
