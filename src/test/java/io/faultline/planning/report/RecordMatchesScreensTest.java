package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.DecisionChanges;
import io.faultline.testing.SharedAssessments;
import io.faultline.testing.TestOutcomes;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RecordMatchesScreensTest {
    private static final String SCENARIO = """
            needs: {unplannedHostFailure: {rto: 10m}}
            have: {hosts: 3, sharedStorage: yes, hostMemory: 256GB, vmMemory: 600GB, vcpus: 60, vmStorage: 4TB}
            """;

    @Test
    void onlyAPurchaseThatWasNotAskedForIsMetIf() {
        Report replaced = DecisionReportTest.report(SCENARIO + "target: {strategy: replace}");
        Report upgraded = DecisionReportTest.report(SCENARIO);

        for (String section : List.of("Results", "Requirements and results", "Options")) {
            assertThat(DecisionReportTest.rows(replaced, section).getFirst().verdict())
                    .contains(VerdictState.MET);
            assertThat(DecisionReportTest.rows(upgraded, section).getFirst().verdict())
                    .contains(VerdictState.MET_IF);
        }
        assertThat(replaced.summary().toString() + replaced.details()).doesNotContainIgnoringCase("met if");
        assertThat(DecisionReportTest.rows(replaced, "Options").getFirst().cells())
                .hasSize(4)
                .endsWith("1 requirement met (calculated)");
    }

    @Test
    void theTitleAndTheOptionsHaveTheNamesOfTheScreens() {
        Report report = DecisionReportTest.report(SCENARIO);
        List<DesignResult> screens =
                AssessmentSummary.of(assess(SCENARIO).allDesigns()).designs();

        assertThat(report.title()).isEqualTo(screens.getFirst().name());
        assertThat(DecisionReportTest.rows(report, "Options"))
                .map(row -> row.cells().getFirst().replace(" (selected)", ""))
                .isEqualTo(screens.stream().map(DesignResult::name).toList());
    }

    @Test
    void theSweepOfAnotherOptionCountsInItsRow() {
        Environment environment = TestInventories.environment(
                TestInventories.cluster(3, 66), "needs: {unplannedHostFailure: {rto: 1h}}\nhave: {sharedStorage: yes}");
        var lost = TestOutcomes.vm("VM", "", Optional.empty(), Duration.ZERO, "", VmOutcome.Target.MISSED, "");
        var failure =
                new FailureResult(new SingleFailure(SingleFailure.Kind.HOST, "esx1"), List.of(lost), List.of(), "");
        var findings = TestReports.findings(environment, List.of(), List.of(), List.of());
        List<DesignResult> designs =
                new ArrayList<>(SharedAssessments.of(environment.scenario()).allDesigns());
        designs.set(1, designs.get(1).withSweep(List.of(failure)));

        Report report = TestReports.write(
                environment.scenario(),
                designs,
                0,
                Optional.empty(),
                List.of(),
                Optional.of(findings),
                DecisionNotes.NONE);

        assertThat(DecisionReportTest.rows(report, "Options"))
                .map(row -> row.verdict().orElseThrow())
                .startsWith(VerdictState.MET_IF, VerdictState.NOT_MET);
    }

    @Test
    void theSummaryHasTheVerdictsOfTheScreens() {
        Assessment replaced = assess(SCENARIO + "target: replace");

        assertThat(AdviceSummary.write(replaced)).doesNotContain("Met if");
        assertThat(replaced.recommended().state()).isEqualTo(VerdictState.MET_IF);
        assertThat(AdviceSummary.write(assess(SCENARIO))).contains("failure: Met if");
    }

    @Test
    void aLinkRecordsTheShownVerdictAndAcceptsThatOfAnEarlierRelease() {
        DesignResult replaced = assess(SCENARIO + "target: replace").recommended();
        Decision now = Decision.of(replaced, LocalDate.of(2026, 12, 3));
        Function<VerdictState, List<String>> changesSince = state -> new DecisionChanges(
                        new Decision(
                                now.design(),
                                now.key(),
                                Map.of(Need.UNPLANNED_HOST_FAILURE, state),
                                "",
                                "",
                                "",
                                now.on(),
                                now.review(),
                                Map.of()),
                        Optional.of(now))
                .verdicts(replaced);

        assertThat(now.verdicts()).containsValue(VerdictState.MET).hasSize(1);
        assertThat(changesSince.apply(VerdictState.MET_IF)).isEmpty();
        assertThat(changesSince.apply(VerdictState.UNKNOWN)).hasSize(1);
    }

    @Test
    void aStatedLackOfASecondSiteIsListedAlsoForNewHosts() {
        String unstated = SCENARIO + "target: replace";
        String stated = unstated.replace("have: {", "have: {secondSite: no, ");

        assertThat(ReportMarkdown.write(DecisionReportTest.report(stated)))
                .containsIgnoringCase("Second site available | no | Given");
        assertThat(ReportMarkdown.write(DecisionReportTest.report(unstated))).doesNotContain("Second site available");
    }

    private static Assessment assess(String yaml) {
        return SharedAssessments.of(TestReports.scenario(yaml));
    }
}
