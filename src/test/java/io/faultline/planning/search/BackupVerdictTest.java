package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.assess;
import static io.faultline.planning.search.Assessments.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class BackupVerdictTest {
    private static final String OFFICE =
            "hosts: 1, vmCount: 3, vmMemory: 32GB, vmStorage: 25TB, restoreHosts: yes, buy: nothing, ";
    private static final String FIVE_DAYS = "siteDisaster: { rpo: 24h, rto: 5d }";

    @Test
    void anUntestedRestoreIsAConditionWithItsRateAndHasNoRto() {
        Assessment assessment = assess(FIVE_DAYS, OFFICE + "backupInterval: 24h");
        DesignResult design = assessment.recommended();
        String summary = AdviceSummary.write(assessment).replaceAll("\\s+", " ");
        var json = AssessmentJson.of(assessment);
        String record = ReportMarkdown.write(TestReports.write(
                assessment.scenario(),
                assessment.designs(),
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                DecisionNotes.NONE));

        assertThat(summary).contains("a restore takes at most 119 h", "RPO about 24 h (target 24 h), RTO not measured");
        assertThat(design.byNeed().getFirst().figure()).isEqualTo("RPO about 24 h, RTO not measured");
        assertThat(json.at("/designs/0/requirements/0/expected/rto").isNull()).isTrue();
        assertThat(json.at("/designs/0/requirements/0/restoreTest/bytesPerSecond")
                        .asLong())
                .isEqualTo(Math.ceilDiv(25L << 40, 119 * 3_600));
        assertThat(summary + json + record).doesNotContain("4 d 23 h 15 min", "4d23h15m", "119h15m");
    }

    @ParameterizedTest
    @CsvSource({"restoreTime: 8h, 495", "restoreRate: 1TB/h, 1515"})
    void aMeasuredRestoreHasAnRto(String measured, long minutes) {
        DesignResult design =
                assess(FIVE_DAYS, OFFICE + "backupInterval: 24h, " + measured).recommended();

        assertThat(design.changes()).isEmpty();
        assertThat(design.limits()).map(Check::rule).containsExactly("DTG-006");
        assertThat(design.requirements().getFirst().restoreTest()).isEmpty();
        assertThat(design.requirements().getFirst().rto().orElseThrow().value()).isEqualTo(Duration.ofMinutes(minutes));
    }

    @Test
    void aNightlyBackupMeetsAnRpoOfADayAndNoShorterOne() {
        String have = OFFICE + "backupInterval: 24h, restoreTime: 8h";
        DesignResult design = assess(FIVE_DAYS, have).recommended();

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.limits())
                .map(Check::text)
                .singleElement()
                .asString()
                .contains("loses up to 4 min more (at an assumed 1 Gbit/s)");
        assertThat(assess("siteDisaster: { rpo: 25h, rto: 5d }", have)
                        .recommended()
                        .state())
                .isEqualTo(VerdictState.MET);
        assertThat(changes(assess("siteDisaster: { rpo: 1439m, rto: 5d }", have).recommended()))
                .containsExactly("Back up the VMs to another location every 12 h");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anRpoThatRestsOnAnAssumedLinkNamesIt(boolean stated) {
        DesignResult design = assess(
                        FIVE_DAYS,
                        OFFICE + "backupInterval: 12h, restoreTime: 8h" + (stated ? ", backupLink: 1Gbit/s" : ""))
                .recommended();

        assertThat(design.requirements().getFirst().rpo().orElseThrow().value()).isEqualTo(Duration.ofMinutes(722));
        assertThat(design.conditions())
                .map(DesignCondition::text)
                .filteredOn("Confirm that the backup link has at least 1 Gbit/s."::equals)
                .hasSize(stated ? 0 : 1);
    }
}
