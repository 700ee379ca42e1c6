package io.faultline.planning.whatif.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignValueRow;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A stated write peak still counts if a group without a write rate of its own is not replicated.
@NullMarked
class ExemptGroupPeakTest {
    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String EXEMPT = "{ name: Test, match: 'SQL*', needs: { siteDisaster: exempt } }";

    @ParameterizedTest
    @CsvSource({"12, false", "15, true"})
    void theShareIsAConditionOnlyIfTheLinkDoesNotCarryAllVms(int peak, boolean conditional) {
        DesignResult design = design(peak);

        assertThat(design.requirement(Need.SITE_DISASTER).orElseThrow().state())
                .isEqualTo(conditional ? VerdictState.MET_IF : VerdictState.MET);
        assertThat(design.limits().stream().anyMatch(limit -> limit.rule().equals("DWL-001")))
                .isEqualTo(conditional);
    }

    @Test
    void theQuestionGetsTheShareAndItIsSimulated() {
        DesignResult design = design(25);

        assertThat(RecoveryValues.of(design).get(RecoveryOptions.PEAK)).contains("22.5");
        assertThat(DesignValueRow.of(design))
                .filteredOn(row -> row.key().equals("writes"))
                .singleElement()
                .matches(row -> row.omittedBecause().isEmpty());
    }

    @Test
    void someVmsNeedLessBandwidthThanAll() {
        assertThat(bandwidth(EXEMPT)).isEqualTo("177 Mbit/s");
        assertThat(bandwidth("")).isEqualTo("197 Mbit/s");
    }

    private static String bandwidth(String workloads) {
        return SizingFigures.of(environment(25, workloads), ASSESSOR).stream()
                .filter(figure -> figure.topic().equals("Replication bandwidth"))
                .flatMap(figure -> figure.value().stream())
                .findFirst()
                .orElseThrow();
    }

    private static DesignResult design(int peak) {
        return ASSESSOR.assess(environment(peak, EXEMPT).scenario()).recommended();
    }

    /// Nine tenths of the VMs are replicated over a link that carries 11.9 MB/s.
    private static Environment environment(int peak, String workloads) {
        return TestInventories.environment(TestInventories.cluster(3, 20), """
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { windows: 2022, sharedStorage: yes, azure: no, secondSite: yes, secondSiteHosts: 2,
                  secondSiteHostMemory: 256GB, betweenSites: 100Mbit/s, writes: %dMB/s, averageWrites: 300GB/day, peakDuration: 40m }
                workloads: [%s]
                """.formatted(peak, workloads));
    }
}
