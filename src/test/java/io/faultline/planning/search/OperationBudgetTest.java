package io.faultline.planning.search;

import static io.faultline.planning.search.ArchitectureChoiceTest.file;
import static io.faultline.planning.search.ArchitectureChoiceTest.scenario;
import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportText;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationBudgetTest {
    @ParameterizedTest
    @CsvSource({"8000, MET_IF", "8001, NOT_MET"})
    void aWorkloadBeyondOneClusterIsNotMetWithoutASearch(int vms, VerdictState state) {
        List<Integer> trials = new ArrayList<>();
        DesignResult design = ASSESSOR.assess(
                        scenario(
                                "unplannedHostFailure: yes",
                                "vcpus: 9000, vmMemory: 16TB, sharedStorage: yes, vmCount: " + vms,
                                ""),
                        (done, _) -> trials.add(done))
                .recommended();

        assertThat(design.state()).isEqualTo(state);
        assertThat(design.changes().isEmpty()).isEqualTo(state == VerdictState.NOT_MET);
        assertThat(trials).hasSizeLessThan(30);
    }

    @Test
    void anExhaustedBudgetGivesUnknownInEveryFormat() throws IOException {
        Assessment assessment = new Assessor(Advisor.shipped(), 20_000).assess(file("09", ""));

        assertThat(assessment.recommended().requirements())
                .hasSize(3)
                .allMatch(verdict -> verdict.state() == VerdictState.UNKNOWN);
        assertThat(Assessments.simulate(assessment.recommended()).design().state())
                .isEqualTo(VerdictState.UNKNOWN);
        assertThat(List.of(
                        AdviceSummary.write(assessment),
                        AssessmentJson.of(assessment).toString(),
                        ReportText.write(TestReports.write(
                                assessment.scenario(),
                                assessment.allDesigns(),
                                0,
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                DecisionNotes.NONE))))
                .allMatch(text -> text.contains("too large to assess"));
        assertThat(new Assessor(Advisor.shipped(), OperationBudget.DEFAULT_OPERATIONS / 100)
                        .assess(file("09", ""))
                        .recommended()
                        .state())
                .isEqualTo(VerdictState.MET_IF);
    }
}
