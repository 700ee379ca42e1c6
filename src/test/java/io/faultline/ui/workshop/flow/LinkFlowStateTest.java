package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

class LinkFlowStateTest extends FlowFixture {

    private static final UnitPrices PRICES = AnswerFixture.scenario("needs: {}\nprices: { currency: CHF, host: 14000 }")
            .prices();

    LinkFlowStateTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void goingBackToAStepKeepsLaterEdits() {
        SimulatedBrowser browser =
                goTo(awaitSimulation(advisor("case=host-failure", FlowStep.TODAY)), FlowStep.REQUIREMENTS);
        String earlier = browser.path();
        act(goTo(browser, FlowStep.OPTIONS), state -> state.edit(scenario -> scenario.withName("Lyon")));

        assertThat(state(browser.follow(earlier)).inputs().given().name()).isEqualTo("Lyon");
        assertThat(state(browser.follow("/advisor?case=host-failure")).inputs().given())
                .isEqualTo(Founding.HOST_FAILURE.scenario());
    }

    @ParameterizedTest
    @CsvSource({
        "'', requirements",
        "?edit, requirements",
        "?case=no-san&edit, requirements",
        "?case=no-san, options",
        "?case=no-san&step=decision, decision",
        "?case=no-san&step=unknown, options"
    })
    void aLinkOpensAtItsStepWithoutAnAccount(String query, String step) {
        assertThat(state(newBrowser().open("/advisor" + query)).section()).isEqualTo(step);
    }

    @Test
    void aDamagedLinkIsExplained() {
        assertThat(newBrowser().open("/advisor?s=no-scenario").text())
                .contains("The scenario in this link cannot be read.", "Check that the whole link was copied.");
    }

    @Test
    void aLinkSaysWhenItsDesignIsNoLongerProposed() {
        assertThat(advisor("case=no-san&k=BACKUP", FlowStep.OPTIONS).text()).contains("names an earlier design");
        assertThat(advisor("case=no-san&d=no-purchases", FlowStep.OPTIONS).text())
                .doesNotContain("earlier design");
    }

    @Test
    void anAnswerIsMarkedOutdatedUntilTheLastEditIsAssessed() {
        SimulatedBrowser browser = advisor("case=host-failure", FlowStep.REQUIREMENTS);
        String pending = browser.onView(FlowFrame.class, frame -> {
            FlowState state = frame.state().orElseThrow();
            state.edit(scenario -> scenario.with("hosts", "5"));
            state.edit(scenario -> scenario.with("hosts", "6"));
            assertThat(state.isOutdated()).isTrue();
            return frame.getClassName();
        });

        assertThat(pending).contains("outdated");
        assertThat(awaitDesigns(browser).text()).doesNotContain("Outdated");
        assertThat(state(browser).designs().orElseThrow().inputs().given())
                .isEqualTo(Founding.HOST_FAILURE.scenario().with("hosts", "6"));
    }

    @Test
    void anInvalidEditIsRefusedAndChangesNothing() {
        act(advisor("case=host-failure", FlowStep.REQUIREMENTS), state -> {
            assertThat(state.edit(scenario -> scenario.with("hosts", "many"))).isPresent();
            assertThat(state.inputs().given()).isEqualTo(Founding.HOST_FAILURE.scenario());
        });
    }

    @Test
    void theLinkKeepsPricesAndSelection() {
        assertEntriesKept(
                newBrowser().open(goTo(advisorWithEntries(), FlowStep.DECISION).path()));
    }

    @Test
    void invitingAsAGuestKeepsEverything() {
        SimulatedBrowser browser = advisorWithEntries()
                .press("Invite")
                .press("Continue as a guest")
                .press("Create workshop");

        assertThat(browser.path()).matches("/workshops/\\d+/options-invite");
        assertThat(awaitDesigns(browser).texts(".option-result")).isNotEmpty();
        assertThat(browser.text()).contains("Nobody has joined yet.");
        assertEntriesKept(browser);
    }

    @Test
    void aFacilitatorIsAskedForAPassword() {
        SimulatedBrowser browser = act(advisorWithEntries(), state -> state.convertToWorkshop("import"))
                .press("Sign in to facilitate");

        assertThat(browser.text()).contains("For instructors.", "Join with a class code");
    }

    @Test
    void signingInReturnsToTheScenario() {
        SimulatedBrowser browser = act(advisorWithEntries(), state -> state.convertToWorkshop("import"))
                .press("Sign in to facilitate")
                .follow("/join?code=" + classCode())
                .fill("Your name", "Marc")
                .press("Join")
                .press("I have written it down")
                .press("Create workshop");

        assertThat(browser.path()).matches("/workshops/\\d+/import");
        assertEntriesKept(browser);
    }

    @Test
    void anEmptyAdvisorBecomesAWorkshopWithTheDefaultRequirements() {
        SimulatedBrowser browser = newLearner("Ines").open("/advisor");
        assertThat(browser.text()).doesNotContain("Assign to a class");
        assertThat(browser.press("Invite").press("Create workshop").text()).contains("the workshop name");

        browser.fill("Workshop name", "Lyon").press("Create workshop");
        assertThat(state(browser).inputs().given().wanted())
                .containsExactly(Need.PLANNED_HOST_MAINTENANCE, Need.UNPLANNED_HOST_FAILURE);
    }

    private SimulatedBrowser advisorWithEntries() {
        return act(advisor("case=site-disaster", FlowStep.OPTIONS), state -> {
            state.select(1);
            state.selectFailure("site");
            assertThat(state.edit(scenario -> scenario.withPrices(PRICES))).isEmpty();
            assertThat(state.isOutdated()).as("prices repeat no calculation").isFalse();
        });
    }

    private static void assertEntriesKept(SimulatedBrowser browser) {
        act(awaitDesigns(browser), state -> {
            assertThat(state.inputs().given())
                    .isEqualTo(Founding.SITE_DISASTER.scenario().withPrices(PRICES));
            assertThat(state.selectedIndex()).isEqualTo(1);
            assertThat(state.failure()).isEqualTo("site");
        });
    }

    @Test
    void theFirstEditOfAnEmptyAdvisorIsAssessed() {
        SimulatedBrowser browser =
                act(newBrowser().open("/advisor"), state -> state.edit(_ -> Founding.HOST_FAILURE.scenario()));

        assertThat(awaitDesigns(browser).text()).contains("Recommended").doesNotContain("Not calculated yet");
    }
}
