package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `./faultline` in a checkout that finds no JDK. The programs in the archive only print their path.
@NullMarked
@DisabledOnOs(OS.WINDOWS)
class ShellJdkDownloadTest extends AbstractJdkDownload {
    private static final String MESSAGE =
            "Faultline needs %s 25 or newer. Install it from https://adoptium.net, or set JAVA_HOME to its folder.\n";
    private String archiveFolder = "jdk/";

    ShellJdkDownloadTest() throws IOException {}

    @BeforeEach
    void createCheckout() throws IOException {
        assumeTrue(
                Programs.find("curl").or(() -> Programs.find("wget")).isPresent(),
                "Neither curl nor wget is installed.");
        Files.createDirectories(home.resolve(".mvn/jdk"));
        Files.createDirectories(home.resolve("src/main/java/io/faultline/launcher"));
        for (String file : List.of("faultline", "pom.xml", ".mvn/jdk/install.sh")) {
            Files.copy(Path.of(file), home.resolve(file));
        }
        pinFor("Another-platform");
        addProgram("java", "exit 17");
        addProgram("ldd", "echo glibc");
        addProgram("uname", "echo test");
        addProgram("sync", "");
        settings.put("HOME", home.toString());
        settings.put("FAULTLINE_JDK_SEARCH", home.toString());
        settings.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk/", "jdk/Contents/Home/", ""})
    void thePinnedJdkIsDownloadedOnceAndStarted(String folder) throws IOException {
        archiveFolder = folder;
        serve(archive("25"));
        pinFor("test-test");
        settings.keySet().removeAll(List.of("FAULTLINE_JDK_URL", "FAULTLINE_JDK_SHA256"));

        assertThat(start().output()).contains("Downloading").endsWith("/bin/java\n");
        assertThat(start().output()).startsWith(home + "/.jdks/faultline-").hasLineCount(1);
        assertThat(requests).hasValue(1);
    }

    @Test
    void anotherPlatformGetsOnlyTheMessage() throws IOException {
        settings.remove("FAULTLINE_JDK_URL");
        assertThat(start()).isEqualTo(new Programs.Result(1, MESSAGE.formatted("JDK")));
    }

    @Test
    void anUnpackedArchiveDownloadsNothing() throws IOException {
        Files.delete(home.resolve("pom.xml"));
        assertThat(start()).isEqualTo(new Programs.Result(1, MESSAGE.formatted("Java")));
    }

    @Override
    ProcessBuilder script() {
        return new ProcessBuilder("sh", home.resolve("faultline").toString(), "help");
    }

    @Override
    byte[] archive(String javaVersion) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (String name : List.of("release", "bin/java", "bin/javac")) {
                byte[] content = (name.equals("release")
                                ? "JAVA_VERSION=\"" + javaVersion + "\"\n"
                                : "#!/bin/sh\necho \"$0\"\n")
                        .getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(archiveFolder + name);
                entry.setSize(content.length);
                entry.setMode(0755);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private void pinFor(String platform) throws IOException {
        Files.writeString(
                home.resolve(".mvn/jdk/downloads.txt"),
                platform + " " + settings.get("FAULTLINE_JDK_SHA256") + " " + settings.get("FAULTLINE_JDK_URL") + "\n");
    }

    private void addProgram(String name, String body) throws IOException {
        Path file =
                Files.writeString(Files.createDirectories(home.resolve("bin")).resolve(name), "#!/bin/sh\n" + body);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
