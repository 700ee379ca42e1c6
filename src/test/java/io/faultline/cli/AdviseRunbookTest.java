package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
class AdviseRunbookTest {

    private static final String SCENARIO = """
            format: faultline/scenario/1
            needs: {unplannedHostFailure: yes}
            have: {hosts: 3, vmCount: 3, sharedStorage: yes}
            """;

    @TempDir
    private Path folder = Path.of("");

    private Ran advise(String scenario, String runbook) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), scenario);
        return Ran.by(
                "advise", file.toString(), "--runbook", folder.resolve(runbook).toString());
    }

    @Test
    void writesTheRunbookAndStillPrintsTheAdvice() throws IOException {
        Ran ran = advise(SCENARIO, "runbook.md");

        assertThat(ran.code()).isZero();
        assertThat(new JsonMapper().readTree(ran.out()).has("designs")).isTrue();
        assertThat(ran.err()).contains("Note: Wrote the runbook");
        assertThat(Files.readString(folder.resolve("runbook.md")))
                .containsSubsequence(
                        "not run on real hosts",
                        "Patch a host",
                        "Cluster CLU1",
                        "Suspend-ClusterNode",
                        "Expected result");
    }

    @ParameterizedTest
    @CsvSource({"s.yaml, would replace the input", "missing/runbook.md, existing folder", "., existing folder"})
    void refusesAnUnsuitablePath(String runbook, String message) throws IOException {
        Ran ran = advise(SCENARIO, runbook);

        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains(message);
        assertThat(folder.resolve("s.yaml")).hasContent(SCENARIO);
    }

    @Test
    void writesNothingForADesignThatCannotBeSimulated() throws IOException {
        Ran ran = advise(SCENARIO.replace("hosts: 3", "hosts: 100"), "runbook.md");

        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("cannot be simulated");
        assertThat(folder.resolve("runbook.md")).doesNotExist();
    }
}
