package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds and runs other programs, on Windows and elsewhere.
final class Programs {
    static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");

    /// The result of a program.
    ///
    /// @param output standard output and standard error together
    record Result(int exitCode, String output) {
        boolean succeeded() {
            return exitCode == 0;
        }
    }

    private Programs() {}

    static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", WINDOWS ? name + ".exe" : name)
                .toString();
    }

    /// Looks for a program on the `PATH`.
    static Optional<Path> find(String name) {
        for (String folder : System.getenv()
                .getOrDefault("PATH", System.getenv().getOrDefault("Path", ""))
                .split(File.pathSeparator, -1)) {
            try {
                Optional<Path> found = findIn(Path.of(folder.replace("\"", "")), name);
                if (!folder.isEmpty() && found.isPresent()) {
                    return found;
                }
            } catch (InvalidPathException ignored) {
                // The shell skips such an entry too.
            }
        }
        return Optional.empty();
    }

    static Optional<Path> findIn(Path folder, String name) {
        return (WINDOWS ? Stream.of(name + ".exe", name + ".cmd") : Stream.of(name))
                .map(folder::resolve)
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// Runs a program on the launcher's console and returns its exit code.
    static int run(ProcessBuilder builder) throws IOException {
        return builder.inheritIO().start().onExit().join().exitValue();
    }

    static Result capture(ProcessBuilder builder) throws IOException {
        var output = new StringBuilder();
        int exitCode = forEachLine(builder, line -> output.append(line).append('\n'));
        return new Result(exitCode, output.toString());
    }

    /// Passes each line of output to the consumer as it is printed, and returns the exit code.
    static int forEachLine(ProcessBuilder builder, Consumer<String> consumer) throws IOException {
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        try (var lines = process.inputReader()) {
            lines.lines().forEach(consumer);
        }
        return process.onExit().join().exitValue();
    }

    /// Writes an `@argfile` for `java` or `javac`, and returns it.
    static Path writeArguments(Path file, List<String> arguments) throws IOException {
        return Files.write(
                file,
                arguments.stream()
                        .map(argument ->
                                '"' + argument.strip().replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                        .toList(),
                Charset.forName(System.getProperty("native.encoding")));
    }
}
