package io.faultline.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.bench.learners.Learner;
import io.faultline.cli.Ran;
import io.faultline.database.DataFolder;
import io.faultline.database.MigratedDatabase;
import io.faultline.planning.inventory.reader.SampleFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;

/// Every command of the packaged jar, in a process of its own.
@Tag("packaged")
class PackagedCommandsIT {
    private static final String EXAMPLES = "src/test/resources/examples/";
    private static final String LAB = "patch-a-host-without-downtime";

    private record Outcome(int exitCode, String out, String err) {}

    private final Path folder;
    private final Path data;

    PackagedCommandsIT(@TempDir Path folder) {
        this.folder = folder;
        this.data = folder.resolve("data");
    }

    @Test
    void backupPasswordAndRestoreWorkBesideARunningServer() throws Exception {
        // Longer than the path of a socket may be.
        Path deep = data.resolve("a".repeat(100));
        String backup = folder.resolve("all.zip").toString();
        String[] where = {"--data", deep.toString()};
        FaultlineServer server = FaultlineServer.on(deep, "--management-port", "0");
        try (server) {
            URI address = URI.create(server.url());
            Learner.join(address, server.classCode(), "Before", LAB).type("Get-VM");
            assertThat(run(where, "backup", backup).out()).startsWith("Backup saved to " + backup);
            Learner.join(address, server.classCode(), "After", LAB).type("Get-VM");
            assertThat(run(where, "password", "instructor").out()).contains("one-time password");
            assertFails(runHere(where, "password", "nobody"), "The instructor 'nobody' was not found");
            assertFails(runHere(where, "restore", folder.toString()), "does not exist");
            assertFails(run(where, "run", "--port", "0"), "The data is in use");

            Outcome restored = run(where, "restore", backup);

            assertThat(restored.out())
                    .as(restored.err())
                    .contains("The data was restored from", "The previous data was moved to");
            assertThat(server.process().isAlive()).isTrue();
            for (String probe : List.of("liveness", "readiness")) {
                var answer = get(server.url() + "/actuator/health/" + probe);
                assertThat(answer.body()).isEqualTo("{\"status\":\"UP\"}");
                assertThat(answer.headers().allValues("Set-Cookie")).isEmpty();
            }
            String metrics = server.log().stream()
                    .filter(line -> line.startsWith("Metrics are at "))
                    .map(line -> line.substring(line.indexOf("http")))
                    .findFirst()
                    .orElseThrow();
            assertThat(get(metrics).body()).contains("faultline_database_available 1.0", "faultline_attempts_open{");
            assertThat(get(metrics.replace("prometheus", "health/readiness")).statusCode())
                    .isEqualTo(200);
            assertThat(get(server.url() + "/actuator/prometheus").statusCode()).isEqualTo(302);
            assertThat(get(server.url() + "/actuator/env").statusCode()).isEqualTo(302);
            Learner.join(address, server.classCode(), "Later", LAB).type("Get-VM");
            assertThat(runHere(where, "backup", backup).exitCode()).isZero();
        }
        assertThat(server.log()).noneMatch(line -> line.contains("ERROR") || line.contains("\tat "));
        assertThat(names(deep)).containsExactly("Before", "Later", "instructor");
        try (var files = Files.walk(deep)) {
            assertThat(files.toList())
                    .noneMatch(file -> file.toString().contains("making-"))
                    .allSatisfy(PackagedCommandsIT::assertOwnerOnly);
        }
    }

    @Test
    void anEmptyDatabaseIsRefusedAndTheNamedBackupRestoresIt() throws Exception {
        String[] where = {"--data", data.toString()};
        Path backups = Files.createDirectory(folder.resolve("other disk"));
        Path newest = backups.resolve("faultline-2026-12-24.zip");
        assertThat(run(where, "restore", "src/test/resources/released/51d5e79/data/teaching.mv.db")
                        .exitCode())
                .isZero();
        assertThat(runHere(where, "backup", newest.toString()).exitCode()).isZero();
        Files.copy(newest, backups.resolve("faultline-2026-12-01.zip"));
        List<String> names = names(data);
        Files.write(data.resolve("faultline.mv.db"), new byte[0]);

        Outcome start = run(where, "run", "--port", "0", "--backups", backups.toString());
        assertThat(start.out() + start.err())
                .contains("is empty", newest.toString(), "new-database")
                .hasLineCount(3);
        assertThat(start.exitCode()).isEqualTo(2);
        Outcome password = runHere(where, "password", "instructor");
        assertThat(password.err()).contains("is empty", "new-database");
        assertThat(password.exitCode()).isEqualTo(2);

        assertThat(runHere(where, "restore", newest.toString()).exitCode()).isZero();
        assertThat(runHere(where, "password", "instructor").out()).contains("one-time password");
        assertThat(names(data)).isEqualTo(names);
    }

