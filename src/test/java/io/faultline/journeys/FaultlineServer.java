package io.faultline.journeys;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.OS;

/// The packaged application in a process of its own, on a free port, as a user starts it.
public final class FaultlineServer implements AutoCloseable {

    private static final String JAR = System.getProperty("faultline.jar", "target/faultline.jar");
    private static final String READY = "Faultline is ready: ";
    private static final Pattern CODE = Pattern.compile("with the class code (\\S+)");
    private static final Pattern PASSWORD = Pattern.compile("one-time password (\\S+)");

    private final Process process;
    private final Thread reader;
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile String url = "";

    private FaultlineServer(Process process) {
        this.process = process;
        reader = Thread.ofPlatform().daemon().start(this::read);
    }

    /// Starts a server on this folder and waits until it answers.
    ///
    /// @param options more of what `run` takes
    public static FaultlineServer on(Path data, String... options) {
        return with(jvm("run"), data, options);
    }

    /// Returns the options and the startup cache that `./faultline` uses for a command, without the optimizing
    /// compiler: a test is over before that would pay.
    static List<String> jvm(String command) {
        String name = switch (command) {
            case "run" -> "run";
            case "advise", "audit", "what-if", "incident", "lint" -> "advise";
            default -> "simulate";
        };
        var all = new ArrayList<>(List.of(
                name.equals("run") ? "@src/dist/server.options" : "@src/dist/cli.options",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=128m"));
        if (OS.LINUX.isCurrentOs()) {
            all.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
        }
        var cache = Path.of(JAR).resolveSibling(name + ".aot");
        if (Files.exists(cache)) {
            all.addAll(List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on")); // fails if the cache is unusable
        }
        return all;
    }

    /// The same with other options of the JVM.
    public static FaultlineServer with(List<String> jvm, Path data, String... options) {
        var arguments = new ArrayList<>(List.of("run", "--port", "0", "--data", data.toString()));
        arguments.addAll(List.of(options));
        return started(command(jvm, arguments));
    }

    /// Returns a command of the packaged program, not yet started.
    static ProcessBuilder command(List<String> jvm, List<String> arguments) {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(jvm);
        // `test NAME` runs the program from its compiled classes.
        String classPath = System.getProperty("faultline.classPath");
        command.addAll(classPath == null ? List.of("-jar", JAR) : List.of("@" + classPath, "io.faultline.cli.Main"));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /// Starts a server by any command, such as a start script, and waits until it answers.
    public static FaultlineServer started(ProcessBuilder command) {
        try {
            var process = command.redirectErrorStream(true).start();
            var server = new FaultlineServer(process);
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            server.awaitReady();
            ResourceUsage.SERVER.count(server.url);
            return server;
        } catch (IOException broken) {
            throw new java.io.UncheckedIOException(broken);
        }
    }

    public String url() {
        return url;
    }

    /// What it has printed so far: the log of the server, with the one-time password in it.
    public List<String> log() {
        return log;
    }

    /// The code of the class that a new server begins with.
    public String classCode() {
        return logged(CODE);
    }

    /// Returns the password with which the first instructor of a new server signs in.
    public String oneTimePassword() {
        return logged(PASSWORD);
    }

    private String logged(Pattern value) {
        return log.stream()
                .map(value::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow();
    }

    public ProcessHandle process() {
        return process.toHandle();
    }

    /// Ends it without warning, as a power cut would.
    public void kill() {
        ProblemGuard.allowOutage(url);
        process.destroyForcibly();
        awaitEnd();
    }

    @Override
    public void close() {
        ProblemGuard.allowOutage(url);
        // On Windows a start script stays as the parent. Process.destroy would also close the log.
        process.descendants().forEach(ProcessHandle::destroy);
        process.toHandle().destroy();
        awaitEnd();
    }

    private void read() {
        try (BufferedReader lines = process.inputReader()) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                ProblemGuard.readServerLine(line);
                log.add(line);
                if (line.startsWith(READY)) {
                    url = line.substring(READY.length()).strip();
                    started.countDown();
                }
            }
        } catch (IOException ended) {
            log.add(ended.toString());
        }
        started.countDown();
    }

    private void awaitReady() {
        try {
            if (!started.await(180, TimeUnit.SECONDS) || url.isEmpty()) {
                process.destroyForcibly();
                throw new IllegalStateException("The server did not start:\n" + String.join("\n", log));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        }
    }

    private void awaitEnd() {
        try {
            process.waitFor(30, TimeUnit.SECONDS);
            reader.join(Duration.ofSeconds(5));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
