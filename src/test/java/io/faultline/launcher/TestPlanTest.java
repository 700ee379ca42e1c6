package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class TestPlanTest {
    @ParameterizedTest
    @CsvSource({
        "'', '', ESSENTIAL, false",
        "'', false, ESSENTIAL, false",
        "'', true, FULL, false",
        "--full, '', FULL, false",
        "--keep-going, true, FULL, false",
        "--keep-going --exhaustive, '', FULL, true",
        "--exhaustive, '', FULL, true",
        "--quick, true, QUICK, false",
        "TestPlanTest, true, NAMED, false",
        "TestPlanTest --exhaustive, '', NAMED, true"
    })
    void theArgumentsAndCiSelectTheTier(String arguments, String ci, TestPlan.Tier tier, boolean exhaustive)
            throws IOException {
        TestPlan plan = plan(arguments, ci);

        assertThat(plan.tier()).isEqualTo(tier);
        assertThat(plan.exhaustive()).isEqualTo(exhaustive);
        assertThat(plan.keepGoing()).isEqualTo(arguments.contains("--keep-going"));
        assertThat(plan.strict()).isEqualTo(ci.equals("true"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "testplantest",
                "TestPl*",
                "io.faultline.launcher.TestPlanTest",
                "./src/test/java/io/faultline/launcher/TestPlanTest.java"
            })
    void aClassIsFoundByNameOrPath(String name) throws IOException {
        assertThat(plan(name, "").names()).containsExactly("io/faultline/launcher/TestPlanTest");
    }

    @Test
    void onlyATestOfThePackageNeedsTheJar() throws IOException {
        assertThat(plan("DistributionIT", "").needsJar()).isTrue();
        assertThat(plan("FirstSessionIT", "").needsJar()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "TestPalnTest, Did you mean TestPlanTest?",
        "TestPlanTest#missing, has no method",
        "--ful, Usage",
        "--quick --full, Usage",
        "--full TestPlanTest, Usage"
    })
    void aMistakeIsRefusedBeforeTheBuild(String arguments, String message) {
        assertThatThrownBy(() -> plan(arguments, ""))
                .isInstanceOf(LauncherException.class)
                .hasMessageContaining(message);
    }

    @Test
    void theSummaryCountsResourcesAndSaysWhatWasLeftOut(@TempDir Path reports) throws IOException {
        Files.write(reports.resolve(TestResults.USAGE_FILE), List.of("SERVER a", "AXE_SCAN b", "AXE_SCAN c"));
        var results = new TestResults();
        results.read(reports);
        var output = new ByteArrayOutputStream();

        results.print(
                new PrintStream(output, true, StandardCharsets.UTF_8),
                false,
                plan("", "").tier().remark());

        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("Servers started: 1; browser contexts: 0; axe scans: 2", "0 failed. Left out");
        assertThat(plan("--full", "").tier().remark()).isEmpty();
    }

    private static TestPlan plan(String arguments, String ci) throws IOException {
        return TestPlan.of(
                new Project(Path.of("")),
                arguments.isEmpty() ? List.of() : List.of(arguments.split(" ", -1)),
                Map.of("CI", ci));
    }
}
