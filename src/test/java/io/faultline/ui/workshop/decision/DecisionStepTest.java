package io.faultline.ui.workshop.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.analysis.RecordDraft;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class DecisionStepTest extends FlowFixture {

    private static Scenario cluster(String rto) {
        return AnswerFixture.scenario("""
            needs: { unplannedHostFailure: { rto: RTO } }
            have: { windows: 2025, datacenterEdition: yes, hosts: 3, hostMemory: 256GB, vmCount: 2, vmMemory: 16GB,
              vmStorage: 40GB, sharedStorage: yes, oneCluster: yes, witness: yes }""".replace("RTO", rto));
    }

    DecisionStepTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theAdvisorHasARunbookAndAPreviewButNoPositions() {
        SimulatedBrowser page = advisor(cluster("10m"), FlowStep.DECISION);

        awaitText(page, "Nothing to buy", "not checked", "Passed in simulation");
        assertThat(page.text()).doesNotContain("Positions", "total", "Rehearsal passed", "is not met");
        awaitText(page.press("Preview PDF"), "Decision record, unversioned", "Print or save as PDF");
        awaitText(
                page.press("‹ Back to the decision").press("Rehearse: Failover after a host failure"),
                "Continue as a guest");
    }

    @Test
    void aFailedRequirementAndMissingRequirementsAreShown() {
        awaitText(advisor(cluster("1s"), FlowStep.DECISION), "Host failure is not met.");
        assertThat(advisor(AnswerFixture.scenario("needs: {}"), FlowStep.DECISION)
                        .text())
                .contains("no requirements")
                .doesNotContain("Purchases");
    }

    @Test
    void aPreviewKeepsPositionsHiddenAndARecordRevealsThem() {
        SimulatedBrowser page = workshop(cluster("10m"), FlowStep.DECISION);
        SimulatedBrowser ines = takePosition(
                page, "Ines", PositionsCard.designNames(state(page)).getFirst(), "It fits");
        takePosition(page, "Priya", "None of these", "<b>Nobody</b> is on call");
        awaitText(page, "2 of 2, still hidden");
        awaitText(page.press("Actions (0)").fill("Action", "Hire").press("Add action"), "the owner");
        page.fill("Owner", "Marc").press("Add action").press("Close");

        awaitText(page.press("Preview PDF"), "unversioned", "Hire");
        assertThat(page.text() + ines.text()).doesNotContain("is on call", "objects to", "Records (");
        awaitText(page.press("Record the decision").press("Record"), "Enter the rationale.");
        page.fill("Rationale", "We know it.")
                .press("Close")
                .press("Record the decision")
                .press("Record");

        awaitText(page, "Decision record, version 1", "We know it.", "It fits", "is on call", "Hire");
        assertThat(page.text())
                .containsSubsequence(
                        "Objections",
                        "Priya objects to all designs: “<b>Nobody</b> is on call”",
                        "Approved for the customer");
        awaitText(ines, "agrees.", "objects to all designs: “<b>Nobody</b> is on call”", "Records (1)");
        assertThat(ines.press("Actions (1)").text())
                .contains("Hire")
                .doesNotContain("Remove", "Add action", "Record the decision", "Rehearse");
        awaitText(ines.press("Close").press("Records (1)"), "Record, version 1");
    }

    @Test
    void aNewVersionStartsFromThePreviousRationaleAndNotes() {
        SimulatedBrowser page = workshop(PurchasesCardTest.NEW_HOSTS, FlowStep.DECISION);
        String decision = page.path();
        page.press("Record the decision")
                .fill("Rationale", "We know it.")
                .fill("Objections", "Too costly.")
                .fill("Decided by", "Tom Reed")
                .press("Record");
        awaitText(page, "Decision record, version 1");

        awaitDesigns(page.follow(decision)).press("Record the decision").press("Record");

        awaitText(page, "Decision record, version 2", "We know it.", "Too costly.", "Decided by Tom Reed");
    }

    @Test
    void positionsFollowTheSelectedDesignAndAreFlaggedWhenOutdated() {
        SimulatedBrowser page = workshop(PurchasesCardTest.NEW_HOSTS, FlowStep.DECISION);
        int column = ComparedDesigns.of(state(page).summary().designs(), 0, false)
                .columns()
                .get(1);
        String other = PositionsCard.designNames(state(page)).get(column);
        SimulatedBrowser ines = takePosition(page, "Ines", other, "Faster");
        awaitText(page, "1 of 1");

        awaitText(
                page.press("Reveal positions"),
                "prefers " + other + ": “Faster”",
                "next record will include 1 objection");
        awaitText(act(page, state -> state.select(column)).fill("Currency", "EUR"), "agrees.");
        ines.press("Change your position").fill("Your reason", "Still typing");
        act(page, state -> state.edit(_ -> cluster("10m")));

        awaitText(page, "(earlier design) (before the last change): “Faster”");
        awaitText(awaitDesigns(ines), "Check your position.");
        awaitText(ines.press("Save position"), "Select a design.");
        ines.choose("None of these").press("Save position");
        awaitText(page, "objects to all designs: “Still typing”");
    }

    @Test
    void aPositionFollowsItsKeyAndNotItsLabel() {
        SimulatedBrowser page = workshop(cluster("10m"), FlowStep.DECISION);
        SimulatedBrowser ines = participant(page, "Ines", FlowStep.DECISION);
        String key = DesignKey.of(state(page).selectedDesign().orElseThrow()).text();
        act(
                ines,
                state -> state.change(c -> c.services()
                        .participation()
                        .takePosition(c.id(), c.browser(), state.inputs().revision(), "Reworded", key, "Fits")));
        awaitText(page, "1 of 1");

        awaitText(page.press("Reveal positions"), "agrees.");
        assertThat(ines.press("Change your position").press("Save position").text())
                .doesNotContain("Select a design.");
        awaitText(page.press("All positions"), "agrees: “Fits”", "Start new round");
    }

    @Test
    void nothingIsRecordedIfTheInputsChangeWhileWaiting() {
        SimulatedBrowser page = workshop(cluster("10m"), FlowStep.DECISION);
        List<RecordDraft> used = new ArrayList<>();
        act(page, state -> {
            var evidence = new EvidenceProgress(state);
            UI.getCurrent().add(evidence);
            evidence.gather((draft, _) -> used.add(draft));
            state.edit(_ -> cluster("20m"));
        });

        awaitText(awaitSimulation(page), "have changed. Check the design");
        assertThat(used).isEmpty();
    }

    private SimulatedBrowser takePosition(SimulatedBrowser facilitator, String name, String design, String reason) {
        return participant(facilitator, name, FlowStep.DECISION)
                .press("State your position")
                .choose(design)
                .fill("Your reason", reason)
                .press("Save position");
    }
}
