package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class DevLoopTest {
    @ParameterizedTest
    @CsvSource({
        "src/main/java/a/View.java, true",
        "labs/catalog.yaml, true",
        "rules/limits.yaml, true",
        "src/main/resources/glossary.yaml, true",
        "src/main/resources/META-INF/resources/shell.css, false",
        "src/main/java/a/.View.java.swp, false",
        "src/test/java/a/ViewTest.java, false",
        "frontend/generated/index.ts, false"
    })
    void onlyAChangeOfTheProgramRestartsTheServer(String file, boolean restarts, @TempDir Path root)
            throws IOException {
        var project = new Project(root);
        FileTrees.write(project.file(file), "");

        assertThat(DevLoop.watchedFiles(project).containsKey(file)).isEqualTo(restarts);
    }

    @Test
    void theOnlyOptionIsAValidPort() {
        assertThat(DevLoop.parsePort(List.of())).isEqualTo(8080);
        assertThat(DevLoop.parsePort(List.of("--port", "65535"))).isEqualTo(65_535);
        assertThatThrownBy(() -> DevLoop.parsePort(List.of("--port", "65536"))).hasMessageContaining("65536");
        assertThatThrownBy(() -> DevLoop.parsePort(List.of("--host", "0.0.0.0")))
                .hasMessageContaining("Usage");
    }
}
