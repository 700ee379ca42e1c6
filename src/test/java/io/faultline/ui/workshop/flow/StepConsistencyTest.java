package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;

/// Checks that the steps, the viewers and the record agree, or say where they differ.
class StepConsistencyTest extends FlowFixture {

    StepConsistencyTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aParticipantJoinsAtOptionsAndIsCalledBackBySelections() {
        SimulatedBrowser page = workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS);
        String invitation = "/invitation/"
                + state(page).workshop().orElseThrow().invitation().orElseThrow();
        SimulatedBrowser ines =
                newBrowser().open(invitation).fill("Your name", "Ines").press("Join");
        assertThat(state(ines).section()).isEqualTo("options");
        goTo(ines, FlowStep.DECISION);

        act(page, state -> state.selectFailure("HOST"));
        ines.await(() -> assertThat(ines.text()).contains("has selected a failure."));
        assertThat(state(ines.press("Show in Options")).section()).isEqualTo("options");
        assertThat(goTo(ines, FlowStep.TODAY).text()).doesNotContain("has selected");
        act(page, state -> state.select(1));
        ines.await(() -> assertThat(ines.text()).contains("has selected a design."));

        act(page, state -> state.change(context -> context.facilitation().reveal(context.id())));
        assertThat(state(ines.open(invitation)).section()).isEqualTo("decision");
    }

    @Test
    void decisionSaysWhatHasChangedSinceTheLatestRecord() {
        SimulatedBrowser page = workshop(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: yes }
                have: { vmCount: 2, vcpus: 8, vmMemory: 64GB, vmStorage: 100GB }
                target: replace
                prices: { currency: EUR, host: 900.5 }"""), FlowStep.DECISION);
        String decision = page.path();
        page.press("Record the decision").fill("Rationale", "It fits.").press("Record");
        page.await(() -> assertThat(page.text()).contains("Decision record, version 1"));

        assertThat(awaitDesigns(page.open(decision)).text()).doesNotContain("latest record");
        assertThat(page.fill("Currency", "CHF").text()).contains("The prices have changed since the latest record");
        assertThat(page.fill("Currency", "EUR").text()).doesNotContain("latest record");
        assertThat(act(page, state -> state.select(1)).text()).contains("The selected design has changed since");
        act(page, state -> state.edit(scenario -> scenario.with("growthPercent", "20")));
        assertThat(page.text()).contains("The inputs have changed since the latest record (version 1).");
    }

    @Test
    void figuresAreProvisionalWhileAQuestionIsOpenAndOptionsAsksIt() {
        SimulatedBrowser page = advisor(AnswerFixture.scenario("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 3, vmCount: 4, secondSite: yes, azure: no }"""), FlowStep.REQUIREMENTS);

        assertThat(page.text()).containsOnlyOnce("(provisional)");
        assertThat(goTo(page, FlowStep.DECISION).text()).containsOnlyOnce("(provisional)");
        assertThat(pressCell(goTo(page, FlowStep.OPTIONS), "Site failure", 0).text())
                .contains("Yes No Unknown");
        assertThat(advisor("case=host-failure", FlowStep.DECISION).text()).doesNotContain("provisional");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host-failure", "site-disaster", "no-san"})
    void theButtonCountsTheDesigns(String example) {
        SimulatedBrowser page = advisor("case=" + example, FlowStep.OPTIONS);
        int designs = page.texts(".option-result").size();

        assertThat(goTo(page, FlowStep.REQUIREMENTS).text())
                .contains(designs > 1 ? "Compare " + designs + " options" : "Show options");
    }

    @Test
    void aGroupWithItsOwnTargetHasItsOwnRow() {
        SimulatedBrowser page = advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 1h } }
                have: { hosts: 3, vmCount: 4, sharedStorage: yes }
                workloads:
                  - { name: Payroll, needs: { unplannedHostFailure: { rto: 10m } } }
                  - { name: Files }"""), FlowStep.OPTIONS);

        assertThat(page.texts(".row-header"))
                .startsWith("Host failure: Payroll RTO 10 min", "Host failure: Files, Other VMs RTO 1 h");
    }

    @Test
    void aStepIsTickedOnlyOnceItWasShown() {
        SimulatedBrowser page = advisor("case=host-failure", FlowStep.REQUIREMENTS);
        assertThat(page.texts(".is-done")).isEmpty();
        assertThat(goTo(page, FlowStep.DECISION).texts(".is-done")).containsExactly("2 Requirements");
    }

    @Test
    void theRationaleOfARecordIsOfferedAgainOnlyForItsDesign() {
        SimulatedBrowser page = workshop(Founding.SITE_DISASTER.scenario(), FlowStep.DECISION);
        String decision = page.path();
        page.press("Record the decision").fill("Rationale", "It fits.").press("Record");
        awaitText(page, "Decision record, version 1");
        awaitText(
                awaitDesigns(page.open(decision)).press("Record the decision").press("Record"),
                "Decision record, version 2",
                "It fits.");

        act(awaitDesigns(page.open(decision)), state -> state.select(1));
        assertThat(page.press("Record the decision").press("Record").text()).contains("Enter the rationale.");
    }

    @Test
    void aFrequencyNamesTheGroupsThatItIsFor() {
        SimulatedBrowser page = advisor(AnswerFixture.scenario("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { windows: 2025, hosts: 2, vmCount: 10, secondSite: yes, secondSiteHosts: 2,
                        secondSiteCapacity: no, azure: no, betweenSites: 1Gbit/s, writes: 5MB/s }
                workloads: [{ name: Orders, vms: 2, writes: 1MB/s, needs: { siteDisaster: { rpo: 2m } } }]
                target: { architecture: replicaPair }"""), FlowStep.OPTIONS);
        assertThat(page.texts(".is-pictured .selected"))
                .satisfiesExactly(
                        orders -> assertThat(orders).contains("30 s for Orders"),
                        others -> assertThat(others).doesNotContain("30 s"));
    }

    @Test
    void aRevokedParticipantIsNotCountedAndCanJoinAgainToChooseAmongTheColumns() {
        SimulatedBrowser page = workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS);
        int columns = page.texts(".option-result").size();
        participant(page, "Ines", FlowStep.DECISION);
        act(
                page,
                state -> state.change(context -> {
                    context.facilitation().revokeAccess(context.id());
                    context.facilitation().renewInvitation(context.id());
                }));

        SimulatedBrowser ines = participant(page, "Ines", FlowStep.DECISION).press("State your position");
        assertThat(ines.texts("vaadin-radio-button")).hasSize(columns + 1);
        awaitText(goTo(page, FlowStep.DECISION), "Positions taken: 0 of 1");
    }
}
