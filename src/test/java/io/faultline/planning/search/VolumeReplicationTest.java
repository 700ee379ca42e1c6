package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Technology;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.result.DesignResult;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class VolumeReplicationTest {

    private static final String SITES = """
            hosts: 3, oneCluster: yes, sharedStorage: yes, windows: 2022, hostMemory: 256GB, vmMemory: 200GB,
              secondSite: yes, secondSiteHosts: 3, secondSiteHostMemory: 256GB, roundTrip: 2ms, vmCount: 10,
              writes: 15MB/s, averageWrites: 200GB/day, peakDuration: 30m,\s""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            STRETCH_CLUSTER | 100Mbit/s | yes | nothing                         | DRP-001
            STRETCH_CLUSTER | 100Mbit/s | no  | [secondSite, datacenterEdition] | DRP-001
            STORAGE_REPLICA | 100Mbit/s | no  | [datacenterEdition]             | DRP-001
            STORAGE_REPLICA | 100Mbit/s | no  | [line, sharedStorage, drives]   | DPL-014
            """)
    void aRejectionNamesWhatMayNotBeBought(
            StandardArchitecture type, String link, String datacenter, String buy, String rule) {
        DesignResult design = Assessments.assess(
                        "siteDisaster: { rpo: 1h, rto: 4h }, unplannedHostFailure: yes",
                        SITES + "betweenSites: " + link + ", datacenterEdition: " + datacenter + ", buy: " + buy)
                .recommended();

        assertThat(design.choice().orElseThrow().others())
                .filteredOn(other -> other.name().type() == type)
                .extracting(other -> other.reason().rule())
                .containsExactly(rule);
    }

    @ParameterizedTest
    @CsvSource({"'', PT16M45S", "'failoverTime: 0s, ', PT15M45S", "'failoverTime: 5m, ', PT20M45S"})
    void storageReplicaTakesTheFailoverTime(String stated, Duration rto) {
        var verdict = Assessments.assess("siteDisaster: { rpo: 0s, rto: 4h }", SITES + stated + "betweenSites: 1Gbit/s")
                .recommended()
                .requirements()
                .getFirst();

        assertThat(verdict.technology()).contains(Technology.STORAGE_REPLICA);
        assertThat(verdict.expected().orElseThrow().rto()).isEqualTo(rto);
    }
}
