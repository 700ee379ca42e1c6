package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryClusterReportTest {

    private static final Report ASSUMED = report(2, "");
    private static final Report STATED = report(1, ", guestBoot: 45s, sharedStorage: no");

    private static Report report(int recoveryHosts, String have) {
        List<String> hosts = List.of("A1", "A2", "A3", "B1", "B2").subList(0, 3 + recoveryHosts);
        Environment environment = InventoryClusters.of(TestInventories.of(
                        hosts.stream()
                                .map(name -> TestInventories.host(name, name.substring(0, 1), 256))
                                .toList(),
                        hosts.stream()
                                .map(host -> TestInventories.vm("vm" + host, host, 8))
                                .toList()))
                .environment(new EnvironmentOptions("A", false, "B"), TestReports.scenario("""
                        needs: {unplannedHostFailure: {rto: 3m}, siteDisaster: {rpo: 15m, rto: 1h}}
                        have: {resiliencyPeriod: 110s, writes: 1MB/s, betweenSites: 1Gbit/s, initialReplicationWindow: 7d, azure: no%s}
                        target: {strategy: replace, storage: s2d, hosts: 3, hostMemory: 512GB}
                        """.formatted(have)));
        var assessor = new Assessor(Advisor.shipped());
        DesignResult design = assessor.assess(environment.scenario()).recommended();
        var findings = TestReports.findings(environment, List.of(), List.of(), List.of());
        return TestReports.write(
                environment.scenario(),
                List.of(design),
                0,
                Optional.empty(),
                assessor.thresholds(design).finish(),
                Optional.of(findings),
                DecisionNotes.NONE);
    }

    @Test
    void theConversionCoversTheSecondSite() {
        assertThat(ASSUMED.details().toString())
                .contains(
                        "replace 3 ESXi hosts",
                        "At the second site, rebuild 2 ESXi hosts and convert 2 VMs with 200 GiB");
        assertThat(ReportMarkdown.write(ASSUMED))
                .contains("Second site: Rebuild 2 ESXi hosts", "Second site: Convert 2 VMs");
        assertThat(ReportMarkdown.write(TestReports.WORKSHOP)).doesNotContain("At the second site");
    }

    @Test
    void aMissingWitnessAndATightAssumptionArePrinted() {
        String[] risks = {"Add a quorum witness to the recovery cluster", "assumed to be 45 s, and must be at most 50 s"
        };

        assertThat(ReportMarkdown.write(ASSUMED.asPrinted())).contains(risks);
        assertThat(ReportMarkdown.write(STATED)).doesNotContain(risks);
    }

    @Test
    void theLimitOfTheLinkNamesItsCause() {
        assertThat(ReportMarkdown.write(ASSUMED)).containsPattern("Just below this speed: .*initial replication");
    }

    @Test
    void sharedStorageIsGivenOnlyIfItWasStated() {
        assertThat(ReportMarkdown.write(ASSUMED)).contains("SMB 3) | no | Proposed");
        assertThat(ReportMarkdown.write(STATED)).contains("SMB 3) | no | Given");
    }
}
