package io.faultline.ui.workshop.flow;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.flows.SimulatedBrowser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Follows an answer from its calculation to its record.
class AdvisorAnswerTest extends FlowFixture {

    AdvisorAnswerTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aCancelledAssessmentStaysOutdatedOnOtherStepsUntilItIsRestarted() {
        SimulatedBrowser browser = act(advisor("case=host-failure", FlowStep.OPTIONS), state -> {
            state.edit(_ -> Founding.STORAGE_MOVE.scenario());
            AnswerFixture.press(UI.getCurrent(), "Cancel assessment");
            state.goTo(FlowStep.DECISION);
        });

        assertThat(browser.text()).contains("The assessment was cancelled.", "Outdated", "Host failure");
        assertThat(awaitDesigns(browser.press("Restart assessment")).text())
                .doesNotContain("cancelled", "Outdated", "Host failure");
    }

    @Test
    void leavingThePageStopsItsAssessment() {
        act(advisor("case=host-failure", FlowStep.OPTIONS), state -> {
            state.edit(_ -> Founding.STORAGE_MOVE.scenario());
            CalculationStatus progress =
                    Screens.all(UI.getCurrent(), CalculationStatus.class).getFirst();
            assertThat(progress.isVisible()).isTrue();

            UI.getCurrent().navigate("workshops");
            assertThat(progress.isVisible()).isFalse();
        });
    }

    @Test
    void aValidAnswerClosesItsQuestion() {
        String question = "How many hosts are there at the primary site?";
        SimulatedBrowser browser = advisor(scenario("needs: { unplannedHostFailure: yes }"), FlowStep.OPTIONS);
        browser.press(browser.texts(".summary-count button").getFirst());
        browser.press(browser.attributes(".open-items button", "aria-label").stream()
                .filter(label -> label.contains("many hosts"))
                .findFirst()
                .orElseThrow());

        assertThat(browser.fill("Hosts at the primary site", "many").text()).contains("Not saved.", question);
        assertThat(awaitDesigns(browser.fill("Hosts at the primary site", "3")).texts(".open-items li"))
                .isNotEmpty()
                .noneMatch(item -> item.contains(question));
    }

    @Test
    void theRequirementOfOneGroupIsEnoughForAnAnswer() {
        String yaml = "needs: {}\nworkloads: [{ name: Desks, needs: { unplannedHostFailure: yes } }]";

        assertThat(advisor(scenario(yaml), FlowStep.OPTIONS).texts(".option-result"))
                .isNotEmpty();
    }

    @Test
    void theRecordKeepsTheConfigurationThatALinkNames() {
        String link = ScenarioLink.of(scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, noExternalSan: yes }
                have: { vmCount: 12, vcpus: 48, vmMemory: 600GB, vmStorage: 4TB }"""));
        SimulatedBrowser browser = advisor("d=smaller-hosts&s=" + link, FlowStep.DECISION);
        awaitText(browser.press("Record the decision"), "Save as Markdown")
                .fill("Rationale", "Nobody is there at night.")
                .fill("Decided by", "Ada and Grace");

        assertThat(browser.texts("h1").getFirst()).isEqualTo("S2D cluster, smaller hosts");
        assertThat(browser.text()).contains("3 hosts (16 cores, 384 GB)");
        assertThat(new String(FileTransfers.download(browser, "Save as Markdown"), StandardCharsets.UTF_8))
                .contains(
                        "> Nobody is there at night.",
                        "Decided by Ada and Grace",
                        "Limiting resource",
                        "## Scenario file");
        awaitDesigns(browser.open(browser.attributes(".record .back", "href").getFirst()));
        assertThat(state(browser).selectedIndex()).isEqualTo(1);
    }
}
