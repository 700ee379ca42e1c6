package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.library.RuleLibrary;
import io.faultline.bench.learners.Learner;
import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Both archives, unpacked in a folder with a space in its name and started by their own script.
@Tag("packaged")
@Tag("exhaustive")
class DistributionIT {
    private static List<Path> archives = List.of();

    @BeforeAll
    static void createArchives(@TempDir Path folder) throws IOException {
        // LicensesIT checks the real files, which need Maven.
        FileTrees.write(folder.resolve("legal/licenses/MIT.txt"), "text");
        archives = new Distribution(new Project(Path.of("")), folder.resolve("legal"))
                .create(
                        folder.resolve("dist"),
                        Optional.of(
                                WindowsRuntime.in(WindowsRuntimeTest.runtime(folder.resolve("jre"), "25.0.1", true))));
    }

    @Test
    void thePortableZipServesALabAndGivesAdvice(@TempDir Path folder) throws Exception {
        Path home = unpack(archives.getFirst(), folder);

        assertThat(home.resolve("runtime")).doesNotExist();
        assertThat(home.resolve("docs/rules/README.md")).isNotEmptyFile();
        assertThat(home.resolve("faultline.cmd")).content().contains("\r\n");
        assertThat(home.resolve("faultline.service")).content().contains("ExecStart=");
        assertThat(home.resolve("deploy/haproxy.cfg")).hasSameTextualContentAs(Path.of("src/deploy/haproxy.cfg"));
        assertThat(run(home, System.getProperty("java.home"), "--version").output())
                .matches("Faultline \\d[\\w.-]* \\(commit [\\w-]+\\)\n");
        servesAndAdvises(home, System.getProperty("java.home"));
    }

    @Test
    void theArchiveWithARuntimeUsesNoOtherJava(@TempDir Path folder) throws Exception {
        Path home = unpack(archives.get(1), folder);

        ProcessHandle.Info server = servesAndAdvises(home, "none");

        assertThat(FileTrees.files(home))
                .as("the training has started")
                .anyMatch(file -> Programs.WINDOWS || file.endsWith(CacheFolder.LOCK));
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .as("it ends with the server")
                .noneMatch(command -> command.contains(folder.toString()));
        assertThat(Programs.WINDOWS || server.command().orElseThrow().contains("runtime"))
                .as("%s runs on the bundled runtime", server)
                .isTrue();
        writeClusteringRules(home.resolve("own"));
        assertThat(run(home, "none", "advise", "examples/advise.yaml", "--rules", "own")
                        .output())
                .as("rules compiled at run time")
                .contains("\"recommended\":[\"FAILOVER_CLUSTERING\"]");
    }

    @Test
    void theArchiveForWindowsHasOnlyTheGivenRuntime() throws IOException {
        assertThat(archives.getLast().toString()).endsWith("-windows-aarch64.zip");
        try (var zip = FileSystems.newFileSystem(archives.getLast())) {
            assertThat(FileTrees.files(zip.getPath("/")))
                    .map(file -> file.subpath(1, file.getNameCount()).toString())
                    .contains(
                            "faultline.cmd",
                            "faultline.jar",
                            "docs/lti.md",
                            "faultline-supervisor.ps1",
                            "licenses/MIT.txt")
                    .filteredOn(name -> name.startsWith("runtime/"))
                    .containsExactly("runtime/bin/java.exe", "runtime/lib/modules", "runtime/release");
        }
    }

    /// With an index, only these rules are compiled. They inherit the shipped design rules.
    private static void writeClusteringRules(Path library) throws IOException {
        List<String> names = RuleLibrary.names(Path.of("rules")).stream()
                .filter(name -> name.startsWith("clustering/") || name.startsWith("quorum/"))
                .toList();
        for (String name : names) {
            for (String extension : List.of(".drl", ".md", ".suite.yaml")) {
                FileTrees.write(
                        library.resolve(name + extension), Files.readString(Path.of("rules", name + extension)));
            }
        }
        Files.write(library.resolve("index.txt"), names);
    }

    private static ProcessHandle.Info servesAndAdvises(Path home, String javaHome) throws Exception {
        assertThat(run(home, javaHome, "advise", "examples/advise.yaml").output())
                .contains("\"recommended\":[\"FAILOVER_CLUSTERING\"]");
        try (var server = FaultlineServer.started(script(home, javaHome, "run", "--port", "0"))) {
            var learner =
                    Learner.join(URI.create(server.url()), server.classCode(), "Ada", "patch-a-host-without-downtime");
            assertThat(learner.type("Get-ClusterNode")).isPositive();
            assertThat(home.resolve(".data/faultline.mv.db")).isNotEmptyFile();
            return server.process().info();
        }
    }

    private static Programs.Result run(Path home, String javaHome, String... arguments) throws IOException {
        return Programs.capture(script(home, javaHome, arguments));
    }

    private static ProcessBuilder script(Path home, String javaHome, String... arguments) {
        var command = new ArrayList<>(
                Programs.WINDOWS
                        ? List.of("cmd", "/c", ".\\faultline.cmd")
                        : List.of(home.resolve("faultline").toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().put("JAVA_HOME", javaHome);
        builder.environment().put("FAULTLINE_CACHE", javaHome.equals("none") ? "" : "off");
        builder.environment()
                .put(
                        "FAULTLINE_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:MetaspaceSize=256m -Xms512m -Xmx512m");
        return builder;
    }

    private static Path unpack(Path archive, Path folder) throws IOException {
        Path target = Files.createDirectory(folder.resolve("Program Files"));
        if (archive.toString().endsWith(".zip")) {
            try (var zip = FileSystems.newFileSystem(archive, Map.of("enablePosixFileAttributes", true))) {
                for (Path entry : FileTrees.files(zip.getPath("/"))) {
                    Path file = target.resolve(entry.toString().substring(1));
                    Files.createDirectories(file.resolveSibling(""));
                    Files.copy(entry, file)
                            .toFile()
                            .setExecutable(Files.getPosixFilePermissions(entry)
                                    .contains(java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE));
                }
            }
        } else {
            var result =
                    Programs.capture(new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", target.toString()));
            assertThat(result.succeeded()).as(result.output()).isTrue();
        }
        try (var children = Files.list(target)) {
            return children.findFirst().orElseThrow();
        }
    }
}
