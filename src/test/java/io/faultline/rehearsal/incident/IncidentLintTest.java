package io.faultline.rehearsal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.incident.DraftCatalog;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
class IncidentLintTest {
    private final DraftCatalog draft;

    IncidentLintTest(@TempDir Path folder) throws IOException {
        draft = DraftCatalog.in(folder);
    }

    @Test
    void aValidCatalogHasNoFindings() {
        assertThat(IncidentLint.check(draft.library(), IncidentLint.Depth.EXHAUSTIVE))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            causes/local-iso       | topic: live-migration | topic: live-migraton | 2  | live-migraton | live-migration
            causes/local-iso       | move-fails            | move-fail            | 3  | move-fail     | move-fails
            causes/local-iso       | had {{iso}}           | had {{isos}}         | 15 | isos          | iso
            causes/local-iso       | drain-a-node          | drain-node           | 17 | drain-node    | drain-a-node
            causes/possible-owners | [large]               | [larg]               | 4  | larg          | large
            causes/possible-owners | [local-iso]           | [local-is]           | 5  | local-is      | local-iso
            causes/possible-owners | [1h, 3h]              | [3h, 1h]             | 6  | age           | [2h, 2d]
            symptoms/move-fails    | clusteredVm           | clusterVm            | 2  | clusterVm     | clusteredVm
            symptoms/move-fails    | ].online              | ].onlin              | 10 | onlin         | online
            environments/two-nodes | vm: SQL01             | vm: SQL1             | 4  | SQL1          | SQL01
            environments/two-nodes | memory: 8GB           | memry: 8GB           | 13 | memry         | memory
            environments/two-nodes | +10m                  | at 10m               | 7  | at 10m        | +5m
            """)
    void aMistakeIsReportedWhereItIs(String file, String from, String to, int line, String value, String suggestion)
            throws IOException {
        draft.replace(file, from, to);
        assertThat(IncidentLint.check(draft.library(), IncidentLint.Depth.READ)).anySatisfy(finding -> {
            assertThat(finding.toString()).contains(file + ".yaml:" + line + ":", value);
            assertThat(finding.problem().maybe()).contains(suggestion);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            causes/local-iso    | setup: [         | setup: [Get-Nothing,           | L026 | Get-Nothing
            causes/local-iso    | Path '{{iso}}'"] | Path '{{iso}}'", "Move-ClusterVirtualMachineRole {{vm}} -Node {{other}}"] | L026 | is refused
            causes/local-iso    | -Path '{{iso}}'  | -Path $null                    | L101 | Waiting a day
            causes/local-iso    | -Path $null      | -Path '{{iso}}'                | L102 | Failed:
            causes/local-iso    | repair: [        | repair: [Stop-ClusterGroup PRINT01, | L102 | Damage (vm-online)
            causes/local-iso    | Remove-VMDvdDrive | Format-List                   | L102 | Remove the drive
            causes/local-iso    | Restart-VM {{vm}} -ComputerName {{host}} -Force | Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path $null | L103 | Restart the VM
            causes/local-iso    | query: Get-      | query: Remove-                 | L104 | not a read-only
            causes/local-iso    | shows: "{{iso}}" | shows: other.iso               | L104 | does not show
            causes/local-iso    | shows: "{{iso}}" | lacks: other.iso               | L104 | without the cause
            symptoms/move-fails | condition: "     | `condition: "!vms['{{vm}}'].online || ` | L105 | Turning off
            symptoms/move-fails | condition: "     | `condition: "!('{{vm}}' in vms) || `    | L105 | Removing
            causes/paused-node  | Suspend-Cluster  | Get-Cluster                    | L106 | alone
            causes/paused-node  | shows: Paused    | shows: Down                    | L104 | no query shows
            causes/paused-node  | lab: drain-a-node | `lab: drain-a-node\\nrequires: [large]` | W100 | only this cause
            """)
    void aFlawedIncidentIsFound(String file, String from, String to, String code, String message) throws IOException {
        draft.replace(file, from, to.translateEscapes());

        assertThat(lintInTwoNodes(IncidentLint.Depth.STANDARD))
                .anySatisfy(finding ->
                        assertThat(finding.toString()).startsWith(code).contains(message));
    }

    @ParameterizedTest
    @CsvSource({"1MB/s, true", "1GB/s, false"})
    void anOperationThatOutlastsTheSetupIsFound(String bandwidth, boolean found) throws IOException {
        draft.replace(
                "environments/two-nodes",
                "size: 2TB }",
                "size: 2TB }, { name: CSV2, size: 2TB, bandwidth: " + bandwidth + " }");
        draft.replace(
                "symptoms/move-fails",
                "script: [",
                "script: ['Move-VMStorage PRINT01 -ComputerName HV02 -DestinationStoragePath C:\\ClusterStorage\\CSV2 -AsJob', ");

        assertThat(lintInTwoNodes(IncidentLint.Depth.SINGLE))
                .filteredOn(finding -> finding.code().equals("L100"))
                .hasSize(found ? 1 : 0);
    }

    private List<Finding> lintInTwoNodes(IncidentLint.Depth depth) {
        LabLibrary library = draft.library();
        return new IncidentLint(library)
                .check(
                        library.incidents().requireCatalog().cause("local-iso"),
                        depth,
                        target -> target.environment().id().equals("two-nodes"));
    }
}
