package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.fabric.Witness;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.analysis.DesignKey;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class PlanCompletionTest {

    private static final String NEEDS = "plannedHostMaintenance: yes, unplannedHostFailure: yes";
    private static final String CLUSTER =
            "hosts: 4, sharedStorage: yes, hostMemory: 256GB, processors: ['Intel Xeon E5-2680 v4'], vmMemory: ";

    @Test
    void aClusterWithoutAWitnessGetsOneButTheAnswerKeyStays() {
        Assessment assessment = Assessments.assess(NEEDS, CLUSTER + "200GB, witness: no");

        assertThat(assessment.recommended().design().witness()).contains(Witness.Kind.CLOUD);
        assertThat(assessment.recommended().state())
                .isEqualTo(assessment.withoutPurchases().state());
        assertThat(assessment.withoutPurchases().changes()).isEmpty();
        assertThat(assessment.allDesigns()).isEqualTo(assessment.designs());
        assertThat(DesignKey.of(assessment.recommended())).isEqualTo(DesignKey.of(assessment.withoutPurchases()));
    }

    @Test
    void aWitnessThatMayExistIsNotReplaced() {
        assertThat(Assessments.assess(NEEDS, CLUSTER + "200GB").recommended().changes())
                .isEmpty();
    }

    @Test
    void anEmptySecondSiteIsSizedAndOneWithStorageIsAskedAbout() {
        String needs = NEEDS + ", siteDisaster: {rpo: 4h, rto: 8h}";
        String have = CLUSTER + "600GB, secondSite: yes, azure: no, writes: 1MB/s, betweenSites: 1Gbit/s";
        assertThat(Assessments.assess(needs, have + ", secondSiteStorage: 20TB")
                        .recommended()
                        .questions())
                .map(Check::text)
                .anyMatch(question -> question.contains("If it has none"));
        assertThat(Assessments.assess(needs, have + ", secondSiteCapacity: no")
                        .recommended()
                        .changes())
                .map(Change::text)
                .contains("Provide 2 hosts of 384 GB at the second site");
        assertThat(Assessments.assess(needs, have).recommended().changes())
                .map(Change::text)
                .contains("Provide 2 hosts of 384 GB at the second site");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "target: extend", "target: {strategy: extend, processor: Intel Xeon Gold 6434}"})
    void addedHostsAreCurrentAndNeedCompatibilityMode(String target) {
        String text = "format: faultline/scenario/1\nneeds: {" + NEEDS + "}\nhave: {" + CLUSTER
                + "900GB, buy: [hosts]}\n" + target;
        DesignResult design =
                Assessments.ASSESSOR.assess(Scenario.of("test.yaml", text)).recommended();

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.changes()).map(Change::kind).contains(ChangeKind.PROCESSOR_COMPATIBILITY);
        assertThat(PurchaseList.of(design.design(), design.changes()).getFirst().specification())
                .contains("Intel")
                .doesNotContain("E5-2680", "Broadwell");
    }
}
