package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import io.faultline.testing.SharedAssessments;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The parts of a record and its bill do not contradict each other.
@NullMarked
@Tag("long")
class ConsistentRecordTest {
    private static final String SITES = """
    prices: {host: 11000, datacenterCorePack: 760, capacityDrive: 900, networkSwitch: 4000, sharedStoragePerTb: 200}
    needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 2h}}
    target: replace
    have: {vmCount: 45, vcpus: 170, vmMemory: 700GB, largestVm: 64GB, vmStorage: 20TB, domain: yes,
      secondSite: yes, betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 15MB/s, averageWrites: 5MB/s,
      growthPercent: 20, azure: no}
    """;
    private static final Report TWO_SITES = report(SITES);

    private static Report report(String yaml) {
        return TestReports.of(TestReports.scenario(yaml), Optional.empty(), DecisionNotes.NONE);
    }

    @Test
    void similarFiguresAreToldApart() {
        assertThat(ReportMarkdown.write(TWO_SITES))
                .containsPattern("Datacenter \\(to confirm\\) at the second site for [0-9,]+\\.00")
                .contains("at least 22 TB as drives are sold", "Order, usable capacity", "specification: Host,")
                .contains("Cluster networks for heartbeats")
                .doesNotContain("(fallback)", "The design requires", "The only condition");
    }

    @Test
    void onlyACloudWitnessIsRecurring() {
        assertThat(report(SITES.replace("azure: no", "azure: yes"))
                        .billOfMaterials()
                        .orElseThrow()
                        .recurring()
                        .items())
                .anyMatch(item -> item.title().equals("Witness"));
        assertThat(TWO_SITES.billOfMaterials().orElseThrow().oneTime().items())
                .anyMatch(item -> item.title().equals("Witness"));
    }

    @Test
    void growthEndsAtTheCapacityOfANewSan() {
        var assessor = new Assessor(Advisor.shipped());
        var design = assessor.assess(TestReports.scenario("""
    needs: {unplannedHostFailure: {rto: 10m}}
    have: {vmCount: 7, vcpus: 14, vmMemory: 56GB, vmStorage: 10TB, domain: yes, growthPercent: 10}
    target: {strategy: replace, storage: shared, hostMemory: 256GB}
    """)).recommended();

        // The bill orders 16 decimal TB, which is 14.55 binary TB.
        assertThat(assessor.thresholds(design).finish())
                .extracting(Threshold::limit)
                .anyMatch(limit -> limit.startsWith("at most 45% ("));
    }

    @Test
    void standaloneHostsDependOnTheirPurchases() {
        String office = """
    needs: {unplannedHostFailure: {rpo: 15m, rto: 2h}}
    have: {vmCount: 7, vcpus: 22, vmMemory: 88GB, largestVm: 32GB, vmStorage: 3TB, writes: 5MB/s, domain: yes,
      averageWrites: 1MB/s, sharedStorage: no, azure: no, growthPercent: 8, growthYears: 4}
    target: replace
    """;
        var assessor = new Assessor(Advisor.shipped());
        assertThat(assessor.thresholds(assessor.assess(TestReports.scenario(office))
                                .allDesigns()
                                .getFirst())
                        .finish())
                .extracting(Threshold::limit)
                .contains("at most 16% (20% with more storage)");
        assertThat(ReportMarkdown.write(report(office)))
                .contains("This design meets the requirement")
                .doesNotContain("Met if", "heartbeats: 2");
    }

    @Test
    void theRecordStatesOnlyWhatIsBought() {
        assertThat(ReportMarkdown.write(TWO_SITES))
                .contains("TB (decimal)", "room for the required 24 TiB", "free switch ports", "full network speed")
                .doesNotContain("The second site has 30 TiB", "separate location", "switchless");
        assertThat(TWO_SITES.summary().getLast().toString()).contains(TWO_SITES.title());
    }

