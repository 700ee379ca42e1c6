package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs Error Prone on a small project.
@Tag("long")
class JavaLintTest {

    private static final String WARNING = "boolean test(boolean a, boolean b, boolean c) { return a && b || c; }";
    private static final String ERROR = "void test() { new IllegalStateException(); }";

    private final LintFixture project;

    JavaLintTest(@TempDir Path root) {
        project = new LintFixture(root);
    }

    @Test
    @Tag("exhaustive")
    void errorsInBaselineFilesPassEvenAfterAMoveAndAQuickRunChecksALaterChange() throws Exception {
        project.writeBaseline("src/main/java/a/Old.java", "src/main/java/a/Moved.java");
        writeClass("main", "a", "Old", ERROR);
        writeClass("main", "b", "Moved", ERROR);
        writeClass("main", "a", "Added", "");

        // Outside a repository, the first quick run checks every file.
        assertThat(project.checkJava(JavaLint.Scope.CHANGED)).isEqualTo(new LintFixture.LintResult(true, ""));

        writeClass("main", "a", "Added", WARNING);

        assertThat(project.checkJava(JavaLint.Scope.CHANGED).output()).contains("[OperatorPrecedence]");
    }

    @Test
    void warningsInNewFilesFailButTheFirstQuickRunOfACloneSkipsCommittedFiles() throws Exception {
        project.writeBaseline("src/main/java/a/Deleted.java");
        writeClass("main", "a", "Committed", WARNING);
        git("init");
        git("add", ".");
        git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-m", "Add a class");
        writeClass("test", "a", "AddedTest", WARNING);
        writeClass("main", "a", "Added", WARNING);

        assertThat(project.checkJava(JavaLint.Scope.CHANGED).output())
                .contains("Added.java")
                .doesNotContain("Committed.java");

        var result = project.checkJava(JavaLint.Scope.ALL);

        assertThat(result.output())
                .contains("Committed.java")
                .contains("Added.java:1: warning: [OperatorPrecedence]")
                .contains("AddedTest.java:1: warning: [OperatorPrecedence]");
        assertThat(result.passed()).isFalse();
    }

    private void git(String... arguments) throws Exception {
        List<String> command =
                Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        assertThat(Programs.capture(new Project(project.root()).process(command))
                        .succeeded())
                .isTrue();
    }

    @Test
    void aNullInABaselineFileFails() throws Exception {
        project.writeBaseline("src/main/java/a/Old.java", "src/main/java/a/package-info.java");
        project.write("src/main/java/a/package-info.java", "@org.jspecify.annotations.NullMarked package a;");
        writeClass("main", "a", "Old", "String name() { return null; }");

        var result = project.checkJava(JavaLint.Scope.ALL);

        assertThat(result.output()).contains("Old.java:1: error: [NullAway]");
        assertThat(result.passed()).isFalse();
    }

    private void writeClass(String tree, String packageName, String name, String body) throws Exception {
        project.write(
                "src/%s/java/%s/%s.java".formatted(tree, packageName, name),
                "package %s; class %s { %s }".formatted(packageName, name, body));
    }
}
