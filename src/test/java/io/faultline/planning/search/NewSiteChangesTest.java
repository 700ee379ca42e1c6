package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.result.verdict.ChangeKind;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class NewSiteChangesTest {
    @ParameterizedTest
    @CsvSource({
        "no, 128, 32, memory, HOSTS, Order each host for the second site with 192 GB of memory",
        "yes, 128, 32, memory, HOST_PARTS, Upgrade each host at the second site to 192 GB of memory",
        "no, 256, 8, processors, HOSTS, Order each host for the second site with 32 cores",
        "yes, 256, 8, processors, HOST_PARTS, Equip each host at the second site with 32 cores",
        "no, 128, 32, hosts, HOSTS, Provide 2 hosts of 128 GB at the second site",
        "yes, 128, 32, hosts, HOSTS, Add 1 host of 128 GB at the second site (2 in total)"
    })
    void onlyAnExistingSiteHasHostsToUpgrade(
            String exists, int gigabytes, int cores, String buy, ChangeKind kind, String text) {
        Scenario scenario = Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 2, hostMemory: 256GB, hostCores: 32, vmCount: 10, vmMemory: 140GB, peakCpuCores: 16,
                  vcpus: 80, writes: 1MB/s, betweenSites: 100Mbit/s, azure: no, secondSite: %s, secondSiteHosts: 1,
                  secondSiteHostMemory: %dGB, secondSiteHostCores: %d, buy: [secondSite, %s] }
                """.formatted(exists, gigabytes, cores, buy));

        assertThat(Assessments.ASSESSOR.assess(scenario).recommended().changes())
                .map(change -> change.kind() + ": " + change.text())
                .contains(kind + ": " + text);
    }
}