    @Test
    void aTightLinkAndSeedingMediaAreConditions() {
        String constant = SITES.replace("averageWrites: 5MB/s", "averageWrites: 15MB/s");

        assertThat(TWO_SITES.summary().toString()).doesNotContain("After growth");
        assertThat(report(constant).summary().toString()).contains("media for seeding");
        assertThat(report(constant).details().toString())
                .contains("it needs 197 Mbit/s", "reserve it for replication", "media to seed 20 TiB");
        assertThat(report(constant.replace("200Mbit", "180Mbit")).summary().toString())
                .contains("is upgraded as the VMs grow");
        assertThat(report(SITES.replace("200Mbit", "900Mbit")).summary().toString())
                .doesNotContain("After growth", "media");
    }

    @Test
    void theAmountsOfTheWorkbookAddUp() throws IOException {
        BillOfMaterials bill = TWO_SITES.billOfMaterials().orElseThrow();
        assertThat(bill.items())
                .anyMatch(item -> item.disputed() && bill.amount(item).isPresent());
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(BillOfMaterialsWorkbook.write(bill)))) {
            assertThat(workbook.getFirstSheet().read().stream()
                            .skip(1)
                            .limit(bill.oneTime().items().size())
                            .flatMap(row -> row.getCellAsNumber(6).stream())
                            .reduce(BigDecimal.ZERO, BigDecimal::add))
                    .isEqualByComparingTo(bill.oneTime().sum().orElseThrow());
        }
    }

    @Test
    void aNewOfficeIsNotSaidToOwnHostsOrToLackASite() {
        assertThat(ReportMarkdown.write(report("""
    needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 15m}}
    have: {vmCount: 7, vcpus: 22, vmMemory: 88GB, largestVm: 32GB, vmStorage: 3TB, domain: yes}
    """)))
                .contains("switchless", "decimal TB")
                .doesNotContain("No purchases", "Second site available");
    }

    @Test
    void anUnknownVerdictPromisesNoWorstCase() {
        assertThat(report("needs: {unplannedHostFailure: yes}").summary().toString())
                .contains("(provisional)");
        assertThat(TWO_SITES.summary().toString()).doesNotContain("(provisional)");
    }

    @Test
    void onlyUnsupportedGuestsAreARisk() {
        assertThat(summaryWithGuest("Microsoft Windows Server 2003"))
                .contains("Microsoft does not support", "1 guest ");
        assertThat(summaryWithGuest("Microsoft Windows Server 2022")).doesNotContain("Microsoft does not support");
    }

    @Test
    void todayJudgesTheGuestsForTheVersionThatTheDesignOrders() {
        var vm = TestInventories.vm("App", "esx1", 8);
        var inventory = TestInventories.of(List.of(TestInventories.host("esx1", "Prod", 256)), List.of(vm));
        for (String target : List.of("replace", "keep", "{strategy: replace, windows: 2022}")) {
            var environment = TestInventories.environment(
                    inventory, "needs: {unplannedHostFailure: yes}\nhave: {windows: 2019}\ntarget: " + target);
            var design =
                    SharedAssessments.of(environment.scenario()).recommended().design();

            assertThat(MigrationPlan.of(environment).orElseThrow().windows())
                    .as(target)
                    .isEqualTo(
                            MigrationPlan.of(environment, design).orElseThrow().windows());
        }
    }

    private static String summaryWithGuest(String system) {
        var disks = new InventoryVm.Disks(100 * TestInventories.GB, null, null, "");
        var vm = new InventoryVm(
                "App",
                "esx1",
                "Prod",
                InventoryVm.Status.RUNNING,
                TestInventories.GB,
                2,
                disks,
                null,
                system,
                InventoryVm.Settings.UNKNOWN);
        var environment = TestInventories.environment(
                TestInventories.of(List.of(TestInventories.host("esx1", "Prod", 256)), List.of(vm)),
                "needs: {unplannedHostFailure: yes}");
        var findings = TestReports.findings(environment, List.of(), List.of(), List.of());
        return TestReports.of(environment.scenario(), Optional.of(findings), DecisionNotes.NONE)
                .summary()
                .toString();
    }
}
