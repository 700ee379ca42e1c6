package io.faultline.bench.windows;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The exit code, standard output and standard error of a program that has ended.
public record CommandResult(int exitCode, List<String> output, String errors) {
    private static final int TIMEOUT_MINUTES = 5;

    /// Runs a program to its end.
    public static CommandResult of(ProcessBuilder command) throws IOException {
        // Wine's background processes would keep a pipe open.
        Path output = Files.createTempFile("faultline-output", ".txt");
        Path errors = Files.createTempFile("faultline-errors", ".txt");
        try {
            Process process = command.redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IOException(
                        command.command() + " did not end within " + TIMEOUT_MINUTES + " minutes.\n" + read(errors));
            }
            return new CommandResult(process.exitValue(), read(output).lines().toList(), read(errors));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(command.command() + " was interrupted.");
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /// Runs a program that must exit with 0, and returns its standard output.
    public static List<String> requireSuccess(ProcessBuilder command) throws IOException {
        CommandResult result = of(command);
        if (result.exitCode != 0) {
            throw new IOException(command.command() + " failed: " + result);
        }
        return result.output;
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
