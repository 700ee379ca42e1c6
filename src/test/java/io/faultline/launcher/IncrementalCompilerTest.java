package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After each edit, the incremental build gives the result or the error of a complete one.
@NullMarked
@Tag("long")
class IncrementalCompilerTest {
    private final Project project;
    private long edits;

    IncrementalCompilerTest(@TempDir Path root) throws IOException {
        project = new Project(root);
        write("Limits", "class Limits { static final int NODES = 2; static int spare() { return 1; } }");
        write("Sizing", "class Sizing extends Limits { static final int VOTES = NODES + 1; }");
        write(
                "Report",
                "public class Report { public static String text() { return Sizing.VOTES + \"/\" + Sizing.spare(); } }");
        write("Unrelated", "class Unrelated {}");
        compile();
    }

    @Test
    void anEditInAMethodCompilesOneFile() throws Exception {
        assertThat(compile()).isEmpty();
        write(
                "Limits",
                "class Limits { static final int NODES = 2; static int spare() { Runnable r = () -> {}; return 7; } }");

        assertThat(compile()).containsExactly("Compiling src/a/Limits.java");
        assertThat(report()).isEqualTo("3/7");
    }

    @Test
    void aChangedConstantReachesClassesThatDoNotNameIt() throws Exception {
        write("Limits", "class Limits { static final int NODES = 4; static int spare() { return 1; } }");

        assertThat(compile()).endsWith("Compiling 3 files of src");
        assertThat(report()).isEqualTo("5/1");
        assertThat(compile()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static int renamed()",
                "int spare()",
                "private static int spare()",
                "static int spare() throws Exception"
            })
    void aBrokenCallerFailsUntilItIsFixed(String declaration) throws Exception {
        write("Limits", "class Limits { static final int NODES = 2; " + declaration + " { return 1; } }");

        assertThatThrownBy(this::compile).hasMessageContaining("Report.java:1");
        assertThatThrownBy(this::compile).hasMessageContaining("Report.java:1");
        write("Limits", "class Limits { static final int NODES = 2; static long spare() { return 9; } }");
        compile();
        assertThat(report()).isEqualTo("3/9");
    }

    @Test
    void aNewEnumConstantFailsAnExhaustiveSwitch() throws Exception {
        write("State", "enum State { UP }");
        write("Unrelated", "class Unrelated { int votes(State state) { return switch (state) { case UP -> 1; }; } }");
        compile();
        write("State", "enum State { UP, DOWN }");

        assertThatThrownBy(this::compile).hasMessageContaining("Unrelated.java:1");
    }

    @Test
    void aDeletedClassIsGoneEvenForAFileThatChangedWithIt() throws Exception {
        Files.delete(project.file("src/a/Sizing.java"));
        write("Report", "class Report { Sizing sizing; }");

        assertThatThrownBy(this::compile).hasMessageContaining("Report.java:1");
        assertThat(project.target("classes/a/Sizing.class")).doesNotExist();
    }

    @Test
    void aSyntaxErrorKeepsThePreviousClasses() throws Exception {
        write("Limits", "class Limits {");

        assertThatThrownBy(this::compile).hasMessageContaining("Limits.java:1");
        assertThat(report()).isEqualTo("3/1");
    }

    @Test
    void aChangedSignatureInvalidatesTheRulesThatUseIt() throws Exception {
        FileTrees.write(project.file("rules/votes.drl"), "import a.Sizing; when Sizing()");
        FileTrees.write(project.file("rules/all.drl"), "import a.*; when Report()");
        FileTrees.write(
                project.file("rules/other.drl"), "import a.Unrelated; import b.Sizing; when Unrelated() Sizing()");
        state().markProcessed(state().changes("rules"));
        write("Limits", "class Limits { static final int NODES = 2; static long spare() { return 1; } }");
        compile();

        assertThat(state().changes("rules")).containsOnlyKeys("rules/votes.drl", "rules/all.drl");
    }

    /// Each version gets an old time of its own, as a file that is restored from a copy has.
    private void write(String name, String code) throws IOException {
        Path file = project.file("src/a/" + name + ".java");
        FileTrees.write(file, "package a; " + code);
        Files.setLastModifiedTime(file, FileTime.fromMillis(++edits * 10_000));
    }

    private BuildState state() throws IOException {
        return new BuildState(project, project.target("state.txt"));
    }

    private List<String> compile() throws IOException {
        var phases = new ArrayList<String>();
        new IncrementalCompiler(project, state(), "src", project.target("classes"), "none").compile(phases::add);
        return phases;
    }

    private Object report() throws Exception {
        try (var loader =
                new URLClassLoader(new URL[] {project.target("classes").toUri().toURL()})) {
            return loader.loadClass("a.Report").getMethod("text").invoke(null);
        }
    }
}
