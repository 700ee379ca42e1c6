package io.faultline.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();
    private final Path file;
    private final LogFile log;

    LogFileTest(@TempDir Path folder) throws IOException {
        file = folder.resolve("logs/server.log");
        log = new LogFile(file, 4, new PrintStream(warnings, true, StandardCharsets.UTF_8));
    }

    @Test
    void rotationKeepsTheNewestFilesForTheOwnerOnly() throws IOException {
        "abcdefghijklmno".chars().forEach(letter -> log.append(Character.toString(letter) + "\n"));

        assertThat(file).hasContent("o");
        assertThat(file.resolveSibling("server.log.1")).hasContent("m\nn");
        assertThat(file.resolveSibling("server.log.5")).hasContent("e\nf");
        try (var files = Files.list(file.resolveSibling(""))) {
            assertThat(files).hasSize(LogFile.OLD_FILES + 1).allSatisfy(path -> {
                if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .isEqualTo("rw-------");
                }
            });
        }
        assertThat(warnings.size()).isZero();
    }

    @Test
    void aBlockedRotationLosesNothingAndIsReportedOnce() throws IOException {
        Path obstacle = Files.createDirectories(file.resolveSibling("server.log.0/in use"));
        log.append("first\n");
        log.append("second\n");
        Files.delete(obstacle);
        log.append("third\n");

        assertThat(file.resolveSibling("server.log.1")).hasContent("first\nsecond\nthird");
        assertThat(warnings.toString(StandardCharsets.UTF_8)).hasLineCount(1);
    }

    @Test
    void aFolderWithoutWriteAccessIsReportedAsAFileError() {
        Path readOnlyEvenForRoot = Path.of(URI.create("jrt:/java.base"));

        assertThatThrownBy(() -> new LogFile(readOnlyEvenForRoot.resolve("server.log"), 4, System.err))
                .isInstanceOf(AccessDeniedException.class);
    }
}
