package io.faultline.planning.assessment.compliance;

import static io.faultline.planning.result.compliance.ComplianceState.COMPLIES;
import static io.faultline.planning.result.compliance.ComplianceState.VIOLATES;
import static io.faultline.planning.result.compliance.ComplianceState.WAIVED;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the limits of a policy do to the designs.
@NullMarked
@Tag("long")
class DesignComplianceTest {

    private static final String SIZES =
            "hostMemory: 256GB, vmCount: 30, vmMemory: 400GB, vmStorage: 3TB, windows: 2025";
    private static final String POOL =
            "needs: {unplannedHostFailure: yes}\nhave: {hosts: 3, sharedStorage: no, localDrives: yes,"
                    + " capacityDrives: 4, capacityDriveSize: 4TB, " + SIZES + "}\n";
    private static final String SAN =
            "needs: {unplannedHostFailure: {rto: 1h}}\nhave: {hosts: 3, oneCluster: yes, sharedStorage: yes, witness: yes, "
                    + SIZES + "}\n";

    private static Assessment assess(String yaml) {
        return SharedAssessments.of(Scenario.of("test", "format: faultline/scenario/1\n" + yaml));
    }

    private static ComplianceRow row(DesignResult design, String key) {
        return design.compliance().find(key).orElseThrow();
    }

    @Test
    void aPurchaseThatThePolicyCausesNamesItsLimit() {
        Assessment assessment = assess(POOL + "policy: {minimumS2dNodes: 4}");
        ComplianceRow nodes = row(assessment.recommended(), "minimumS2dNodes");

        assertThat(assess(POOL).recommended().design().get(ScenarioField.HOSTS)).isEqualTo(3);
        assertThat(assessment.recommended().design().get(ScenarioField.HOSTS)).isEqualTo(4);
        assertThat(nodes.state()).isEqualTo(COMPLIES);
        assertThat(nodes.changes()).singleElement().asString().contains("4 in total");
        assertThat(AdviceSummary.write(assessment).replaceAll("\\s+", " "))
                .contains(nodes.title(), nodes.state().title(), nodes.changes().getFirst());
    }

    @Test
    void noDesignContainsAForbiddenArchitecture() {
        assertThat(assess(POOL).recommended().hasPool()).isTrue();
        assertThat(assess(POOL + "policy: {forbiddenArchitectures: [s2dCluster]}")
                        .designs())
                .isNotEmpty()
                .allSatisfy(design -> {
                    assertThat(design.hasPool()).isFalse();
                    assertThat(design.state()).isNotEqualTo(VerdictState.NOT_MET);
                    assertThat(row(design, "forbiddenArchitectures").state()).isEqualTo(COMPLIES);
                });
        assertThat(assess(SAN + "policy: {forbiddenArchitectures: [sharedStorageCluster]}")
                        .recommended()
                        .hasPool())
                .isTrue();
    }

    @Test
    void sitesThatAreTooFarApartForThePolicyFormNoCluster() {
        String sites = """
                needs: {siteDisaster: {rpo: 0s, rto: 10m}}
                have: {hosts: 3, sharedStorage: yes, secondSite: yes, betweenSites: 10Gbit/s, roundTrip: 3ms, %s}
                """.formatted(SIZES);
        DesignResult tooFar = assess(sites + "policy: {maximumRoundTrip: 2ms}").recommended();

        assertThat(assess(sites + "policy: {maximumRoundTrip: 3ms}")
                        .recommended()
                        .technologies())
                .contains(Technology.STRETCHED_CLUSTER);
        assertThat(tooFar.technologies()).doesNotContain(Technology.STRETCHED_CLUSTER);
        assertThat(tooFar.choice().orElseThrow().others())
                .map(other -> other.reason().rule())
                .contains("DPO-009");
    }

    @Test
    void thePolicyTightensSelectedTargetsAndAddsNoRequirement() {
        Assessment assessment =
                assess(SAN + "policy: {needs: {unplannedHostFailure: {rto: 4m}, siteDisaster: {rpo: 15m}}}");
        DesignResult design = assessment.recommended();

        assertThat(design.requirements())
                .singleElement()
                .satisfies(
                        verdict -> assertThat(verdict.demand().rto().optional()).contains(Duration.ofMinutes(4)));
        assertThat(assessment
                        .scenario()
                        .demand(Need.UNPLANNED_HOST_FAILURE)
                        .rto()
                        .optional())
                .contains(Duration.ofHours(1));
        assertThat(row(design, "unplannedHostFailure").state()).isEqualTo(COMPLIES);
        assertThat(row(design, "siteDisaster").state()).isEqualTo(VIOLATES);
        assertThat(AdviceSummary.write(assessment))
                .contains(design.compliance().violation().orElseThrow());
    }

    @Test
    void nothingIsBoughtForWaivedSpareHosts() {
        DesignResult enforced = assess(SAN + "policy: {spareHosts: 2}").recommended();
        DesignResult waived =
                assess(SAN + "policy: {spareHosts: 2}\noff: [DPO-001]").recommended();

        assertThat(row(enforced, "spareHosts").state()).isEqualTo(COMPLIES);
        assertThat(row(enforced, "spareHosts").changes()).isNotEmpty();
        assertThat(row(waived, "spareHosts").state()).isEqualTo(WAIVED);
        assertThat(waived.changes()).isEqualTo(assess(SAN).recommended().changes());
        assertThat(waived.state()).isEqualTo(assess(SAN).recommended().state());
    }
}
