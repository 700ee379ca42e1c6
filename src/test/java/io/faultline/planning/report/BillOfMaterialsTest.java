package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.testing.SharedAssessments;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BillOfMaterialsTest {

    private static final String NEEDS = "needs: { unplannedHostFailure: yes }\n";
    private static final String OWNED = NEEDS + """
            have: { hosts: 2, hostCores: 16, hostMemory: 256GB, vmCount: 20, vmMemory: 300GB, vmStorage: 4TB, witness: yes,
              sharedStorage: yes, windows: 2025, datacenterEdition: yes, storageNetwork: 10Gbit/s }
            """;

    @Test
    void aReplacementOrdersWholeHostsWithDrivesAndLicenses() {
        BillOfMaterials bill = bill(TestReports.scenario(OWNED + """
                target: { hosts: 4, hostCores: 32, hostMemory: 512GB, processor: AMD Genoa, storage: s2d,
                  capacityDrives: 4, capacityDriveSize: 3.84TB }"""));

        assertThat(lines(bill))
                .containsExactly(
                        "4 Host: 2 sockets × 16 cores, AMD Genoa, 512 GB of memory, 2 network adapters of 25 Gbit/s with RDMA",
                        "8 Boot drive: 480 GB SSD, a mirrored pair per host",
                        "16 Capacity drive: 3.84 TB, SSD",
                        "2 Network switch: 25 Gbit/s, for RDMA, 4 host ports plus uplinks",
                        "64 Windows Server Datacenter: 4 hosts × 32 core licenses, version 2025");
        assertThat(bill.items().getFirst().note()).isEmpty();
    }

    @Test
    void anExtensionOrdersOnlyTheAddedHosts() {
        assertThat(lines(bill(extension("1TB"))))
                .containsExactly(
                        "1 Host: 1 socket × 24 cores, Intel Ice Lake, 1 TB of memory, 2 network adapters of 10 Gbit/s, RDMA not specified",
                        "2 Boot drive: 480 GB SSD, a mirrored pair per host",
                        "12 Windows Server Datacenter: 1 host × 24 core licenses, version 2025");
    }

    @Test
    void aPriceBelongsToOneSpecificationAndAFallbackIsMarked() {
        String key = bill(extension("1TB")).items().getFirst().itemKey();
        Scenario priced = TestReports.scenario(
                NEEDS + "prices: { host: 100, bootDrive: 0, datacenterCorePack: 1, items: { '" + key + "': 900 } }");
        BillOfMaterials large = bill(extension("1TB").withPrices(priced.prices()));
        BillOfMaterials small = bill(extension("256GB").withPrices(priced.prices()));

        assertThat(BillOfMaterialsText.total(large)).startsWith("Total: 912.00").doesNotContain("Fallback");
        assertThat(BillOfMaterialsText.total(small)).contains("Total: 112.00", "ignore the specification: Host.");
        assertThat(BillOfMaterialsText.table(small).rows().getFirst().cells()).contains("100.00");
        var frozen = BillOfMaterialsJson.write(small);
        assertThat(BillOfMaterialsJson.write(BillOfMaterialsJson.read(frozen))).isEqualTo(frozen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target: keep                           | 64 | 2 reused ESXi hosts: 2 hosts × 64
            target: { strategy: extend, hosts: 3 } | 96 | 2 reused ESXi hosts and 1 new host: 3 hosts
            target: { hosts: 2, hostCores: 16 }    | 16 | 2 hosts × 16 core licenses
            have: { datacenterEdition: no }       | 128 | 2 reused ESXi hosts: 2 hosts × 64
            """)
    void reusedEsxiHostsAreLicensed(String scenario, long packs, String specification) {
        assertThat(licenses(TestInventories.cluster(2, 4), scenario))
                .singleElement()
                .satisfies(item -> {
                    assertThat(item.quantity()).isEqualTo(packs);
                    assertThat(item.specification()).startsWith(specification);
                });
    }

    @Test
    void anUnpricedLineBlocksTheTotalOnlyIfTheTotalWouldIncludeIt() {
        List<BillLine> items = bill(extension("1TB")).items();
        BillLine host = items.getFirst();
        BillLine license = items.getLast();
        UnitPrices prices =
                TestReports.scenario(NEEDS + "prices: { host: 100 }").prices();

        assertThat(BillOfMaterials.of("", prices, List.of(host, license), "", List.of())
                        .total())
                .isEmpty();
        assertThat(BillOfMaterials.of("", prices, List.of(host, license.with(BillLine.Flag.DISPUTED)), "", List.of())
                        .total())
                .contains(new BigDecimal("100.00"));
    }

    @Test
    void ownedLicensesAndOtherHostsAreNotListed() {
        Inventory esxi = TestInventories.cluster(2, 4);
        var table = new Inventory(InventorySource.TABLE, List.of(), esxi.hosts(), esxi.vms(), List.of(), List.of());

        assertThat(licenses(esxi, "have: { datacenterEdition: yes }")).isEmpty();
        assertThat(licenses(table, "target: keep")).isEmpty();
    }

    private static List<BillLine> licenses(Inventory inventory, String scenario) {
        return bill(TestInventories.environment(inventory, NEEDS + scenario).scenario()).items().stream()
                .filter(item -> item.kind().isLicense())
                .toList();
    }

    private static Scenario extension(String memory) {
        return TestReports.scenario(OWNED
                + "target: { strategy: extend, hosts: 3, hostSockets: 1, hostCores: 24, processor: Intel Ice Lake, hostMemory: "
                + memory + " }");
    }

    private static BillOfMaterials bill(Scenario scenario) {
        return BillOfMaterials.of(SharedAssessments.of(scenario).recommended());
    }

    private static List<String> lines(BillOfMaterials bill) {
        return bill.items().stream()
                .map(item -> item.quantity() + " " + BillOfMaterialsText.name(item))
                .toList();
    }
}
