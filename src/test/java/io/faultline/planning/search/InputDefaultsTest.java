package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scenario values get their defaults where the inputs of a design are resolved, and nowhere else.
class InputDefaultsTest {

    private static final Path SOURCES = Path.of("src/main/java/io/faultline/planning");

    /// These turn a missing value into its bounds, its planning value or the zero of a fact.
    private static final Set<String> RESOLVERS = Set.of("Assumptions", "DesignValues", "InputBounds", "PlanningValues");

    /// These choose the values that a design lists as assumed or proposed, which are never a bare zero.
    private static final Set<String> BUILDERS = Set.of(
            "AssumedSettings", "DesignBuilder", "HardwareTrial", "HostBuilder", "StorageBuilder", "VmPopulation");

    /// Matches a lookup with a fallback, except an empty list or wording.
    private static final Pattern DEFAULT = Pattern.compile(
            "\\.(?:get|find|answer)\\([^()]+\\)(?:\\.map\\([\\w:]+\\))?\\.(?:orElse|orElseGet|or(?!\\(\\(\\)))\\((?!List\\.of\\(\\)|\")([^()]*)");

    private static final Set<String> ZEROS = Set.of("0", "0L", "false", "Duration.ZERO");

    @ParameterizedTest
    @ValueSource(strings = {"design", "assessment", "search", "result"})
    void onlyTheResolversHaveDefaults(String module) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES.resolve(module))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString().replace(".java", "");
                // The figures of an environment as it is today are not those of a design.
                if (!RESOLVERS.contains(name) && !file.startsWith(SOURCES.resolve("assessment/current"))) {
                    defaults(Files.readString(file)).stream()
                            .filter(value -> !BUILDERS.contains(name) || ZEROS.contains(value))
                            .forEach(value -> found.add(name + ": " + value));
                }
            }
        }

        assertThat(found).as("Use DesignValues.bounds or PlanningValues").isEmpty();
    }

    @Test
    void aDefaultIsFoundAcrossLines() {
        assertThat(defaults("stated.get(HOSTS)\n    .orElse(0); have.answer(WRITES).or(1L)"))
                .containsExactly("0", "1L");
        assertThat(defaults("stated.get(HOSTS).orElseThrow(); sizes.max().orElse(0)"))
                .isEmpty();
    }

    private static List<String> defaults(String source) {
        return DEFAULT.matcher(source.replaceAll("\\s+", ""))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
