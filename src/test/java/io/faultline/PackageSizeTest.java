package io.faultline;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Limits the number of Java files in a production package, including its `package-info.java`.
class PackageSizeTest {

    private static final Path SOURCES = Path.of("src/main/java/io/faultline");
    private static final int MAX_FILES = 40;

    /// Packages with a higher limit. Split a package instead of adding or raising an entry.
    private static final Map<String, Integer> EXCEPTIONS = Map.ofEntries(
            Map.entry("advisor", 57),
            Map.entry("advisor.drools", 108),
            Map.entry("advisor.facts", 43),
            Map.entry("console", 41),
            Map.entry("console.interpreter", 45),
            Map.entry("planning.inventory.reader", 50),
            Map.entry("lab", 44),
            Map.entry("lti", 45),
            Map.entry("rehearsal", 45),
            Map.entry("ui.workshop", 46),
            Map.entry("workbench.live", 44),
            Map.entry("workbench.model", 48));

    @Test
    void noPackageExceedsItsLimit() throws IOException {
        try (var files = Files.walk(SOURCES)) {
            Map<String, Long> sizes = files.filter(file -> file.toString().endsWith(".java"))
                    .collect(groupingBy(PackageSizeTest::packageOf, counting()));

            assertThat(sizes.keySet()).containsAll(EXCEPTIONS.keySet());
            assertThat(oversized(sizes)).as("Split these packages by subject").isEmpty();
        }
    }

    @Test
    void oneFileOverTheLimitIsReported() {
        assertThat(oversized(Map.of("account", 40L, "course", 41L))).containsExactly("course has 41 files");
    }

    private static List<String> oversized(Map<String, Long> sizes) {
        return sizes.entrySet().stream()
                .filter(size -> size.getValue() > EXCEPTIONS.getOrDefault(size.getKey(), MAX_FILES))
                .map(size -> size.getKey() + " has " + size.getValue() + " files")
                .sorted()
                .toList();
    }

    private static String packageOf(Path file) {
        return SOURCES.relativize(file.resolveSibling("")).toString().replace(File.separatorChar, '.');
    }
}
