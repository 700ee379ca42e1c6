package io.faultline.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.PowerShell7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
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
            strings = {"s2d-cluster", "san-cluster", "san-cluster-anonymized", "standalone-host", "unreachable-host"})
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
    void anExistingFileIsKept() {
        assertThat(output.resolve("existing.json")).hasContent("kept");
        assertThat(output.resolve("refusal.txt")).content().contains("exists already");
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
