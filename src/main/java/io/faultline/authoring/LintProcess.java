package io.faultline.authoring;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;

/// A [LintWorker] in a JVM of its own, with one processor and a small heap. Unlike a thread, it can be stopped, and
/// running out of memory harms nobody else. It checks one draft at a time.
final class LintProcess implements AutoCloseable {
    private static final int OUT_OF_MEMORY_EXIT_CODE = 3;
    private static final Path NICE = Path.of("/usr/bin/nice");
    private static final String ADVICE =
            "Look for a very large blueprint, range of values or text, or a solution that waits for a long time.";

    private final CheckKind kind;
    private final Process process;
    private final Writer requests;
    private final BufferedReader answers;

    LintProcess(CheckKind kind) {
        this.kind = kind;
        var builder = new ProcessBuilder(command(kind)).redirectError(ProcessBuilder.Redirect.DISCARD);
        // The server's JVM options would override the limits, and its secrets are not needed.
        builder.environment().keySet().removeIf(name -> !name.matches("(?i)SystemRoot|TEMP|TMP|LANG|LC_.*"));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        try {
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot start the process that checks labs", failure);
        }
        requests = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    private static List<String> command(CheckKind kind) {
        var command = new ArrayList<String>();
        if (kind == CheckKind.FULL && Files.isExecutable(NICE)) {
            command.add(NICE.toString());
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + kind.heapMegabytes() + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=1",
                "-XX:TieredStopAtLevel=1"));
        if (String.valueOf(LintWorker.class.getResource("LintWorker.class")).startsWith("jar:nested:")) {
            // The server runs from a jar that was not extracted.
            command.add("-Dloader.main=" + LintWorker.class.getName());
            command.add("org.springframework.boot.loader.launch.PropertiesLauncher");
        } else {
            command.add(LintWorker.class.getName());
        }
        return command;
    }

    /// Checks a draft. A check that exceeds a limit ends the process and is reported as a finding.
    LintReport check(Map<String, String> files, Duration timeLimit, IntConsumer progress) {
        var deadline = new CompletableFuture<Boolean>().orTimeout(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
        var timedOut = deadline.exceptionally(failure -> {
            close();
            return failure instanceof TimeoutException;
        });
        try {
            return exchange(files, progress).orElseGet(() -> {
                deadline.complete(false);
                return explainEnd(timedOut.join(), timeLimit);
            });
        } finally {
            deadline.complete(false);
        }
    }

    private Optional<LintReport> exchange(Map<String, String> files, IntConsumer progress) {
        try {
            requests.write(LintWorker.JSON.writeValueAsString(new LintWorker.Request(kind, files)) + "\n");
            requests.flush();
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.startsWith(LintWorker.PROGRESS)) {
                    progress.accept(Integer.parseInt(line.substring(LintWorker.PROGRESS.length())));
                } else if (line.startsWith(LintWorker.REPORT)) {
                    return Optional.of(
                            LintWorker.JSON.readValue(line.substring(LintWorker.REPORT.length()), LintReport.class));
                }
            }
            return Optional.empty();
        } catch (IOException processEnded) {
            return Optional.empty();
        }
    }

    private LintReport explainEnd(boolean timedOut, Duration timeLimit) {
        int exitCode = process.onExit().join().exitValue();
        if (timedOut) {
            return LintReport.stopped("The check was stopped after " + timeLimit.toSeconds() + " seconds.", ADVICE);
        }
        if (exitCode == OUT_OF_MEMORY_EXIT_CODE) {
            return LintReport.stopped("The check needed more than " + kind.heapMegabytes() + " MB of memory.", ADVICE);
        }
        return LintReport.stopped(
                "The check ended unexpectedly with exit code " + exitCode + ".",
                "Run the full check. If this happens again, contact the server administrator.");
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
