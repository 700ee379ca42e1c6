package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A shell script that logs its arguments stands in for `apt-get`.
@NullMarked
@DisabledOnOs(OS.WINDOWS)
class PackageInstallerTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void withoutConsentItOnlyPrintsTheCommand() throws IOException {
        assertThat(offer(false, "browser")).contains("To install it, run: ").endsWith(" install browser\n");
        assertThat(folder.resolve("apt-get.log")).doesNotExist();
    }

    @Test
    void withConsentItInstallsTheFirstPackageThatExists() throws IOException {
        assertThat(offer(true, "missing", "browser", "another")).doesNotContain("To install it");
        assertThat(Files.readAllLines(folder.resolve("apt-get.log")))
                .endsWith("-qq install -y missing", "-qq install -y browser");
    }

    private String offer(boolean agrees, String... packages) throws IOException {
        Path script = Files.writeString(folder.resolve("apt-get"), "echo \"$*\" >>\"$0.log\"; [ \"$4\" != missing ]");
        var output = new ByteArrayOutputStream();
        new PackageInstaller(
                        List.of("sh", script.toString()),
                        _ -> agrees,
                        new PrintStream(output, true, StandardCharsets.UTF_8))
                .offer("A browser", packages);
        return output.toString(StandardCharsets.UTF_8);
    }
}
