package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

@NullMarked
class AddedOptionsTest extends FlowFixture {

    private static final String AZURE = "Cluster with Site Recovery";
    private static final String REPLICA = "Cluster with Replica";
    private static final String STRETCH = "Stretch cluster";
    private static final String VOLUMES = "Cluster with Storage Replica";

    @Autowired
    AddedOptionsTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void assessAddsAColumnThatTheLinkKeepsUntilItIsRemoved() {
        SimulatedBrowser browser = advisor(scenario(""), FlowStep.OPTIONS);
        assertThat(columns(browser)).containsExactly(AZURE, REPLICA);
        assertThat(browser.texts(".other-options-note")).isEmpty();

        awaitDesigns(openOthers(browser).press("Assess: " + STRETCH));
        assertThat(columns(browser)).containsExactly(AZURE, REPLICA, STRETCH);
        assertThat(browser.texts(".selected .option-name"))
                .singleElement()
                .asString()
                .contains(AZURE, "Recommended");
        assertThat(openOthers(browser).texts(".other-options-note"))
                .containsExactly("Assess moves “Stretch cluster” to this list.");

        browser.press("Close").press("Select: " + STRETCH);
        SimulatedBrowser reopened = advisor(state(browser).linkQuery(), FlowStep.OPTIONS);
        assertThat(columns(reopened)).containsExactly(AZURE, REPLICA, STRETCH);
        assertThat(reopened.texts(".selected h2")).containsExactly(STRETCH);

        assertThat(openOthers(browser).text()).contains("to this list and deselects it.");
        awaitDesigns(browser.press("Assess: " + VOLUMES));
        assertThat(columns(browser)).containsExactly(AZURE, REPLICA, VOLUMES);
        awaitDesigns(browser.press("Remove: " + VOLUMES));
        assertThat(columns(browser)).containsExactly(AZURE, REPLICA, STRETCH);
        awaitDesigns(browser.press("Remove: " + STRETCH));
        assertThat(state(browser).inputs().given()).isEqualTo(scenario(""));
        assertThat(goTo(browser, FlowStep.REQUIREMENTS).text()).contains(REPLICA + " has no open question");
    }

    @Test
    void participantsSeeTheColumnAndCannotRemoveIt() {
        SimulatedBrowser facilitator = workshop(scenario(""), FlowStep.OPTIONS);
        SimulatedBrowser participant = participant(facilitator, "Ines", FlowStep.OPTIONS);

        awaitDesigns(openOthers(facilitator).press("Assess: " + STRETCH));

        participant.await(() -> assertThat(columns(participant)).containsExactly(AZURE, REPLICA, STRETCH));
        assertThat(participant.texts(".option-result")).noneMatch(text -> text.contains("Remove"));
        assertThat(openOthers(participant).texts(".other-option-lines").getFirst())
                .contains(VOLUMES)
                .doesNotContain("Assess");
    }

    @Test
    void addingAndRemovingAColumnKeepsPositionsAndTheSelectedDesign() {
        SimulatedBrowser facilitator = workshop(scenario(""), FlowStep.OPTIONS).press("Select: " + REPLICA);
        SimulatedBrowser participant = participant(facilitator, "Ines", FlowStep.DECISION)
                .press("State your position")
                .choose(REPLICA)
                .fill("Your reason", "No cloud")
                .press("Save position");
        int revision = state(facilitator).inputs().revision();

        awaitDesigns(openOthers(facilitator).press("Assess: " + STRETCH));
        awaitDesigns(openOthers(facilitator).press("Assess: " + VOLUMES));
        awaitDesigns(facilitator.press("Remove: " + VOLUMES));

        assertThat(columns(facilitator)).containsExactly(AZURE, REPLICA, STRETCH);
        assertThat(facilitator.texts(".selected h2")).containsExactly(REPLICA);
        assertThat(state(facilitator).inputs().revision())
                .as("Records and rehearsals are current while the revision stays")
                .isEqualTo(revision);
        awaitText(goTo(facilitator, FlowStep.DECISION).press("Reveal positions"), "agrees.");
        awaitText(participant, "Your position is saved.");

        act(facilitator, state -> state.edit(_ -> scenario(", hosts: 4")));
        awaitText(participant, "Check your position.");
    }

    @Test
    void aNamedArchitectureIsStillJudgedFirst() {
        SimulatedBrowser browser = advisor(scenario(", architecture: stretchCluster"), FlowStep.OPTIONS);
        assertThat(browser.texts(".selected h2")).containsExactly(STRETCH);
        assertThat(browser.text()).contains("your choice");
        assertThat(browser.texts(".is-design .option-name").get(1)).contains(AZURE, "Recommended");

        awaitDesigns(browser.press("Return to the recommendation"));
        assertThat(browser.texts(".selected h2")).containsExactly(AZURE);
    }

    @Test
    void anArchitectureWithoutAssessSaysWhy() {

        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                        needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
                        have: {hosts: 3, sharedStorage: yes, secondSite: yes, roundTrip: 12ms, azure: no}
                        """), FlowStep.OPTIONS);
        assertThat(openOthers(browser).texts(".other-option-lines li"))
                .filteredOn(line -> line.startsWith(STRETCH))
                .singleElement()
                .asString()
                .contains("too far apart")
                .doesNotContain("Assess");
    }

    @Test
    void aDesignWithoutAColumnHasTheReasonOfTheRecord() {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario("""
                        needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
                        have: {hosts: 3, hostMemory: 256GB, vmMemory: 48GB, vmCount: 4, vmStorage: 1TB, windows: 2025,
                          sharedStorage: yes, secondSite: yes, secondSiteHosts: 3, secondSiteHostMemory: 256GB,
                          betweenSites: 1Gbit/s, roundTrip: 3ms, writes: 5MB/s}
                        target: {compare: [storageReplica, stretchCluster, siteRecovery]}
                        """), FlowStep.OPTIONS);
        openOthers(browser).press("Select: " + STRETCH);
        List<String> columns = columns(browser);
        String list = openOthers(browser).texts(".other-option-lines").getFirst();
        assertThat(new DecisionReasons(state(browser).summary(), 0).rejected())
                .filteredOn(option -> option.design().isPresent() && !columns.contains(option.name()))
                .isNotEmpty()
                .allSatisfy(option -> assertThat(list)
                        .contains(option.name() + ": " + option.reason().orElseThrow()));
    }

    private static SimulatedBrowser openOthers(SimulatedBrowser browser) {
        return browser.press(browser.texts("button").stream()
                .filter(text -> text.startsWith("Other options"))
                .findFirst()
                .orElseThrow());
    }

    private static List<String> columns(SimulatedBrowser browser) {
        return browser.texts(".is-design h2");
    }

    /// Returns a scenario whose recommendation is Unknown, because the link to Azure is not stated.
    private static Scenario scenario(String target) {
        return AnswerFixture.scenario("""
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {sharedStorage: yes, secondSite: no, azure: yes, writes: 5MB/s, vmMemory: 48GB, vmCount: 4,
              vmStorage: 1TB}
            target: {strategy: replace%s}
            """.formatted(target));
    }
}
