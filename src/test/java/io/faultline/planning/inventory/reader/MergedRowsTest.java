package io.faultline.planning.inventory.reader;

import static io.faultline.planning.inventory.reader.SampleFiles.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MergedRowsTest {
    private static ImportResult open(String rows) {
        return InventoryReader.open(List.of(SampleFiles.text("a.csv", rows.replace('/', '\n'))))
                .result();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "VM,VM ID,RAM GB,Disk GB/a,1,8,40/a,1,8,30/a,1,8,30",
                "VM,ID,RAM GB,Disk name,Disk GB/a,1,8,x,50/a,1,8,y,50",
                "VM,UUID,RAM GB,Disk name,Disk GB,MAC/a,u,8,x,40,m/a,u,8,x,40,n/a,U,8,y,60,m/a,u,8,y,60,n",
                "VM,VM ID,RAM GB,Disk GB,MAC/a,1,8,100,m/a,1,8,100,n",
                "VM,VM ID,RAM GB,Disk name,Total disk GB/a,1,8,x,100/a,1,8,y,100",
                "VM,VM ID,RAM GB,Disk GB,Date/a,1,4,90,Monday/a,1,8,100,Friday",
                "VM,VM ID,RAM GB,Host,Disk GB/a,1,8,h,40/a,1,,,60",
                "Name,VMId,MemoryStartup,VHD path,VHD size GB/a,1,8192,x,50/a,1,8192,y,50"
            })
    void memoryAndEachDiskCountOnce(String rows) {
        assertThat(open(rows).checked().vms()).singleElement().satisfies(vm -> {
            assertThat(vm.memoryBytes()).isEqualTo(8 * GB);
            assertThat(vm.disks().provisionedBytes()).isEqualTo(100 * GB);
        });
    }

    @Test
    void conflictsAreListedAndEmptyCellsAreNone() {
        Inventory inventory =
                open("VM,VM ID,RAM GB,vCPU,State,OS/a,1,16,2,Off,Linux/a,1,32,4,Running,BSD/b,2,4,1,Off,BSD/b,2,,,,")
                        .checked();
        assertThat(String.join("\n", inventory.notes()))
                .contains("'a' (16 GB, 32 GB)", "'a' (2, 4)", "'a' (Running, Powered off)", "'a' ('Linux', 'BSD')")
                .doesNotContain("'b'");
        assertThat(inventory.vms())
                .extracting(InventoryVm::status)
                .containsExactly(InventoryVm.Status.RUNNING, InventoryVm.Status.POWERED_OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b,1,8,h1", "a,1,8,h10"})
    void clonesAndReplicasStayApart(String row) {
        Inventory inventory = open("VM,VM ID,RAM GB,Host/a,1,8,h1/" + row).checked();
        assertThat(inventory.vms()).hasSize(2);
        assertThat(inventory.notes()).anyMatch(note -> note.contains("count separately"));
    }

    @Test
    void rowsWithoutAnIdAndConfirmedRowsAreNotMerged() {
        assertThat(open("VM,VM ID,RAM GB/a,,8/a,,8").doubts()).isNotEmpty();
        assertThat(open("VM,VM ID,RAM GB/a,1,8/a,1,8").confirmed().vms()).hasSize(2);
    }

    @Test
    void namesakesAreTwoVmsOnlyIfTheIdIsThatOfTheVm() {
        String rows = ",RAM GB,Disk name,Disk GB/a,1,8,x,40/a,1,8,y,60/b,2,8,x,40/b,3,8,x,40";
        assertThat(open("VM,VM ID" + rows).checked().vms()).hasSize(3);
        assertThat(open("VM,UUID" + rows).doubts()).isNotEmpty();
    }

    @Test
    void aDiskWithoutASizeIsReported() {
        assertThat(open("VM,VM ID,Disk name,Disk GB/a,1,x,40/a,1,y,/b,2,x,40/b,2,y,40")
                        .checked()
                        .notes())
                .anyMatch(note -> note.endsWith("may be too small: 'a'."));
    }
}
