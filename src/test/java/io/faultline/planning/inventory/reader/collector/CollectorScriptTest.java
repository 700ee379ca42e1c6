package io.faultline.planning.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.WriteSamples;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.planning.inventory.reader.SampleFiles;
import io.faultline.testing.PowerShell7;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/// Runs the script in PowerShell against stand-in modules. `-Dfaultline.update=true` records its output again.
@Tag("long")
class CollectorScriptTest {

    @TempDir
    static Path output;

    @BeforeAll
    static void runAllScenariosInOneProcess() throws IOException, InterruptedException {
        Path log = output.resolve("pwsh.log");
        PowerShell7.run(
                log,
                CollectorFiles.FOLDER.resolve("Invoke-Scenarios.ps1"),
                CollectorFiles.SCRIPT.toAbsolutePath(),
                output);
        assertThat(log).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s2d-cluster",
                "san-cluster",
                "san-cluster-anonymized",
                "standalone-host",
                "unreachable-host",
                "recovery-cluster",
                "sampled"
            })
    void theScriptWritesTheRecordedFile(String name) throws IOException {
        Path file = output.resolve(name + ".json");
        if (Boolean.getBoolean("faultline.update")) {
            Files.copy(
                    file,
                    CollectorFiles.FOLDER.resolve("recorded/" + name + ".json"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        ObjectNode written = CollectorFiles.json(file);
        assertThat(written.path("collected").asString()).matches("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
        ObjectNode recorded = CollectorFiles.recorded(name);
        written.remove("collected");
        recorded.remove("collected");
        assertThat(written.toPrettyString()).isEqualTo(recorded.toPrettyString());
    }

    @Test
    void powerShell7OnWindowsAndATooShortTimeAreRefusedBeforeAFileIsCreated() {
        assertThat(output.resolve("powershell7.txt")).content().contains("PowerShell 7", "powershell.exe");
        assertThat(output.resolve("too-short.txt")).content().contains("from 10 to 10080", "not 9");
        assertThat(output.resolve("powershell7.json")).doesNotExist();
        assertThat(output.resolve("too-short.json")).doesNotExist();
    }

    @Test
    void runningVmsWithoutACounterAreNamedAndSamplingStopsIfNoneHasOne() {
        assertThat(output.resolve("no-counters.txt")).content().startsWith("0 s: No running VM has");
        assertThat(imported("no-counters").vms())
                .isEqualTo(imported("s2d-cluster").vms());
        // LEDGER has a counter for only one of its two disks.
        assertThat(output.resolve("some-counters-warnings.txt"))
                .content()
                .contains("LEDGER", "ADDS-1")
                .doesNotContain("ADDS-2");
        assertThat(output.resolve("sampled-warnings.txt")).content().doesNotContain("LEDGER", "ADDS");
    }

    @Test
    void propertiesThatCannotBeReadAreRecordedAndShown() {
        assertThat(imported("flattened").notes())
                .contains(
                        "flattened: The collector could not read the property QuorumResource.ResourceType.Name of "
                                + "Get-ClusterQuorum for LYN-HCI.",
                        "flattened: The collector could not read the property ResourceType.Name of "
                                + "Get-ClusterResource for LYN-HCI.");
        assertThat(CollectorFiles.json(output.resolve("s2d-cluster.json")).path("unread"))
                .isEmpty();
    }

    @Test
    void anInterruptedRunKeepsItsSamples() {
        for (String name : List.of("stopped", "killed")) {
            assertThat(imported(name).vms().getFirst().writeSamples())
                    .isEqualTo(new WriteSamples(
                            Instant.parse("2026-03-02T08:00:00Z"), 1_200, List.of(2_048, 2_048, 12_288, 12_288)));
        }
        assertThat(CollectorFiles.json(output.resolve("stopped.json")).has("writeSummary"))
                .isTrue();
    }

    @Test
    void failuresOfSamplesAreAnonymized() {
        assertThat(output.resolve("sampled-anonymized.json"))
                .content()
                .contains("operation on Host004")
                .doesNotContainIgnoringCase("LYN", "LEDGER", "ADDS");
    }

    private static Inventory imported(String name) {
        String text = CollectorFiles.read(output.resolve(name + ".json"));
        return InventoryReader.read(List.of(SampleFiles.text(name, text)));
    }

    @Test
    void anExistingFileIsKept() {
        assertThat(output.resolve("existing.json")).hasContent("kept");
        assertThat(output.resolve("refusal.txt")).content().contains("exists already");
    }

    @Test
    void anUnwritablePathOrAnUnusableKeyIsRefusedBeforeTheFirstQuery() {
        assertThat(output.resolve("unwritable.txt")).content().contains("file.json cannot be written");
        assertThat(CollectorFiles.read(output.resolve("bad-key.txt")).lines())
                .hasSize(3)
                .allMatch(line -> line.contains("fewer than 32 characters"));
        assertThat(output.resolve("bad-key.json")).doesNotExist();
    }

    @Test
    void sitesThatShareAKeyJoinAndOthersDoNot() {
        InventoryVm primary = firstVm("san-keyed");
        InventoryVm replica = firstVm("recovery-keyed");
        InventoryVm stranger = firstVm("recovery-other-key");

        assertThat(replica.id()).hasSize(32).isEqualTo(primary.id()).isNotEqualTo(stranger.id());
        assertThat(replica.name()).isEqualTo(primary.name()).isNotEqualTo(stranger.name());
        assertThat(replica.host()).hasSize(15).isEqualTo(primary.settings().replicaServer());
        assertThat(Objects.requireNonNull(replica.replication()).primaryServer())
                .isEqualTo(primary.host());
    }

    @Test
    void aStableNameIsAnHmacAndTheFileHasNeitherTheKeyNorNames() throws GeneralSecurityException {
        String key = CollectorFiles.read(output.resolve("first.key")).strip();
        Mac hmac = Mac.getInstance("HmacSHA256");
        hmac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        byte[] hash = hmac.doFinal("VM PAYROLL".getBytes(StandardCharsets.UTF_8));

        assertThat(firstVm("san-keyed").name())
                .isEqualTo("VM-" + HexFormat.of().withUpperCase().formatHex(hash, 0, 5));
        for (String file : List.of("san-keyed.json", "recovery-keyed.json")) {
            assertThat(output.resolve(file))
                    .content()
                    .doesNotContainIgnoringCase(
                            key, ".key", "PAYROLL", "TRN", "vault", "fabrikam", "6f1c2a90", "Copies", ".vhd", "mrossi");
        }
    }

    private static InventoryVm firstVm(String name) {
        return CollectorReader.read(name, CollectorFiles.json(output.resolve(name + ".json")))
                .vms()
                .getFirst();
    }

    @Test
    void theReplacedNamesAreReturnedToTheUser() {
        assertThat(output.resolve("replacements.txt")).content().contains("VM001=PAYROLL", "Site001=Turin");
    }

    @Test
    void powerShellsParserFindsOnlyWhatTheAllowListNames() {
        Set<String> allowed = CollectorFiles.allowed();
        assertThat(facts(0))
                .containsExactlyInAnyOrderElementsOf(allowed.stream()
                        .filter(entry -> !entry.startsWith("operator ") && !entry.startsWith("keyword "))
                        .toList());
        List<String> violations = CollectorFiles.violations();
        for (int line = 1; line <= violations.size(); line++) {
            assertThat(facts(line)).as(violations.get(line - 1)).anyMatch(fact -> !allowed.contains(fact));
        }
    }

    private static Set<String> facts(int number) {
        String prefix = number + " ";
        return CollectorFiles.read(output.resolve("facts.txt"))
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .collect(Collectors.toSet());
    }
}
