package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.report.AdviceSummary;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// A design buys and asks for only what the scenario leaves open.
@NullMarked
class OwnedEquipmentTest {

    private static final String CLUSTER = """
            have: {windows: 2022, datacenterEdition: yes, domain: yes, hosts: 4, hostMemory: 512GB, hostCores: 32,
              sharedStorage: yes, oneCluster: yes, witness: yes, vmCount: 40, vcpus: 120, vmMemory: 600GB,
              vmStorage: 9TB, writes: 10MB/s, secondSite: yes, betweenSites: 10Gbit/s, azure: no,\s""";
    private static final String STRETCH = "needs: {siteDisaster: {rpo: 0s, rto: 10m}}\n" + CLUSTER
            + "roundTrip: 2ms, secondSiteHosts: 4, secondSiteHostMemory: 512GB";
    private static final String REPLICA = "needs: {siteDisaster: {rpo: 4h, rto: 8h}}\n" + CLUSTER;

    @Test
    void aStretchClusterBuysOnlyTheStorageThatTheSecondSiteLacks() {
        assertThat(summary(STRETCH + "}")).contains("Second site: 13 TB of shared storage");
        assertThat(summary(STRETCH + ", secondSiteStorage: 10TB}"))
                .contains("Second site: 2 TB of shared storage", "the second site's storage is shared");
        assertThat(summary(STRETCH + ", secondSiteStorage: 20TB}"))
                .contains("Recommendation: Stretch cluster", "the second site's storage is shared")
                .doesNotContain("TB of shared storage");
    }

    @Test
    void aSecondSiteWithoutStatedHardwareIsSized() {
        assertThat(summary(REPLICA + "roundTrip: 20ms}"))
                .contains("Site failure: Met if", "Second site: 2 hosts", "is assumed to have no hosts")
                .doesNotContain("Questions:");
    }

    @Test
    void hostsThatMayExistOrCannotBeBoughtAreAskedFor() {
        assertThat(summary(REPLICA + "secondSiteHostMemory: 256GB}"))
                .contains("How many hosts does the second site have")
                .doesNotContain("is assumed to have no hosts");
        assertThat(summary(REPLICA + "buy: nothing}"))
                .contains("Site failure: Unknown", "Does the second site have hosts?")
                .doesNotContain("is assumed to have no hosts");
    }

    @Test
    void aSmallOfficeNeedNotConfirmAWriteRateThatItCannotReach() {
        String office = "needs: {unplannedHostFailure: {rpo: 15m, rto: 2h}}\n"
                + "have: {vmCount: 6, vcpus: 16, vmMemory: 80GB, vmStorage: 3TB, domain: yes";

        assertThat(summary(office + "}")).contains("Host failure: Met; ").doesNotContain("writes stay below");
        assertThat(summary(office + ", averageWrites: 20GB/day}")).doesNotContain("writes stay below");
        assertThat(summary(office + ", storageNetwork: 1Gbit/s}")).contains("peak writes stay below 91 MB/s");
    }

    private static String summary(String yaml) {
        return AdviceSummary.write(
                        Assessments.ASSESSOR.assess(Scenario.of("test.yaml", "format: faultline/scenario/1\n" + yaml)))
                .replaceAll("\\s+", " ");
    }
}
