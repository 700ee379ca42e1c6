package io.faultline.planning.inventory.reader;

import static io.faultline.planning.inventory.reader.SampleFiles.read;
import static io.faultline.planning.inventory.reader.SampleFiles.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.planning.inventory.InventoryVm;
import org.junit.jupiter.api.Test;

class SumRowTest {
    private static final String TWO_VMS = "# name,vCPU,RAM GB\na,2,4\nb,8,16\n";
    private static final String FOUR_VMS = TWO_VMS + "c,8,16\nd,8,16\n";

    @Test
    void commonVmSizeOnlyWarns() {
        var inventory = read(text("a.csv", "VM,vCPU,RAM GB\na,2,4\nb,2,4\nc,2,4\nd,2,4\nsql,8,16"));

        assertThat(inventory.vms()).hasSize(5);
        assertThat(inventory.notes()).anyMatch(note -> note.contains("'sql' are the sums"));
    }

    @Test
    void totalsUnderAnUnknownLabelStopTheImport() {
        assertThatThrownBy(() -> read(text("a.csv", FOUR_VMS + "Razem,26,52")))
                .hasMessageContaining("'Razem' are the sums of the other rows");
    }

    @Test
    void largeVmIsRead() {
        var inventory = read(text("a.csv", FOUR_VMS + "e,24,52"));

        assertThat(inventory.vms()).extracting(InventoryVm::name).containsExactly("a", "b", "c", "d", "e");
        assertThat(inventory.notes()).noneMatch(note -> note.contains("sums"));
    }

    @Test
    void shortListOnlyWarns() {
        var inventory = read(text("a.csv", TWO_VMS + "c,10,20"));

        assertThat(inventory.vms()).hasSize(3);
        assertThat(inventory.notes()).anyMatch(note -> note.contains("'c' are the sums"));
    }
}
