package io.faultline.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.bench.windows.Java24Conversion;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the parts of `bench windows` that need no Wine.
@NullMarked
class WindowsBenchTest {
    @Test
    void everyMissingPrerequisiteIsExplained(@TempDir Path jdk) throws IOException {
        Files.createFile(Files.createDirectory(jdk.resolve("bin")).resolve("java.exe"));
        var options = Options.of("--jdk", jdk.toString(), "--wine", "no-wine");

        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"23.0.2\"");
        assertThatThrownBy(() -> WindowsPrerequisites.of(options))
                .isInstanceOf(MissingProgramException.class)
                .hasMessageContainingAll("./faultline package", "is version 23", "'no-wine' does not exist");

        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"24\"");
        assertThatThrownBy(() -> WindowsPrerequisites.of(options)).hasMessageNotContaining("--jdk");
    }

    @Test
    void onlyJava24NeedsTheConversion() {
        Path any = Path.of("");

        assertThat(new WindowsPrerequisites(any, any, 10, any, 24).needsConversion())
                .isTrue();
        assertThat(new WindowsPrerequisites(any, any, 10, any, 25).needsConversion())
                .isFalse();
    }

    @Test
    void theConversionChangesOnlyTheVersionOfJava25Classes(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("runtime")).resolve("release"), "JAVA_VERSION=\"24.0.2\"");
        Files.writeString(home.resolve("cli.options"), "-Xss1m");
        Files.writeString(home.resolve("server.options"), "-Xss2m");
        try (var jar = FileSystems.newFileSystem(home.resolve("faultline.jar"), Map.of("create", true))) {
            Files.write(jar.getPath("New.class"), classFile(69));
            Files.write(jar.getPath("Old.class"), classFile(61));
            Files.write(jar.getPath("data.bin"), classFile(69));
        }

        assertThat(Java24Conversion.apply(home)).isEqualTo(1);

        try (var jar = FileSystems.newFileSystem(home.resolve("faultline.jar"))) {
            assertThat(jar.getPath("New.class")).hasBinaryContent(classFile(68));
            assertThat(jar.getPath("Old.class")).hasBinaryContent(classFile(61));
            assertThat(jar.getPath("data.bin")).hasBinaryContent(classFile(69));
        }
        assertThat(home.resolve("runtime/release")).hasContent("JAVA_VERSION=\"25.0.2\"");
        assertThat(home.resolve("server.options"))
                .content()
                .startsWith("-XX:+Ignore")
                .endsWith("\n-Xss2m");
    }

    private static byte[] classFile(int majorVersion) {
        return HexFormat.of().parseHex("cafebabe0000%04x0045".formatted(majorVersion));
    }
}
