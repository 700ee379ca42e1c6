package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.ui.advisor.FormInputs.scenario;
import static io.faultline.ui.workshop.flow.FlowStep.REQUIREMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.ui.advisor.FormInputs;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class RequirementsStepTest extends RequirementsFixture {

    RequirementsStepTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aSimpleQuestionGetsItsAnswerBesideTheForm() {
        SimulatedBrowser browser = open("needs: { siteDisaster: no }")
                .fill("Host failure RTO", "10")
                .fill("Hosts at the primary site", "3")
                .fill("Number of VMs", "20");
        Component storage = find(browser, Component.class, "sharedStorage");
        act(browser, _ -> FormInputs.press(storage, "Yes"));
        assertThat(given(browser))
                .isEqualTo(
                        scenario(
                                "needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: no }\nhave: { hosts: 3, vmCount: 20, sharedStorage: yes }"));
        assertThat(awaitDesigns(browser).text()).contains("Use Failover Clustering", "Cluster on shared storage");
    }

    @Test
    void aBareNumberIsReadInTheSameUnitWhateverIsStored() {
        SimulatedBrowser browser = open("needs: { siteDisaster: { rto: 2h } }");
        assertThat(field(browser, "siteDisaster-rto").getValue()).isEqualTo("2 h");
        TextField rto = type(browser, "siteDisaster-rto", "60");

        assertThat(shown(rto)).isEqualTo("60 min");
        assertThat(given(browser)).isEqualTo(scenario("needs: { siteDisaster: { rto: 1h } }"));
        assertThat(shown(type(browser, "siteDisaster-rto", "30 minutes"))).isEqualTo("30 minutes");
        blur(browser, rto);
        assertThat(shown(rto)).isEqualTo("30 min");
        assertThat(shown(type(browser, "siteDisaster-rto", "20"))).isEqualTo("20 min");
        assertThat(given(browser)).isEqualTo(scenario("needs: { siteDisaster: { rto: 20m } }"));
    }

    @Test
    void anInvalidValueKeepsItsTextWhileOthersSaveAndIsReportedOnLeaving() {
        SimulatedBrowser browser = open("needs: {}\nhave: { hosts: 3 }");
        TextField hosts = type(browser, "hosts", "many");
        blur(browser, hosts);
        browser.fill("Expected growth", "20");
        assertThat(hosts.getValue()).isEqualTo("many");
        assertThat(hosts.getErrorMessage()).contains("“many” is not a whole number");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nhave: { hosts: 3, growthPercent: 20 }"));
        assertThat(goTo(browser, FlowStep.OPTIONS).texts("vaadin-notification")).hasSize(1);
    }

    @Test
    void clearingARequirementSaysNoAndSelectingItRestoresItsTargets() {
        SimulatedBrowser browser = open("needs: { siteDisaster: { rpo: 15m } }");
        Scenario before = given(browser);
        check(browser, "siteDisaster-wanted", false);
        assertThat(given(browser)).isEqualTo(scenario("needs: { siteDisaster: no }"));
        check(browser, "siteDisaster-wanted", true);
        assertThat(given(browser)).isEqualTo(before);
        assertThat(shown(field(browser, "siteDisaster-rpo"))).isEqualTo("15 min");
    }

    @Test
    void anEditKeepsWhatAnotherEditorSavedBeforeThisPageWasUpdated() {
        SimulatedBrowser browser = workshop(scenario("needs: {}"), REQUIREMENTS);
        TextField rto = field(browser, "siteDisaster-rto");
        act(browser, state -> {
            state.context().orElseThrow().editScenario(_ -> scenario("needs: { siteDisaster: { rpo: 5m } }"));
            rto.setValue("2 h");
        });
        assertThat(given(browser)).isEqualTo(scenario("needs: { siteDisaster: { rpo: 5m, rto: 2h } }"));
        assertThat(shown(field(browser, "siteDisaster-rpo"))).isEqualTo("5 min");
    }

    @Test
    void theFocusedFieldShowsAnotherEditorsValueOnlyAfterItIsLeft() {
        SimulatedBrowser browser = enterHardware(workshop(scenario("needs: {}\nhave: { hosts: 3 }"), REQUIREMENTS));
        TextField hosts = field(browser, "hosts");
        focus(browser, hosts);
        act(
                browser,
                state -> state.context()
                        .orElseThrow()
                        .editScenario(latest -> latest.with("hosts", "5").with("vmCount", "9")));
        browser.await(() -> assertThat(field(browser, "vmCount").getValue()).isEqualTo("9"));
        assertThat(hosts.getValue()).isEqualTo("3");
        blur(browser, hosts);
        assertThat(hosts.getValue()).isEqualTo("5");
        assertThat(given(browser).have().get(HOSTS)).contains(5);
    }

    @Test
    void aParticipantFollowsButCannotEdit() {
        SimulatedBrowser facilitator = workshop(TestInventories.cluster(3, 6), REQUIREMENTS);
        SimulatedBrowser participant = participant(facilitator, "Ines", REQUIREMENTS);
        facilitator.press("Edit policy").fill("Maximum vCPUs per core", "4");
        participant.await(() -> assertThat(participant.text()).contains("at most 4 vCPUs per core"));
        assertThat(participant.press("Show policy").text()).doesNotContain("Open policy file");
        assertThat(type(participant, "policy-vcpusPerCore", "8").isReadOnly()).isTrue();
        assertThat(given(participant).policy().vcpusPerCore()).contains(4.0);
    }

    @Test
    void keyQuestionsStayWhileTheyAreAnswered() {
        SimulatedBrowser browser = open(
                "needs: { unplannedHostFailure: { rto: 10m } }\nhave: { hosts: 3, vmCount: 20, sharedStorage: yes }");
        List<String> first = questions(browser);
        assertThat(first).startsWith("hostMemory", "vmMemory");
        TextField memory = type(browser, "hostMemory", "256");
        awaitDesigns(browser.fill("Total VM memory", "300"));
        assertThat(questions(browser)).startsWith(first.toArray(String[]::new));
        assertThat(field(browser, "hostMemory")).isSameAs(memory);
    }

    @Test
    void azureBandwidthIsAskedOnlyWhileThePolicyAllowsCloudServices() {
        SimulatedBrowser browser = open(
                "needs: { siteDisaster: { rpo: 15m, rto: 4h } }\nhave: { hosts: 3, windows: 2022, vmCount: 90, secondSite: no, azure: yes }");
        assertThat(questions(browser)).contains("toAzure");
        check(browser.press("Edit policy"), "policy-allowCloudServices", false);
        assertThat(questions(browser)).doesNotContain("toAzure");
        assertThat(questions(awaitDesigns(browser))).doesNotContain("toAzure", "betweenSites");
    }

    @Test
    void aDesignThatBuysASecondSiteFirstAsksWhetherThereIsOne() {
        String yaml = "needs: { siteDisaster: { rpo: 15m } }\ntarget: replace\nhave: { vmMemory: 200GB, azure: no";
        assertThat(open(yaml + " }").attributes(".first-questions .flow-segments", "id"))
                .contains("secondSite");
        assertThat(open(yaml + ", secondSite: no }").attributes(".first-questions .flow-segments", "id"))
                .doesNotContain("secondSite");
    }

    @Test
    void drivesAloneShowTheirCapacity() {
        assertThat(open("target: { hosts: 4, capacityDrives: 4, capacityDriveSize: 3.84TB }")
                        .text())
                .contains("61.44 TB (55.88 TiB)");
    }

    private static List<String> questions(SimulatedBrowser browser) {
        return browser.attributes(".first-questions vaadin-text-field", "id");
    }
}
