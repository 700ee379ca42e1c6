package io.faultline.ui.workshop.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.whatif.quorum.QuorumOptions;
import io.faultline.planning.whatif.recovery.RecoveryOptions;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class WorkshopWhatIfTest extends DesignWhatIfFixture {

    private static final String LINK = RecoveryOptions.LINK.label();

    WorkshopWhatIfTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void participantsFollowThePageItsValuesAndItsFailuresUntilTheFacilitatorLeaves() {
        SimulatedBrowser facilitator = workshop(Founding.PAYROLL.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines = participant(facilitator, "Ines", FlowStep.OPTIONS);
        int revision = state(facilitator).inputs().revision();

        awaitSamePage(ines, openQuorum(facilitator));
        awaitSamePage(
                ines,
                facilitator.press(facilitator.attributes(".what-if-result button", "aria-label").stream()
                        .filter(name -> name.contains("HV01"))
                        .findFirst()
                        .orElseThrow()));
        assertThat(values(ines).all(QuorumOptions.FAIL)).containsExactly("HV01");
        awaitSamePage(ines, facilitator.press("RPO and RTO").fill(LINK, "50"));

        assertThat(facilitator.path()).matches("/workshops/\\d+/what-if");
        assertThat(state(facilitator).inputs().revision())
                .as("no recalculation")
                .isEqualTo(revision);
        assertThat(values(facilitator.open(facilitator.path()))).isEqualTo(values(ines));

        goTo(facilitator, FlowStep.DECISION);
        ines.await(() -> assertThat(ines.texts(".option-result")).isNotEmpty());
    }

    @Test
    void aParticipantsOwnChangesLastUntilTheFacilitatorsNext() {
        SimulatedBrowser facilitator = workshop(Founding.PAYROLL.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines = participant(openRecovery(facilitator), "Ines", FlowStep.OPTIONS);
        awaitSamePage(awaitDesigns(ines.open(ines.path())), facilitator);

        assertThat(ines.fill(LINK, "500").text()).doesNotContain(USE);
        act(facilitator, state -> state.change(context -> context.facilitation().rename(context.id(), "Birch")));
        ines.await(() -> assertThat(state(ines).name()).isEqualTo("Birch"));
        assertThat(values(ines).get(RecoveryOptions.LINK)).contains("500");
        assertThat(values(facilitator).get(RecoveryOptions.LINK)).contains("200");
        assertThat(ines.press(BACK).texts(".option-result")).isNotEmpty();

        awaitSamePage(ines, facilitator.fill(LINK, "400"));

        awaitDesigns(facilitator.press(USE));
        ines.await(() -> assertThat(state(ines).inputs().given().have().get(ScenarioField.BETWEEN_SITES))
                .contains(400_000_000L));
        ines.await(() -> assertThat(ines.texts(".option-result")).isNotEmpty());
    }

    @Test
    void aParticipantOnAnotherStepIsOfferedThePage() {
        SimulatedBrowser facilitator = workshop(Founding.PAYROLL.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines = participant(facilitator, "Ines", FlowStep.DECISION);

        openRecovery(facilitator);
        awaitText(ines, "The facilitator has opened the what-if page RPO and RTO.");
        assertThat(headline(ines)).isEmpty();
        awaitSamePage(ines.press("Show in Options"), facilitator);

        goTo(ines, FlowStep.DECISION);
        awaitSamePage(goTo(ines, FlowStep.OPTIONS), facilitator);
    }

    @Test
    void theAdvisorsPageContinuesInANewWorkshop() {
        SimulatedBrowser browser =
                openRecovery(awaitDesigns(newLearner("Consultant").open("/advisor?case=payroll")));
        browser.fill(LINK, "50").press("Invite").press("Create workshop");

        assertThat(browser.path()).startsWith("/workshops/");
        assertThat(values(browser).get(RecoveryOptions.LINK)).contains("50");
    }

    @Test
    void theNoticeSaysWhenTheInventoryOverridesAValue() {
        SimulatedBrowser browser = workshop(TestInventories.cluster(3, 6), FlowStep.OPTIONS);
        set(openQuorum(browser), QuorumOptions.NODES, "2").press(USE);
        assertThat(notice(browser)).containsSubsequence(": 2", "other values", ": 3");
    }

    private static void awaitSamePage(SimulatedBrowser participant, SimulatedBrowser facilitator) {
        participant.await(() -> assertThat(state(participant).whatIf())
                .isPresent()
                .isEqualTo(state(facilitator).whatIf()));
        assertThat(headline(participant)).isNotEmpty().isEqualTo(headline(facilitator));
    }

    @Test
    void aPageThatWasLeftWithTheWorkshopDoesNotReplaceOptions() {
        SimulatedBrowser facilitator = workshop(Founding.PAYROLL.scenario(), FlowStep.OPTIONS);
        String options = facilitator.path();
        String page = openRecovery(facilitator).path();
        assertThat(headline(awaitDesigns(facilitator.open("/workshops").open(page))))
                .isNotEmpty();
        assertThat(headline(awaitDesigns(facilitator.open("/workshops").open(options))))
                .isEmpty();
    }
}
