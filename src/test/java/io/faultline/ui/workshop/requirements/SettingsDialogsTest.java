package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.ui.advisor.FormInputs.scenario;
import static io.faultline.ui.workshop.flow.FlowStep.REQUIREMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Need;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.edit.GroupProperties;
import io.faultline.ui.flows.SimulatedBrowser;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class SettingsDialogsTest extends RequirementsFixture {

    SettingsDialogsTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aValueThatIsInvalidInCombinationSavesOnceTheOtherIsCorrected() {
        SimulatedBrowser browser = open("needs: {}\ntarget: { hostSockets: 4 }");
        TextField cores = type(browser, "target-hostCores", "18");
        assertThat(cores.getErrorMessage()).contains("18 cores per host cannot be divided among 4 sockets");
        assertThat(given(browser).target().values().has(HOST_CORES)).isFalse();
        type(browser, "target-hostSockets", "2");
        assertThat(cores.isInvalid()).isFalse();
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\ntarget: { hostSockets: 2, hostCores: 18 }"));
    }

    @Test
    void tryingAnotherStrategyDoesNotLoseTheEnteredHardware() {
        SimulatedBrowser browser = open("needs: {}\ntarget: { hosts: 4, capacityDriveSize: 3.84TB }");
        Scenario before = given(browser);
        assertThat(given(browser.press("Keep"))).isEqualTo(scenario("needs: {}\ntarget: keep"));

        assertThat(given(browser.press("As needed"))).isEqualTo(scenario("needs: {}"));
        assertThat(given(browser.press("Replace"))).isEqualTo(before);
    }

    @Test
    void anEditedConfigurationIsJudgedAsItIs() {
        SimulatedBrowser browser = open("""
                needs: { unplannedHostFailure: { rto: 10m }, noExternalSan: yes }
                have: { vmCount: 12, vcpus: 48, vmMemory: 600GB, vmStorage: 4TB }""");
        browser.press("Fill in from the selected design");
        assertThat(shown(field(browser, "target-hostMemory"))).isEqualTo("768 GB");
        type(browser, "target-hostMemory", "512");
        DesignResult design = state(awaitDesigns(browser)).selectedDesign().orElseThrow();
        assertThat(design.title()).contains("2 hosts of 512 GB");
        assertThat(design.state()).isEqualTo(VerdictState.NOT_MET);
    }

    @Test
    void theFormLeavesOutAzureIfThePolicyDoes() {
        SimulatedBrowser browser = open("needs: {}\npolicy: { allowCloudServices: no }");
        assertThat(browser.attributes("vaadin-dialog vaadin-text-field", "id"))
                .contains("betweenSites")
                .doesNotContain("toAzure");
    }

    @Test
    void thePolicyDoesNotMentionCloudServicesIfAzureIsRuledOut() {
        assertThat(awaitDesigns(open("needs: { unplannedHostFailure: yes }\nhave: { azure: no }"))
                        .text())
                .contains("N+1")
                .doesNotContain("cloud services not excluded");
    }

    @Test
    void keepingUnknownHostsGivesAWarning() {
        assertThat(awaitDesigns(open("needs: { unplannedHostFailure: yes }").press("Keep"))
                        .text())
                .contains("the number of existing hosts is not known");
    }

    @Test
    void policyValuesSaveOneByOneAndSurviveAReload() {
        SimulatedBrowser browser = workshop(scenario("needs: {}\noff: [FC-014, FC-040]"), REQUIREMENTS)
                .fill("Site failure RPO", "15")
                .press("Edit policy")
                .fill("Spare hosts", "N+2");
        assertThat(type(browser, "policy-headroomPercent", "95%").isInvalid()).isTrue();
        browser.fill("Assessment date", "2027-03-01").press("Remove the exception for FC-014");
        assertThat(given(browser.open(browser.path()))).isEqualTo(scenario("""
                needs: { siteDisaster: { rpo: 15m } }
                policy: { spareHosts: 2 }
                assessmentDate: 2027-03-01
                off: [FC-040]"""));
        assertThat(browser.text()).contains("N+2, cloud services not excluded; 1 exception; as of 2027-03-01");
    }

    @Test
    void aPolicyFileFillsTheFieldsUnlessItHasErrors() {
        SimulatedBrowser browser = open("needs: {}\noff: [FC-014, FC-040]");
        var dialog = new PolicyDialog(state(browser));
        act(browser, _ -> dialog.show());
        Consumer<String> upload = yaml -> act(
                browser,
                _ -> dialog.openFile(
                        "policy.yaml", ("format: faultline/policy/1\n" + yaml).getBytes(StandardCharsets.UTF_8)));
        upload.accept("spareHost: 2");
        assertThat(browser.text()).contains("policy.yaml:2: The key 'spareHost' is not known.");
        upload.accept("spareHosts: 2\noff: [{ rule: FC-014, reason: Accepted }]");
        assertThat(field(browser, "policy-spareHosts").getValue()).isEqualTo("N+2");
        assertThat(given(browser).exemptions())
                .extracting(RuleExemption::reason)
                .containsExactly("Accepted", "");
    }

    @Test
    void onlyAnExplicitChoiceLeavesAGroupOutOfARequirement() {
        String needs = "needs: { siteDisaster: yes }\n";
        SimulatedBrowser browser = open(needs).press("Set targets per group").press("Add group");
        check(browser, "group-siteDisaster-wanted", true);
        check(browser, "group-siteDisaster-wanted", false);
        assertThat(given(browser).workloads().getFirst().isExemptFrom(Need.SITE_DISASTER))
                .isFalse();

        check(browser, "group-siteDisaster-exempt", true);
        assertThat(given(browser))
                .isEqualTo(scenario(needs + "workloads: [{ name: Group 1, needs: { siteDisaster: exempt } }]"));
        assertThat(browser.text()).contains("Left out of: Site failure");
    }

    @Test
    void aGroupIsAddedRenamedAndGivenItsOwnTarget() {
        SimulatedBrowser browser = open("needs: {}\nworkloads: [{ name: Web }]")
                .press("Targets of 1 group")
                .press("Add group");
        assertThat(type(browser, "group-name", "web").getErrorMessage()).contains("exists already");
        assertThat(type(browser, "group-name", "").getErrorMessage()).contains("Enter a name");
        type(browser, "group-name", "Databases");
        type(browser, "group-siteDisaster-rpo", "5");
        assertThat(browser.text()).contains("Only for 1 group");
        assertThat(given(browser))
                .isEqualTo(
                        scenario(
                                "needs: {}\nworkloads: [{ name: Web }, { name: Databases, needs: { siteDisaster: { rpo: 5m } } }]"));
    }

    @Test
    void anOpenGroupIsFollowedWhenAnotherEditorRemovesGroups() {
        SimulatedBrowser browser = workshop(
                        scenario("needs: {}\nworkloads: [{ name: A }, { name: B }, { name: C }]"), REQUIREMENTS)
                .press("Targets of 3 groups")
                .press("Edit B");
        act(
                browser,
                state -> assertThat(state.edit(latest -> Tiers.remove(latest, "A")))
                        .isEmpty());
        type(browser, "group-vms", "2");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nworkloads: [{ name: B, vms: 2 }, { name: C }]"));
        act(
                browser,
                state -> assertThat(state.edit(latest -> Tiers.remove(latest, "B")))
                        .isEmpty());
        assertThat(type(browser, "group-vms", "3").getErrorMessage()).contains("removed this group");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nworkloads: [{ name: C }]"));
    }

    @Test
    void aLongListOfGroupsHasNoInputsAndOneIsRemoved() {
        Scenario many = Stream.iterate(scenario("needs: {}"), GroupProperties::add)
                .skip(200)
                .findFirst()
                .orElseThrow();
        SimulatedBrowser browser = advisor(many, REQUIREMENTS).press("Targets of 200 groups");
        assertThat(browser.texts("vaadin-dialog vaadin-text-field")).isEmpty();
        browser.press("Remove Group 1").press("Remove");
        assertThat(given(browser).workloads()).isEqualTo(many.workloads().subList(1, 200));
    }

    @Test
    void anEditTooLargeForALinkIsRefused() {
        SimulatedBrowser browser = open("needs: {}").press("Edit policy");
        assertThat(type(browser, "policy-name", "x".repeat(130_000)).getErrorMessage())
                .contains("too large for a link");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}"));
    }
}
