package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestResultsTest {

    private static final String SKIPPED = """
            <testcase name="b"><skipped>org.opentest4j.TestAbortedException: Assumption failed: No browser.
                at org.junit.Assumptions</skipped></testcase>""";

    private final Path folder;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    TestResultsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void aSkippedTestIsNamedWithItsReason() throws IOException {
        writeReport("PageIT", 1, SKIPPED);

        assertThat(passes(false)).isTrue();
        assertThat(lines()).endsWith("SKIPPED PageIT", "  No browser.", "1 passed, 0 failed, 1 skipped");
    }

    @Test
    void aSkippedTestFailsInCi() throws IOException {
        writeReport("PageIT", 1, SKIPPED);

        assertThat(passes(true)).isFalse();
        assertThat(lines()).endsWith("1 passed, 1 failed");
    }

    @Test
    void failuresErrorsAndIncompleteReportsFail() throws IOException {
        writeReport("A", 1, "<testcase name='b'><failure>expected 2</failure></testcase>");
        writeReport("B", 1, "<testcase name='b'><error>timeout</error></testcase>");
        writeReport("C", 1, "<testcase");

        assertThat(passes(false)).isFalse();
        assertThat(lines()).containsSequence("FAILED A b", "  expected 2").endsWith("2 passed, 3 failed");
    }

    @Test
    void onlyTheTwentySlowestClassesAreListed() throws IOException {
        for (int seconds = 1; seconds <= 21; seconds++) {
            writeReport("T" + seconds, seconds, "");
        }

        assertThat(passes(true)).isTrue();
        assertThat(lines())
                .startsWith("Slowest test classes:", "    21 s  T21")
                .endsWith("     2 s  T2", "21 passed, 0 failed");
    }

    private void writeReport(String name, int seconds, String cases) throws IOException {
        Files.writeString(
                folder.resolve("TEST-" + name + ".xml"),
                "<testsuite name='io.faultline." + name + "' time='" + seconds + "'><testcase name='a'/>" + cases
                        + "</testsuite>");
    }

    private boolean passes(boolean strict) throws IOException {
        var results = new TestResults();
        results.read(folder);
        return results.print(new PrintStream(output, true, StandardCharsets.UTF_8), strict, "");
    }

    private List<String> lines() {
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
