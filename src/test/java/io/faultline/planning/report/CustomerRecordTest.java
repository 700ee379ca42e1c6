package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.TodayColumn;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a customer would notice in the record of a design with groups, and in that of a VMware inventory.
@NullMarked
class CustomerRecordTest {
    private static final String NEEDS = "needs: { unplannedHostFailure: yes }\n";
    private static final Scenario HOSPITAL = Scenario.of("test.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 30m, rto: 4h } }
            have: { windows: 2022, datacenterEdition: yes, hosts: 5, hostMemory: 384GB, hostCores: 32, domain: yes,
                    vmCount: 110, vcpus: 420, vmMemory: 1600GB, vmStorage: 38TB, writes: 45MB/s, averageWrites: 15MB/s,
                    secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 384GB, secondSiteHostCores: 32,
                    secondSiteStorage: 40TB, betweenSites: 1Gbit/s, roundTrip: 9ms, sharedStorage: yes, oneCluster: yes,
                    witness: yes }
            workloads:
              - { name: Records, writes: 15MB/s, memory: 384GB, vms: 6, storage: 6TB, needs: { siteDisaster: { rpo: 2m } } }
              - { name: Imaging, writes: 12MB/s, memory: 128GB, vms: 4, storage: 18TB }
              - { name: Test, memory: 250GB, vms: 25, storage: 3TB, needs: { siteDisaster: exempt } }
            target: { architecture: clusterWithReplica }
            """);

    private final DesignResult design = SharedAssessments.of(HOSPITAL).recommended();

    @Test
    void groupsThatShareASiteHaveOneConditionOnTheirEstimate() {
        assertThat(design.limits())
                .filteredOn(limit -> limit.rule().equals("DWL-001"))
                .singleElement()
                .satisfies(limit -> assertThat(limit.condition()).contains("325 vCPUs", "40.5 MB/s"));
    }

    @Test
    void anOrderAboveTheShortfallOfTheSiteIsExplained() {
        assertThat(design.figures().storage().getLast().note()).contains("Hosts cannot share local storage");
        assertThat(design.bill().lines())
                .filteredOn(line -> line.kind() == PurchaseKind.STORAGE)
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.specification()).endsWith("DR03 (new)");
                    assertThat(line.note()).doesNotContain("The hosts differ");
                });
        assertThat(PurchaseSummary.purpose(design)).contains("second site");
    }

    @Test
    void theScopeCountsARunningVmThatIsOutOfScopeOnce() {
        Inventory inventory = TestInventories.cluster(3, 6);
        Environment environment = TestInventories.environment(
                inventory, NEEDS + "outOfScope: ['" + inventory.vms().getFirst().name() + "']");

        assertThat(InventoryText.size(environment)).contains("6 VMs");
        assertThat(InventoryText.outOfScope(environment)).contains("leaves out 1 ");
        assertThat(InventoryText.omitted(environment)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"RVTOOLS, true", "COLLECTOR, false"})
    void todaySaysWhenItsHostsAreOnlyAssessedAsHyperV(InventorySource source, boolean marked) {
        Inventory plain = TestInventories.cluster(3, 6);
        Environment environment = TestInventories.environment(
                new Inventory(source, List.of(), plain.hosts(), plain.vms(), List.of(), List.of()), NEEDS);
        var rules = new Assessor(Advisor.shipped());
        var today = new ClusterAssessment(CurrentCluster.of(environment, Optional.empty(), rules), rules);

        assertThat(TodayColumn.of(today, List.of()).orElseThrow().name().contains("as Hyper-V"))
                .isEqualTo(marked);
    }
}
