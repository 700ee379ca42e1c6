package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.reader.SampleFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void largeTotalsAreAlsoInGigabytesAndOnlyProblemsAreWarnings() throws IOException {
        Path file = Files.writeString(folder.resolve("a.csv"), "VM,RAM GB,Disk GB\nA,4,2000\nB,lots,51");

        assertThat(Ran.by("import", file.toString()).err())
                .contains("2 TiB (2,051 GiB) of storage", "Note: " + file + ": Read", "Warning: " + file + ", row 3");
    }

    @Test
    void simulateAcceptsTheBlueprintOfAFolder(@TempDir Path output) throws IOException {
        Files.writeString(folder.resolve("RVTools_tabvInfo.csv"), SampleFiles.V_INFO);
        Files.writeString(folder.resolve("RVTools_tabvHost.csv"), SampleFiles.V_HOST);
        Path blueprint = output.resolve("blueprint.yaml");

        Ran printed = Ran.by("import", folder.toString(), "--cluster", "prod");
        Ran saved = Ran.by("import", folder.toString(), "--output", blueprint.toString());

        assertThat(printed.err())
                .contains("Read RVTools: 2 hosts, 6 VMs.", "This is a VMware inventory.", "2 VMs with 36 GB of memory")
                .contains("Left out: 1 VM (Template)", "Left out: 1 VM (Powered off)", "Assumed: ");
        assertThat(saved.out()).isEmpty();
        assertThat(blueprint)
                .content(StandardCharsets.UTF_8)
                .isEqualTo(printed.out())
                .contains("Büro-Süd");
        Ran simulated = Ran.by("simulate", blueprint.toString());
        assertThat(simulated.code()).as(simulated.err()).isZero();
        assertThat(Ran.by("import", folder.toString(), "--include-powered-off").err())
                .contains("3 VMs with 44 GB");
        assertThat(Ran.by("import", folder.toString(), "--cluster", "Prd").err())
                .contains("'Prd' is not known", "Prod");
    }

    @Test
    void columnsAndUnitsCanBeMapped() throws IOException {
        String file = Files.writeString(folder.resolve("a.csv"), "Asset,Size\nA,2048\nB,4096\n")
                .toString();

        assertThat(Ran.by("import", file, "--column", "name=Asset", "--column", "memory=size:MB")
                        .err())
                .contains("2 VMs with 6 GB of memory")
                .doesNotContain("states no unit");
        assertThat(Ran.by("import", file).code()).isEqualTo(2);
        assertThat(Ran.by("import", file, "--column", "name=Aset").err()).contains("'Aset' is not known", "Asset");
        assertThat(Ran.by("import", file, "--column", "memory=Size:XB").err()).contains("The unit 'XB'");
    }

    @Test
    void aSheetCanBeSelectedAndDoubtfulRowsConfirmed() throws IOException {
        String file = Files.write(
                        folder.resolve("a.xlsx"),
                        SampleFiles.workbook(
                                        "Prod",
                                        "VM,RAM GB\nA,2\nB,4",
                                        "Test",
                                        "VM,RAM GB\nC,8",
                                        "Disks",
                                        "VM,Disk GB\nA,10\nA,20")
                                .content())
                .toString();
        assertThat(Ran.by("import", file).err()).contains("3 VMs with 14 GB", "not used: 'Disks'");
        assertThat(Ran.by("import", file, "--sheet", "test").err()).contains("1 VM with 8 GB");
        assertThat(Ran.by("import", file, "--sheet", "Tst").err()).contains("'Tst'", "'Prod', 'Test', 'Disks'");
        assertThat(Ran.by("import", file, "--sheet", "Disks").code()).isEqualTo(2);
        assertThat(Ran.by("import", file, "--sheet", "Disks", "--one-vm-per-row")
                        .code())
                .isZero();
    }

    @Test
    void aColumnOfAKnownExportCanBeReplaced() throws IOException {
        String file = Files.writeString(folder.resolve("a.csv"), "Name,MemoryAssigned,Planned\nA,2048,6\n")
                .toString();
        assertThat(Ran.by("import", file).err()).contains("1 VM with 2 GB", "MB is assumed");
        assertThat(Ran.by("import", file, "--column", "memory=Planned:GB").err())
                .contains("1 VM with 6 GB")
                .doesNotContain("MB is assumed");
    }

    @Test
    void adviseTakesTheSameChoices() throws IOException {
        String file = Files.write(
                        folder.resolve("a.xlsx"),
                        SampleFiles.workbook("Old", "VM,RAM GB\nA,2", "New", "Asset,Size\nB,6")
                                .content())
                .toString();
        String scenario = Files.writeString(folder.resolve("a.yaml"), """
                format: faultline/scenario/1
                name: Refresh
                needs:
                  plannedHostMaintenance: yes
                  unplannedHostFailure: { rpo: 0s, rto: 10m }
                """).toString();
        Ran advised = Ran.by(
                "advise",
                scenario,
                "--inventory",
                file,
                "--sheet",
                "New",
                "--column",
                "name=Asset",
                "--column",
                "memory=Size:GB");
        assertThat(advised.err()).contains("sheet New: Read VM name from 'Asset', Memory from 'Size' in GB");
        assertThat(advised.code()).as(advised.err()).isZero();
        assertThat(Ran.by("advise", scenario, "--sheet", "New").err()).contains("Add --inventory FILE.");
    }

    @Test
    void assumedHostsAreMarkedAndTheSameInTheDesign(@TempDir Path files) throws IOException {
        String vms = Files.writeString(files.resolve("a.csv"), "VM,RAM,vCPU,Disk\na,4,2,10\nb,4,4,")
                .toString();
        Path needs = Files.writeString(
                files.resolve("needs.yaml"), "format: faultline/scenario/1\nneeds: { plannedHostMaintenance: yes }");

        assertThat(Ran.by("import", vms).err())
                .contains("Read VM table: 2 VMs.", "3 hosts (assumed) with 192 GB of memory (assumed)")
                .contains("8 GB of memory and 20 GiB of storage (partly assumed); 6 vCPUs.");
        assertThat(Ran.by("advise", needs.toString(), "--inventory", vms, "--format", "text")
                        .out())
                .contains("64 GB of memory each (assumed)")
                .doesNotContain("256 GB");
    }
}
