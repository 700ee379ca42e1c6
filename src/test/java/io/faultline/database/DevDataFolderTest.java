package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class DevDataFolderTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyCompleteSampleDataSurvivesARestart(boolean complete, @TempDir Path root) throws IOException {
        DemoFolder first = DemoFolder.reopen(root.resolve("dev"));
        Files.createDirectories(first.data().path());
        if (complete) {
            Files.createFile(first.links());
        }

        DemoFolder second = DemoFolder.reopen(root.resolve("dev"));

        assertThat(Files.exists(second.data().path())).isEqualTo(complete);
        first.delete();
        second.delete();
    }

    @Test
    void anotherFolderIsRefusedAndKept(@TempDir Path root) throws IOException {
        Path data = Files.createDirectory(root.resolve("data"));

        assertThatThrownBy(() -> DemoFolder.reopen(root)).isInstanceOf(IOException.class);
        assertThat(data).isDirectory();
    }
}
