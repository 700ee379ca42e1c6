package io.faultline.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Runs `./faultline dev`: serves the output of [DevBuild], and starts a new server process after each change.
///
/// The sample data and the sign-ins last until the command ends, so an open page reconnects by itself.
final class DevLoop {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(400);
    private static final String STYLE_SHEETS = "src/main/resources/META-INF/resources";
    private static final List<String> MIGRATIONS = List.of("src/main/resources/db");

    private final Project project;
    private final int port;
    private Optional<Process> server = Optional.empty();
    private Map<String, String> appliedMigrations = Map.of();

    DevLoop(Project project, List<String> arguments) {
        this.project = project;
        this.port = parsePort(arguments);
    }

    static int parsePort(List<String> arguments) {
        String given = String.join(" ", arguments);
        var option = Pattern.compile("--port[ =]([1-9]\\d{0,4})").matcher(given.isEmpty() ? "--port 8080" : given);
        if (!option.matches() || Integer.parseInt(option.group(1)) > 65_535) {
            throw new LauncherException(
                    "Invalid arguments: " + given + ". Usage: faultline dev [--port N], with N from 1 to 65535");
        }
        return Integer.parseInt(option.group(1));
    }

    /// Runs until the process is stopped.
    void run() throws IOException {
        try (var lock =
                FileChannel.open(project.target("dev.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new LauncherException(
                        "faultline dev is already running in this folder. Stop it first with Ctrl+C.");
            }
            requireFreePort();
            Map<String, String> built = Map.of();
            Map<String, String> previous = watchedFiles(project);
            while (!Thread.currentThread().isInterrupted()) {
                Map<String, String> current = watchedFiles(project);
                // Waits for two equal scans, because an editor or Git may still be writing.
                if (current.equals(previous) && !current.equals(built)) {
                    built = current;
                    rebuild();
                } else if (server.isPresent() && !server.get().isAlive()) {
                    server = Optional.empty();
                    System.err.println("The server has stopped. It starts again after the next change.");
                }
                previous = current;
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    /// Returns the versions of the files whose change needs a restart. The server reads style sheets from the source.
    static Map<String, String> watchedFiles(Project project) throws IOException {
        Map<String, String> files = BuildState.scan(project, DevBuild.INPUTS);
        files.putAll(BuildState.scan(project, List.of("frontend")));
        files.keySet().removeIf(name -> name.startsWith(STYLE_SHEETS) && name.endsWith(".css"));
        return files;
    }

    private void rebuild() throws IOException {
        var progress = new Progress();
        var build = new DevBuild(project, progress);
        try {
            build.update(false);
        } catch (LauncherException | IOException | UncheckedIOException failure) {
            System.err.println(failure instanceof LauncherException ? failure.getMessage() : failure.toString());
            progress.phase("The build failed, so this change is not served. Fix the error and save again.");
            return;
        }
        progress.phase(
                server.isPresent()
                        ? "Restarting the server"
                        : "Starting the server. Changes are applied when you save; Ctrl+C stops it.");
        server.ifPresent(process -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        });
        server = Optional.of(start(build));
        if (!new FrontendBundle(project).isFresh()) {
            System.err.println("Warning: " + FrontendBundle.STALE);
        }
    }

    private Process start(DevBuild build) throws IOException {
        Path data = project.target("dev-data");
        Map<String, String> migrations = BuildState.scan(project, MIGRATIONS);
        if (!migrations.equals(appliedMigrations)) {
            FileTrees.delete(data);
            appliedMigrations = migrations;
        }
        var command = new ArrayList<>(List.of(
                Programs.jdkTool("java"),
                "@src/dist/cli.options",
                "-Xms512m",
                "-XX:MetaspaceSize=256m",
                "-XX:ReservedCodeCacheSize=128m"));
        Pattern.compile("\\S+")
                .matcher(System.getenv().getOrDefault("FAULTLINE_OPTS", ""))
                .results()
                .forEach(option -> command.add(option.group()));
        command.addAll(List.of(
                "@" + build.classPathOptions(),
                "io.faultline.cli.demo.DevServer",
                String.valueOf(port),
                data.toString(),
                STYLE_SHEETS));
        return project.process(command)
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    private void requireFreePort() {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        } catch (IOException refused) {
            throw new LauncherException("Cannot listen on port " + port + ": " + refused.getMessage()
                    + ". Choose another one with --port N.");
        }
    }
}
