package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The startup caches of an installation, through its script, without a locale, in a folder with a space in its name.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It tests the shell script and POSIX permissions.")
@Tag("packaged")
class ArchiveCacheIT {

    private final Path folder;
    private final Path home;

    ArchiveCacheIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        home = Files.createDirectory(folder.resolve("Program Files"));
        for (String name : List.of(
                "faultline",
                "target/faultline.jar",
                "src/dist/cli.options",
                "src/dist/server.options",
                "src/test/resources/examples/simulate.yaml")) {
            Files.copy(Path.of(name), home.resolve(Path.of(name).getFileName()));
        }
    }

    @Test
    @Tag("exhaustive")
    void aCacheIsUsedOnlyWhileItIsCompleteCurrentAndPrivate() throws Exception {
        Process other = script("prepare", "simulate").redirectErrorStream(true).start();
        String output = Programs.capture(script("prepare", "simulate")).output()
                + new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(other.waitFor()).as(output).isZero();
        assertThat(output).containsOnlyOnce("Training the startup cache for simulate");
        Path caches = Path.of(output.substring(output.lastIndexOf("ready in ") + "ready in ".length())
                .strip());
        var trainer = new CacheTrainer(home, caches);
        List<StartupCache> simulate = List.of(StartupCache.SIMULATE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(caches)))
                .isEqualTo("rwx------");
        assertThat(sourceOfClasses()).isEqualTo("shared objects file");

        Files.setPosixFilePermissions(caches, PosixFilePermissions.fromString("rwxrwx---"));
        assertThat(sourceOfClasses()).startsWith("jar:nested:");
        assertThat(trainer.missing(simulate)).isEqualTo(simulate);
        Files.setPosixFilePermissions(caches, PosixFilePermissions.fromString("rwx------"));
        assertThat(trainer.missing(simulate)).isEmpty();

        // With its earlier time, as a restored or half-copied file has it.
        Path cache = caches.resolve("simulate.aot");
        FileTime trained = Files.getLastModifiedTime(cache);
        try (var file = FileChannel.open(cache, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
        }
        Files.setLastModifiedTime(cache, trained);
        assertThat(sourceOfClasses()).startsWith("file:");
        assertThat(trainer.missing(simulate)).isEqualTo(simulate);

        try (var jar = FileSystems.newFileSystem(home.resolve("faultline.jar"))) {
            Files.writeString(jar.getPath("upgrade.txt"), "");
        }
        assertThat(sourceOfClasses()).as("after an upgrade").startsWith("jar:nested:");
    }

    @Test
    void failedTrainingIsReportedAndLeavesNoCache() throws IOException {
        Files.writeString(home.resolve("server.options"), "-XX:+NoSuchOption");
        ProcessBuilder prepare = script("prepare", "run");
        prepare.environment().put("FAULTLINE_CACHE", folder.resolve("elsewhere").toString());

        var result = Programs.capture(prepare);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("elsewhere", "run.log").doesNotContain("\tat ");
        assertThat(FileTrees.files(folder)).noneMatch(file -> file.toString().matches(".*\\.(aot|ready)"));
        assertThat(home.resolve("cache")).doesNotExist();
    }

    @Test
    void aFolderWithAnUmlautWorksWithoutALocale() throws IOException {
        var result = Programs.capture(script().directory(folder.toFile())
                .command(
                        "sh",
                        "-c",
                        "name=$(printf 'B\\303\\274ro'); mv P* $name; sh $name/faultline --version; rm -r $name"));

        assertThat(result.output()).startsWith("Faultline ").hasLineCount(1);
    }

    private String sourceOfClasses() throws IOException {
        ProcessBuilder simulate = script("simulate", "simulate.yaml");
        simulate.environment().put("FAULTLINE_OPTS", "-Xlog:class+load");
        var result = Programs.capture(simulate);
        assertThat(result.exitCode()).isZero();
        return result.output()
                .lines()
                .filter(line -> line.contains("] io.faultline.simulation.FabricSimulation "))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*source: ", "");
    }

    private ProcessBuilder script(String... arguments) {
        var builder = new ProcessBuilder("sh", home.resolve("faultline").toString()).directory(home.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
