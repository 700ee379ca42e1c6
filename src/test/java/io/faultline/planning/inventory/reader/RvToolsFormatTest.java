package io.faultline.planning.inventory.reader;

import static io.faultline.planning.inventory.reader.SampleFiles.MB;
import static io.faultline.planning.inventory.reader.SampleFiles.V_HOST;
import static io.faultline.planning.inventory.reader.SampleFiles.V_INFO;
import static io.faultline.planning.inventory.reader.SampleFiles.read;
import static io.faultline.planning.inventory.reader.SampleFiles.text;
import static io.faultline.planning.inventory.reader.SampleFiles.workbook;
import static io.faultline.planning.inventory.reader.SampleFiles.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Disks;
import io.faultline.planning.inventory.InventoryVm.Status;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RvToolsFormatTest {

    private static final Inventory EXPECTED = read(text("a.csv", V_INFO), text("b.csv", V_HOST));

    @Test
    void readsVmsAndHosts() {
        assertThat(EXPECTED.source()).isEqualTo(InventorySource.RVTOOLS);
        assertThat(EXPECTED.notes()).isEmpty();
        assertThat(EXPECTED.vms().getFirst())
                .isEqualTo(new InventoryVm(
                                "SQL01",
                                "esx1.example.org",
                                "Prod",
                                Status.RUNNING,
                                32_768 * MB,
                                8,
                                new Disks(512_000 * MB, 204_800 * MB, null, "gold"),
                                null,
                                "Windows Server 2022",
                                new InventoryVm.Settings(null, 3000, null, List.of(), List.of(), "", null))
                        .withId("u1"));
        assertThat(EXPECTED.vms())
                .extracting(InventoryVm::status)
                .containsExactly(
                        Status.RUNNING,
                        Status.RUNNING,
                        Status.POWERED_OFF,
                        Status.TEMPLATE,
                        Status.PLACEHOLDER,
                        Status.SYSTEM);
        assertThat(EXPECTED.vms().get(4).disks().provisionedBytes()).isNull();
        assertThat(EXPECTED.hosts()).extracting(InventoryHost::memoryBytes).containsExactly(262_109 * MB, 196_573 * MB);
        assertThat(EXPECTED.hosts()).extracting(InventoryHost::cores).containsExactly(64, 32);
        assertThat(EXPECTED.hosts())
                .extracting(InventoryHost::logicalProcessors)
                .containsExactly(128, 32);
    }

    @Test
    void workbooksArchivesAndOldHeadersGiveTheSameInventory() throws IOException {
        String cpu = "VM,Powerstate,Template,CPUs\nSQL01,poweredOn,False,8\n";
        assertThat(read(workbook("vInfo", V_INFO, "vCPU", cpu, "vHost", V_HOST)))
                .isEqualTo(EXPECTED);
        assertThat(read(workbook("tabvInfo", "Export\n\n" + V_INFO.replace("MiB", "MB"), "tabvHost", V_HOST + "\n\n")))
                .isEqualTo(EXPECTED);
        assertThat(read(zip(
                        text("all/RVTools_tabvInfo.csv", V_INFO),
                        text("all/RVTools_tabvCPU.csv", cpu),
                        text("__MACOSX/all/._RVTools_tabvInfo.csv", "\0\0\0\0"),
                        text("all/RVTools_tabvHost.csv", V_HOST))))
                .isEqualTo(EXPECTED);
    }

    @Test
    void readsTheSecondSetOfHeaders() {
        Inventory inventory = read(
                text(
                        "a.csv",
                        "vInfoVMName;vInfoPowerstate;vInfoMemory;vInfoProvisioned;vInfoHost\nA;poweredOn;4096;100;h\n"),
                text("b.csv", "vHostName;vHostCluster;vHostMemorySize\nh;Prod;65536\n"));

        assertThat(inventory.vms().getFirst().memoryBytes()).isEqualTo(4_096 * MB);
        assertThat(inventory.vms().getFirst().disks().provisionedBytes()).isEqualTo(100 * MB);
        assertThat(inventory.hosts().getFirst().memoryBytes()).isEqualTo(65_536 * MB);
    }

    @Test
    void disksJoinByUuidWhereNamesRepeat() throws IOException {
        String disks = """
                VM,Disk,Capacity MiB,Raw,Disk Path,VM UUID
                SQL01,Hard disk 1,1000,False,[fast] a.vmdk,u1
                SQL01,Hard disk 2,9000,True,[slow] b.vmdk,u1
                SQL01,Hard disk 1,50,False,[local] c.vmdk,u3
                DR01,Hard disk 1,70,False,[slow] d.vmdk,u5
                """;
        String datastores = "Name,Type,Capacity MiB,# Hosts\nfast,VMFS,2000000,2\nlocal,VMFS,1000,1\n";

        Inventory inventory = read(workbook("vDisk", disks, "vInfo", V_INFO, "vDatastore", datastores));

        assertThat(inventory.vms().get(0).disks())
                .isEqualTo(new Disks(
                        10_000 * MB, 10_000 * MB, 9_000 * MB, "fast", Map.of("fast", 1_000 * MB, "slow", 9_000 * MB)));
        assertThat(inventory.vms().get(2).disks().largestBytes()).isEqualTo(50 * MB);
        assertThat(inventory.vms().get(2).settings().clustered()).isFalse();
        assertThat(inventory.vms().get(4).disks().provisionedBytes()).isEqualTo(70 * MB);
        assertThat(inventory.volumes().getFirst().sizeBytes()).isEqualTo(2_000_000 * MB);
        assertThat(inventory.notes()).anyMatch(note -> note.startsWith("Raw device mappings"));
    }

    @Test
    void clustersOfOneNameInTwoDatacentersStayApart() {
        Inventory inventory = read(text("a.csv", V_INFO.replace("DC1,Prod,esx2", "DC2,Prod,esx2")));

        assertThat(inventory.vms()).extracting(InventoryVm::cluster).startsWith("Prod (DC1)", "Prod (DC2)");
    }

    @Test
    void aHostWithoutAClusterColumnIsInTheClusterOfItsVms() {
        String hosts = V_HOST.replace("Cluster,", "").replace("Prod,", "");

        assertThat(read(text("a.csv", V_INFO), text("b.csv", hosts))).isEqualTo(EXPECTED);
    }

    @Test
    void theSameExportInTwoFormatsIsCountedOnce() throws IOException {
        Inventory inventory =
                read(workbook("vInfo", V_INFO, "vHost", V_HOST), text("a.csv", V_INFO), text("b.csv", V_HOST));

        assertThat(inventory.vms()).isEqualTo(EXPECTED.vms());
        assertThat(inventory.hosts()).isEqualTo(EXPECTED.hosts());
        assertThat(inventory.notes()).hasSize(2);
    }

    @Test
    void aBadValueIsNamedAndTheRestIsKept() throws IOException {
        Inventory inventory = read(workbook("vInfo", V_INFO.replace(",4096,", ",lots,")));

        assertThat(inventory.vms()).hasSize(6);
        assertThat(inventory.vms().get(1).memoryBytes()).isNull();
        assertThat(inventory.notes())
                .containsExactly("export.xlsx, sheet vInfo, row 3, column 'Memory': 'lots' is not a number. "
                        + "The value is treated as unknown.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.096", "\"4,096\"", "4 096", "4'096", "4096.0", "4 GB"})
    void memoryMayBeFormatted(String memory) {
        assertThat(read(text("a.csv", V_INFO.replace(",4096,", "," + memory + ",")))
                        .vms())
                .isEqualTo(EXPECTED.vms());
    }
}
