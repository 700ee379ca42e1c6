package io.faultline.planning.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.testing.SharedAssessments;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ExistingHardwareLabelTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "secondSite: no | other | Existing hardware with Site Recovery",
                "secondSite: no, azure: no | other | No purchases",
                "secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 128GB, azure: no | sqlServer | Existing hardware with a second instance"
            })
    void theLabelNamesWhatTheDesignAddsToTheHardware(String have, String kind, String label) {
        var assessment = SharedAssessments.of(Scenario.of("scenario.yaml", """
                format: faultline/scenario/1
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 3, hostMemory: 384GB, sharedStorage: yes, vmCount: 25, vmMemory: 600GB, %s }
                workloads: [{ name: ERP, kind: %s, vms: 2, memory: 64GB }]
                """.formatted(have, kind)));

        assertThat(assessment.withoutPurchases().label()).isEqualTo(label);
    }
}
