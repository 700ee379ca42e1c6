package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A record does not present the sizes of assumed VMs as facts, and counts only replicated VMs as recovered.
@NullMarked
@Tag("long")
class AssumedVmsRecordTest {
    private static final String PLANTS = """
    needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 2h}}
    have: {windows: 2022, datacenterEdition: yes, hosts: 3, hostMemory: 384GB, hostCores: 32, oneCluster: yes,
      sharedStorage: yes, witness: yes, witnessKind: disk, domain: yes, vmCount: 36, vcpus: 140, vmMemory: 560GB,
      largestVm: 64GB, vmStorage: 22TB, writes: 15MB/s, averageWrites: 5MB/s, secondSite: no, azure: no,
      betweenSites: 100Mbit/s, roundTrip: 14ms, recoveryPoints: 4, growthPercent: 15}
    workloads:
      - {name: ERP, kind: sqlServer, vms: 2, memory: 128GB, writes: 5MB/s}
      - {name: DC, kind: domainController, vms: 2, memory: 16GB}
    """;
    private static final String OFFICE = """
    needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rpo: 15m, rto: 2h}}
    have: {vmCount: 7, vcpus: 20, vmMemory: 84GB, largestVm: 32GB, vmStorage: 2.5TB, writes: 4MB/s, domain: yes,
      azure: no, sharedStorage: no, growthPercent: 8, growthYears: 4}
    target: replace
    """;
    private final Assessor assessor = new Assessor(Advisor.shipped());

    private static String write(String yaml) {
        return ReportMarkdown.write(TestReports.of(TestReports.scenario(yaml), Optional.empty(), DecisionNotes.NONE));
    }

    @Test
    void theDiagramAndTheChecksAgreeWithTheBill() {
        assertThat(write(PLANTS))
                .contains("34 VMs<br/>Recovered", "Additional domain controller | Second site", "media to seed 22 TiB")
                .contains("in each of DR01 and DR02", "room for the required 25.4 TiB", "Disk Witness", "version 2022")
                .doesNotContain(
                        "second site: it is not known", "Physical Disk", "The hosts differ", "pass-through HBA");
    }

    @Test
    void ownedStorageOfUnknownSizeIsNotChecked() {
        assertThat(write(PLANTS.replace(
                        "secondSite: no", "secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 512GB")))
                .contains("second site: it is not known");
    }

    @Test
    void volumesAreEqualUnlessTheAssumedDisksDoNotFit() {
        assertThat(assessor.assess(TestReports.scenario(OFFICE))
                        .recommended()
                        .design()
                        .volumes())
                .extracting(volume -> volume.sizeBytes() >> 30)
                .containsExactly(2180L, 2180L);
        assertThat(write(OFFICE))
                .contains("power-loss protection", "pass-through HBA")
                .doesNotContain("The volumes differ");
        assertThat(write(OFFICE.replace("vmCount: 7", "vmCount: 3"))).contains("The volumes differ");
    }

    @Test
    void anAssumedWindowsVersionSettlesNoOption() {
        String yaml = "needs: {unplannedHostFailure: yes}\nhave: {hosts: 3, sharedStorage: yes%s}";

        assertThat(write(yaml.formatted(""))).contains("their version is not known");
        assertThat(write(yaml.formatted(", windows: 2022"))).doesNotContain("their version is not known");
    }

    @Test
    void limitsSayHowTheyRelateToGrowth() {
        assertThat(assessor.thresholds(
                                assessor.assess(TestReports.scenario(OFFICE)).recommended())
                        .finish())
                .extracting(Threshold::qualifiedLabel)
                .contains("Total VM memory before growth", "Expected growth a year for 4 years", "Memory per host");
    }

    @Test
    void listedDomainControllersAreNotCopied() {
        Scenario scenario =
                TestInventories.environment(TestInventories.cluster(2, 4), """
    needs: {siteDisaster: {rpo: 15m, rto: 2h}}
    have: {domain: yes, secondSite: yes, betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 5MB/s, azure: no}
    workloads: [{name: DC, kind: domainController, match: App 1}]
    """).scenario();
        var assessed = assessor.assess(scenario).recommended();

        assertThat(assessed.facts())
                .filteredOn(InitialReplication.class::isInstance)
                .extracting(fact -> ((InitialReplication) fact).dataBytes())
                .containsExactly(3 * assessed.design().vms().getFirst().diskBytes());
    }
}
