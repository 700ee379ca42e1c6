package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.incident.DraftCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("long")
class IncidentCommandTest {
    private final DraftCatalog draft;

    IncidentCommandTest(@TempDir Path folder) throws IOException {
        draft = DraftCatalog.in(folder);
    }

    @Test
    void playsADrawWithTheAuthorsCommands() throws IOException {
        assertThat(run("incident").out())
                .contains("possible-owners: A single possible owner (move-fails in three-nodes)");
        assertThat(run("incident", "paused-node", "--object", "1", "--run", "Get-ClusterNode")
                        .out())
                .containsSubsequence(
                        "SQL01 does not live migrate", "Paused", "Failed: SQL01 is online on HV02.", "Not solved");
        Path script = Files.writeString(
                draft.folder().resolve("fix.txt"),
                "Resume-ClusterNode {{other}}\r\n\r\nMove-ClusterVirtualMachineRole {{vm}} -Node {{other}}");
        assertThat(run("incident", "paused-node", "--script", script.toString()).out())
                .contains("Solved");
        assertThat(run("incident", "paused-node", "local-iso", "--repair").out())
                .contains("Solved");
    }

    @Test
    void refusesADrawThatDoesNotExist() {
        assertThat(run("incident", "local-is").err()).contains("local-iso");
        assertThat(run("incident", "local-iso", "possible-owners").err()).contains("cannot be combined");
        assertThat(run("incident", "possible-owners", "--environment", "two-nodes")
                        .err())
                .contains("three-nodes");
        assertThat(run("incident", "local-iso", "--object", "3").code()).isEqualTo(2);
    }

    @Test
    void lintIncludesTheCatalog() throws IOException {
        assertThat(run("lint", "incidents").out().strip()).isEqualTo("incidents: valid");
        draft.replace("causes/paused-node", "text: The", "txt: The");
        assertThat(run("lint").out()).contains("paused-node.yaml:6");
        assertThat(Ran.by("lint", draft.folder().resolve("incidents").toString())
                        .out())
                .contains("paused-node.yaml:6");
        assertThat(run("incident", "--lint", "paused-node").code()).isEqualTo(1);
        assertThat(run("incident", "--lint", "local-iso").code()).isZero();
    }

    private Ran run(String... arguments) {
        return Ran.by(Stream.concat(
                        Stream.of(arguments), Stream.of("--labs", draft.folder().toString()))
                .toArray(String[]::new));
    }
}
