package io.faultline.ui.advisor.answer;

import static io.faultline.ui.advisor.AnswerFixture.press;
import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static io.faultline.ui.advisor.AnswerFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Scenario;
import io.faultline.report.text.AdviceText;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.link.DesignSelection;
import io.faultline.ui.advisor.link.Founding;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.report.SaveMarkdown;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = AnswerPageTest.class)
class AnswerPageTest extends BrowserlessTest {
    private final AnswerFixture fixture = new AnswerFixture();

    @Test
    void verdictsAreLabelledCalculatedUntilTheRunsFinish() {
        AnswerPage page = show(Founding.HOST_FAILURE.scenario());
        assertThat(textOf(page, RequirementsTable.class))
                .contains("RPO 0 s", "RTO 5 min", "Pending", "Met (calculated)");
        assertThat(textOf(page, DesignCard.class)).contains("1 met (calculated)");
        assertThat(markdown(page)).contains("Met (calculated)");

        fixture.simulate();

        assertThat(textOf(page, RequirementsTable.class))
                .contains("Worst of 20 runs")
                .contains("runsMetShow traceNot checked: vCPUs per core")
                .doesNotContain("Pending", "(calculated)");
        assertThat(textOf(page, DesignCard.class)).doesNotContain("(calculated)");
        assertThat(markdown(page)).doesNotContain("Met (calculated)");
        assertThat(textOf(page, SimulationStatus.class)).contains("Simulation finished.");
    }

    @Test
    void aStoppedSimulationKeepsTheLabelAndCanBeResumed() {
        AnswerPage page = show(Founding.STORAGE_MOVE.scenario());
        press(page, "Stop");
        fixture.simulate();
        assertThat(textOf(page, RequirementsTable.class)).contains("(calculated)");

        press(page, "Simulate");
        fixture.simulate();
        assertThat(textOf(page, RequirementsTable.class)).doesNotContain("(calculated)");
    }

    @Test
    void thresholdsAreThoseOfTheSelectedDesign() {
        Scenario scenario = Founding.SITE_DISASTER.scenario();
        AnswerPage page = show(scenario);
        assertThat(textOf(page, SensitivityPane.class)).contains("Calculating…");
        fixture.simulate();

        List<DesignCard> cards = Screens.all(page, DesignCard.class);
        Set<String> shown = new HashSet<>();
        for (int index = cards.size() - 1; index >= 0; index--) {
            press(cards.get(index), "Select");
            DesignSelection selection =
                    new DesignSelection(fixture.open(scenario).analysis(), index);
            assertThat(textOf(page, H1.class))
                    .isEqualTo(Pieces.unbroken(selection.design().recommendation()));
            assertThat(textOf(page, SensitivityPane.class))
                    .contains(selection.thresholds().orElseThrow().stream()
                            .map(AdviceText::condition)
                            .toList());
            shown.add(textOf(page, SensitivityPane.class));
        }
        assertThat(shown).hasSizeGreaterThan(1);
    }

    @Test
    void aThresholdOpensTheScenarioBeyondIt() {
        AnswerPage page = show(Founding.HOST_FAILURE.scenario());
        fixture.simulate();
        String before = textOf(page, Strip.class);

        press(page, "Show that case");

        assertThat(textOf(page, Strip.class)).isNotEqualTo(before);
        assertThat(textOf(page, RequirementsTable.class)).contains("(calculated)");
    }

    @Test
    void theSummaryWarnsOfAnUnknownProcessorAndJudgesCpuAndQuorum() {
        AnswerPage page = show(scenario("""
                needs: { unplannedHostFailure: yes }
                have: { hosts: 3, sharedStorage: yes, processors: 'Intel(R) Xeon(R) Gold 9999Z CPU' }"""));
        assertThat(textOf(page, RecommendationSummary.class))
                .containsSubsequence(
                        "Use Failover Clustering",
                        "Warning: ",
                        "9999Z",
                        "Host failure",
                        "CPU compatibility",
                        "QuorumMet");
    }

    @Test
    void valuesAreListedByOriginAndThoseNotSimulatedWithAReason() {
        assertThat(textOf(show(Founding.PAYROLL.scenario()), DesignValuesPane.class))
                .containsSubsequence(
                        "Proposed",
                        "Replication frequency30 s",
                        "Given",
                        "Hosts at the primary site3",
                        "Assumed",
                        "Number of VMs",
                        "Not simulated",
                        "Spare memory for one failed host");
    }

    @Test
    void withoutADesignNothingIsRecommended() {
        AnswerPage page =
                show(scenario("needs: { siteDisaster: { rpo: 0s, rto: 1s } }\nhave: { secondSite: no, azure: no }"));
        assertThat(textOf(page, RecommendationSummary.class)).contains("No design meets", "Not met");
        assertThat(Screens.all(page, DesignComparison.class)).singleElement().returns(false, Component::isVisible);
        assertThat(Screens.all(page, SensitivityPane.class)).singleElement().returns(false, Component::isVisible);
    }

    @Test
    void aScenarioWithoutRequirementsOffersTheForm() {
        Scenario scenario = scenario("needs: {}\nhave: { hosts: 3 }");
        press(show(scenario), "Edit scenario");
        assertThat(fixture.asked()).containsExactly(scenario);
        assertThat(fixture.running()).isZero();
    }

    @Test
    void manyWorkloadsWithOneResultShareARowBelowTheWorst() {
        AnswerPage page = show(scenario(IntStream.range(0, 30)
                .mapToObj(number -> "- { name: app" + number + ", memory: 4GB }\n")
                .collect(Collectors.joining(
                        "", """
                        needs: { unplannedHostFailure: { rto: 10m } }
                        have: { hosts: 3, sharedStorage: yes, spareMemoryForOneHost: yes }
                        workloads:
                        """, "- { name: strict, needs: { unplannedHostFailure: { rto: 1s } } }"))));
        assertThat(Screens.all(page, RequirementsTable.class)
                        .getFirst()
                        .getBody()
                        .getRows())
                .satisfiesExactly(
                        row -> assertThat(Screens.text(row)).contains("Host failure: strict", "Not met"),
                        row -> assertThat(Screens.text(row)).contains("Host failure: app0 and 29 more"));
        assertThat(textOf(page, DesignCard.class)).contains("Host failure: strict", "(31 in total)");
    }

    @Test
    void aFailedPartIsFailedInAllDesignsAndCanBeRestored() {
        AnswerPage page = show(Founding.SITE_DISASTER.scenario());
        List<DesignDiagram> diagrams = Screens.all(page, DesignDiagram.class);

        press(page, "Primary site");
        assertThat(diagrams)
                .hasSizeGreaterThan(1)
                .extracting(diagram -> diagram.getElement().getAttribute("data-lost"))
                .containsOnly("site");
        assertThat(textOf(page, DesignCard.class)).contains("All VMs go down.", "expected to recover");

        Screens.click(Screens.all(diagrams.getFirst(), NativeButton.class).getFirst());
        assertThat(diagrams)
                .extracting(diagram -> diagram.getElement().getAttribute("data-lost"))
                .containsOnly("");
    }

    private AnswerPage show(Scenario scenario) {
        return fixture.showAnswer(AnswerFixture.answered(scenario));
    }

    private static String markdown(AnswerPage page) {
        return Screens.all(page, SaveMarkdown.class).getFirst().text();
    }
}
