package io.faultline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A temporary project on which tests run the scripts of `.lint/`.
record LintFixture(Path root) {

    static final Path TOOLS = Path.of(".lint").toAbsolutePath();

    record ScriptResult(int exitCode, String output) {}

    void writeBaseline(String... entries) throws IOException {
        write(".lint/baseline.txt", String.join("\n", entries) + "\n");
    }

    void write(String path, String content) throws IOException {
        var file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    ScriptResult run(String script, String... arguments) throws IOException, InterruptedException {
        return run(Map.of("JAVA_HOME", System.getProperty("java.home")), script, arguments);
    }

    ScriptResult run(Map<String, String> environment, String script, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("bash", TOOLS.resolve(script).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        var process = builder.start();
        try (var stream = process.getInputStream()) {
            var output = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            return new ScriptResult(process.waitFor(), output);
        }
    }
}
