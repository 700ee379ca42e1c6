package io.faultline.planning.inventory.reader;

import static io.faultline.planning.inventory.reader.SampleFiles.GB;
import static io.faultline.planning.inventory.reader.SampleFiles.read;
import static io.faultline.planning.inventory.reader.SampleFiles.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.InventoryVm;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormattedTablesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CPU, RAM, disk\n\n|Port|Use|\n|-|-|\n|80|web|\n\n|**VM**|vCPU|RAM|\n|:-|-:|-|\n|`a b`|2 vCPU|4 GB|\n|[c_d](x)|8|16 GB|\n|**Total**|10|20 GB|\nEnd",
                "+--+--+\n|VM|vCPU|RAM|\n+==+==+\n|a b|2|4G|\n+--+--+\n|VM|vCPU|RAM|\n|c_d|8|16G|",
                "┌─┬─┐\n│VM│vCPU│RAM│\n├─┼─┤\n│a b│2│4G│\n│c_d│8│16G│\n└─┴─┘",
                "VM,vCPU,RAM\n--,--,--\na b,2,4G\nc_d,8,16G",
                "PS C:\\> Get-VM | ft\n\nName Num CPUs MemoryGB\n---- -------- --------\na b  2        4.000\nc_d  8        16.000\nPS C:\\>",
                "VM    RAM vCPU\n--    --- ----\na b  4096    2\nc_d 16384    8",
                "NAME  CPUS MEM(MB)\na b   2    4096\nc_d   8    16384",
                "Name     : a b\nNumCpu   : 2\nMemoryGB : 4\n\nName     : c_\n           d\nNumCpu   : 8\nMemoryGB : 16",
                "|Node|vCPU|RAM|\n|-|-|-|\n|a b|2 (host)|4G|\n|c_d|8 (4 cores × 2 sockets)|16G|\n\n|Port|Use|Owner|\n|-|-|-|",
                "|VM|vCPU / RAM|\n|-|-|\n|a b|2 / 4 GB|\n|c_d|8 vCPU/16GB|",
                "\tName Num CPUs MemoryGB\r\n\t---- -------- --------\r\n\ta b  2        4,000\r\n\tc_d 8 16,000",
                "VM,vCPU,RAM,hostname\na b,2,4G,ab1\nc_d,8,16G,c_d"
            })
    void everyLayoutGivesTheSameVms(String table) {
        assertThat(read(text("a.txt", table)).vms())
                .hasSize(2)
                .isEqualTo(
                        read(text("a.csv", "VM,vCPU,RAM\na b,2,4G\nc_d,8,16G")).vms());
    }

    @ParameterizedTest
    @CsvSource({
        "20 GB OS + 2 × 40 GB data,100",
        "1TB SSD,1024",
        "50GB (root) 3x25G (OSD),125",
        "8 GB RAM + 100 GB disk,",
        "8 GB + 2 GB swap,",
        "4-8 GB,",
        "500 GB+,",
        "5 GB free,",
        "40 GB / 20 GB,",
        "20 GB / 40 GB,40"
    })
    void onlyDefiniteSizesAreAdded(String cell, @Nullable Long gigabytes) {
        assertThat(read(text("a.csv", "VM,RAM GB,Disk GB\na,4," + cell))
                        .vms()
                        .getFirst()
                        .disks()
                        .provisionedBytes())
                .isEqualTo(gigabytes == null ? null : Long.valueOf(gigabytes * GB));
    }

    @ParameterizedTest
    @CsvSource({"'1,024', true", "1024, false"})
    void guessedDecimalSignIsReported(String memory, boolean reported) {
        var notes = read(text("a.txt", "Name MemoryGB\n---- --------\na    " + memory))
                .notes();

        assertThat(notes.stream().anyMatch(note -> note.contains("three decimals")))
                .isEqualTo(reported);
    }

    @Test
    void doubtfulNamesAreWarningsAndTheMappingIsNot() {
        assertThat(read(text("a.txt", "Name  MemoryGB\n----  --------\nab...        4\na / b        4"))
                        .notes())
                .hasSize(3)
                .filteredOn(note -> !RoutineNotes.isRoutine(note))
                .satisfiesExactly(
                        note -> assertThat(note).contains("cut off: 'ab...'"),
                        note -> assertThat(note).contains("several: 'a / b'"));
    }

    @Test
    void otherRvToolsSheetsFillGapsAndRevealContradictions() throws IOException {
        var inventory = read(SampleFiles.workbook(
                "vInfo",
                "VM,Memory,CPUs,Total disk capacity MiB,Host\na,1024,1,500,10.0.0.1\nb,,,500,10.0.0.2",
                "vMemory",
                "VM,Size MiB\na,8192\nb,2048",
                "vCPU",
                "VM,CPUs\na,8\nb,2",
                "vDisk",
                "VM,Capacity MiB\na,500\nb,900",
                "vHost",
                "Host,# Memory\n10.0.0.1,65536"));
        assertThat(inventory.vms()).extracting(InventoryVm::memoryBytes).containsExactly(GB, 2 * GB);
        assertThat(inventory.vms()).extracting(InventoryVm::processors).containsExactly(1, 2);
        assertThat(String.join("\n", inventory.notes())).contains("does not list: '10.0.0.2'.", "which is used: 'b'.");
    }
}
