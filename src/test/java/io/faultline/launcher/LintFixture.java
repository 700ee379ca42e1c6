package io.faultline.launcher;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// A temporary project on which tests run the linters.
record LintFixture(Path root) {
    static final Project TOOLS = new Project(Path.of(""));

    record LintResult(boolean passed, String output) {}

    void writeBaseline(String... entries) throws IOException {
        write(".lint/baseline.txt", String.join("\n", entries) + "\n");
    }

    void write(String path, String content) throws IOException {
        FileTrees.write(root.resolve(path), content);
    }

    LintResult checkJava(JavaLint.Scope scope) throws IOException {
        var output = new ByteArrayOutputStream();
        boolean passed = new JavaLint(
                        TOOLS, new Project(root), new PrintStream(output, true, StandardCharsets.UTF_8), false)
                .check("classes", scope);
        return new LintResult(passed, output.toString(StandardCharsets.UTF_8));
    }

    LintResult checkTypeScript(Optional<Path> node) throws IOException {
        var output = new ByteArrayOutputStream();
        boolean passed = new TypeScriptLint(
                        TOOLS, new Project(root), new PrintStream(output, true, StandardCharsets.UTF_8))
                .check(node);
        return new LintResult(passed, output.toString(StandardCharsets.UTF_8));
    }
}
