package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.PowerShellSnippets.Comparison;
import io.faultline.console.PowerShellSnippets.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class PowerShellSnippetsTest {

    @ParameterizedTest
    @MethodSource("io.faultline.console.PowerShellSnippets#topics")
    void snippetsGiveTheRecordedOutputOrAreListed(Path topic) throws IOException {
        List<Comparison> comparisons = PowerShellSnippets.compare(PowerShellSnippets.recordingOf(topic));
        Set<String> unsupported = PowerShellSnippets.unsupported();

        assertThat(comparisons)
                .extracting(Comparison::snippet)
                .as("Recorded snippets; run ./faultline bench powershell --record")
                .isEqualTo(Files.readAllLines(topic));
        assertThat(comparisons)
                .filteredOn(
                        one -> one.outcome() != (unsupported.contains(one.snippet()) ? Outcome.REFUSED : Outcome.EQUAL))
                .isEmpty();
    }

    @Test
    void everyListedSnippetBelongsToATopic() throws IOException {
        List<String> snippets = new ArrayList<>();
        for (Path topic : PowerShellSnippets.topics()) {
            snippets.addAll(Files.readAllLines(topic));
        }
        assertThat(PowerShellSnippets.unsupported()).isSubsetOf(snippets);
    }
}
