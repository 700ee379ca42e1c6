package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A procedure leaves no replication backlog that would make a later failure worse than the record's worst case.
@NullMarked
@Tag("long")
class RunbookDataLossTest {
    private static final Pattern LOSS = Pattern.compile("data loss (?:(\\d+) min)? ?(?:(\\d+) s)? ?\\(RPO");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        unplannedHostFailure: { rpo: 15m, rto: 2h }                             | 9 | 2799 | 11
        unplannedHostFailure: { rpo: 15m, rto: 2h }                             | 5 | 1150 | 12
        unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } | 3 | 786  | 7
        """)
    void thePrintedDataLossIsWithinTheCalculatedWorstCase(String needs, int vms, int gigabytes, int writes) {
        Scenario scenario = Scenario.of("test.yaml", """
        format: faultline/scenario/1
        needs: { %s }
        have: { vmCount: %s, vcpus: %s, vmMemory: %sGB, vmStorage: %sGB, writes: %sMB/s, domain: yes, growthPercent: 10 }
        target: replace
        """.formatted(needs, vms, vms * 3, vms * 12, gigabytes, writes));
        DesignResult design = SharedAssessments.of(scenario).recommended();
        long worst = design.requirements().stream()
                .mapToLong(verdict -> verdict.expected().orElseThrow().rpo().toSeconds())
                .max()
                .orElseThrow();

        assertThat(RunbookRun.complete(scenario, design, ProductLimits.shipped()).procedures().stream()
                        .flatMap(procedure -> procedure.targets().stream())
                        .filter(target -> target.text().contains("(RPO"))
                        .map(target -> LOSS.matcher(target.text())
                                .results()
                                .findFirst()
                                .orElseThrow())
                        .map(loss -> 60 * number(loss, 1) + number(loss, 2)))
                .isNotEmpty()
                .allMatch(seconds -> seconds <= worst);
    }

    private static long number(MatchResult match, int group) {
        return match.group(group) == null ? 0 : Long.parseLong(match.group(group));
    }
}