    @Test
    void aNewDatabaseReplacesAnEmptyFileButNoSoundOne() throws Exception {
        String[] where = {"--data", data.toString()};
        assertThat(runHere(where, "restore", "src/test/resources/released/51d5e79/data/teaching.mv.db")
                        .exitCode())
                .isZero();
        assertThat(runHere(where, "new-database").exitCode()).isEqualTo(2);
        assertThat(names(data)).isNotEmpty();
        Files.write(data.resolve("faultline.mv.db"), new byte[0]);

        assertThat(run(where, "new-database").exitCode()).isZero();

        assertThat(names(data)).isEmpty();
    }

    @Test
    void aFailedStartPrintsTwoLines() throws Exception {
        Path file = Files.writeString(folder.resolve("catalog.yaml"), "labs: my-lab\n");
        String[] where = {"--data", data.toString()};

        assertFails(run("run", "--port", "0", "--data", file.toString()), "is a file");
        assertFails(run("run", "--port", "0", "--data", file.resolve("below").toString()), "cannot be opened");
        assertFails(run(where, "run", "--port", "0", "--labs", folder.toString()), "catalog.yaml:1");
        List<String> otherDatabase = List.of("-Dspring.datasource.url=jdbc:h2:mem:other");
        assertFails(
                run(otherDatabase, StandardCharsets.UTF_8, "run", "--port", "0", "--data", data.toString()),
                "spring.datasource.url");
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName("localhost"))) {
            assertFails(run(where, "run", "--port", String.valueOf(taken.getLocalPort())), "is in use");
        }
    }

    @Test
    void aServerStartsWithAValidPolicyOnly() throws Exception {
        Path policy = Files.writeString(folder.resolve("policy.yaml"), "format: faultline/policy/1\nspareHost: 2\n");
        String[] where = {"--data", data.toString()};

        assertFails(run(where, "run", "--port", "0", "--policy", policy.toString()), "policy.yaml:2", "spareHosts");

        Files.writeString(policy, "format: faultline/policy/1\nspareHosts: 2\n");
        try (var server = FaultlineServer.on(data, "--policy", policy.toString())) {
            assertThat(get(server.url() + "/actuator/health/readiness").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void simulateAdviseAndLintAnswer() throws Exception {
        assertThat(run("simulate", EXAMPLES + "simulate.yaml").out())
                .contains("\"event\":\"NodeIsolated\"", "\"state\":");
        assertThat(run("advise", EXAMPLES + "advise.yaml").out()).contains("\"recommended\":[\"FAILOVER_CLUSTERING\"]");
        Outcome audit = run(
                "audit",
                "--policy",
                "src/docs/examples/policies/production.yaml",
                "src/docs/examples/workshop/inventory");
        assertThat(audit.exitCode()).as(audit.err()).isEqualTo(3);
        assertThat(run("what-if", "cpu", "Xeon Gold 6130", "Xeon Gold 6430").out())
                .contains("compatibility mode");
        assertThat(run("lint", LAB, "--seeds", "1").out())
                .startsWith(LAB + ": ")
                .doesNotContain("finding");
        assertThat(run("incident", "local-iso", "--repair").out()).contains("Ticket ", "Solved");
        Path rules = Files.createDirectories(folder.resolve("rules/pool"));
        String rule = "before-2019-no-mirror-is-nested";
        Files.writeString(rules.resolveSibling("index.txt"), "pool/" + rule + "\n");
        for (String extension : List.of(".drl", ".md", ".suite.yaml")) {
            Files.copy(Path.of("rules/pool", rule + extension), rules.resolve(rule + extension));
        }
        assertThat(run("lint", "rules", "--rules", folder.resolve("rules").toString())
                        .out())
                .contains("1 rule: ");
        assertFails(run("simulate", "missing.yaml"), "missing.yaml");
    }

    @Test
    void importReadsAWorkbook() throws Exception {
        Path workbook = Files.write(
                folder.resolve("export.xlsx"),
                SampleFiles.workbook("vInfo", SampleFiles.V_INFO, "vHost", SampleFiles.V_HOST)
                        .content());

        Outcome imported = run("import", workbook.toString());

        assertThat(imported.err()).contains("Read RVTools: 2 hosts, 6 VMs.");
        assertThat(imported.out()).contains("Büro-Süd");
    }

    @Test
    void outputSurvivesALegacyCodePage() throws Exception {
        Path scenario = folder.resolve("scenario.yaml");
        String example = Files.readString(Path.of(EXAMPLES, "advise.yaml"));
        List<String> legacy = List.of("-Dstdout.encoding=IBM850", "-Dstderr.encoding=IBM850");

        Files.writeString(scenario, example.replace("A host dies at night", "Zürich 東京"));
        String json = run(legacy, Charset.forName("IBM850"), "advise", scenario.toString())
                .out();
        assertThat(json).matches("\\p{ASCII}+");
        assertThat(JsonMapper.shared().readTree(json).path("scenario").asString())
                .isEqualTo("Zürich 東京");

        Files.writeString(scenario, example + "größe: 1\n");
        assertThat(run(legacy, Charset.forName("IBM850"), "advise", scenario.toString())
                        .err())
                .contains("größe");
    }

    /// Fails when a command is added, so that it gets a test in this class.
    @Test
    void everyCommandIsKnownHereAndHasAVersion() throws Exception {
        assertThat(io.faultline.cli.Main.COMMANDS.stream()
                        .map(type -> type.getAnnotation(Command.class).name()))
                .containsExactly(
                        "run",
                        "prepare",
                        "backup",
                        "restore",
                        "new-database",
                        "password",
                        "move-to-postgresql",
                        "import",
                        "simulate",
                        "advise",
                        "audit",
                        "what-if",
                        "lint",
                        "incident",
                        "help");
        assertThat(run("help").out()).contains("simulate", "restore");
        assertFails(run("move-to-postgresql"), "No database is specified", "--database");
        assertThat(run("--version").out()).matches("Faultline \\d[\\w.-]* \\(commit [\\w-]+\\)\\R");
        assertThat(run("run", "--version")).isEqualTo(run("--version"));
    }

    private static void assertFails(Outcome outcome, String... parts) {
        assertThat(outcome.out() + outcome.err()).contains(parts).hasLineCount(2);
        assertThat(outcome.exitCode()).isEqualTo(2);
    }

    private static void assertOwnerOnly(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .as("permissions of %s", file)
                    .endsWith("------");
        }
    }

    private static List<String> names(Path data) {
        var pool = MigratedDatabase.open(new DataFolder(data));
        try {
            return JdbcClient.create(pool)
                    .sql("select name from person order by name")
                    .query(String.class)
                    .list()
                    .stream()
                    .map(String::valueOf)
                    .toList();
        } finally {
            pool.dispose();
        }
    }

    private static HttpResponse<String> get(String address) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /// Runs a command in this JVM, where another call already shows that it works as a process.
    private static Outcome runHere(String[] options, String... arguments) {
        Ran result =
                Ran.by(Stream.concat(Stream.of(arguments), Stream.of(options)).toArray(String[]::new));
        return new Outcome(result.code(), result.out(), result.err());
    }

    private Outcome run(String[] options, String... arguments) throws Exception {
        return run(Stream.concat(Stream.of(arguments), Stream.of(options)).toArray(String[]::new));
    }

    private Outcome run(String... arguments) throws Exception {
        return run(List.of(), StandardCharsets.UTF_8, arguments);
    }

    private Outcome run(List<String> jvm, Charset console, String... arguments) throws Exception {
        Path out = folder.resolve("out.txt");
        Path err = folder.resolve("err.txt");
        var options = new ArrayList<>(FaultlineServer.jvm(arguments[0]));
        options.addAll(jvm);
        Process process = FaultlineServer.command(options, List.of(arguments))
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(2)))
                    .as("%s ends", List.of(arguments))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Outcome(
                process.exitValue(),
                new String(Files.readAllBytes(out), console),
                new String(Files.readAllBytes(err), console));
    }
}
