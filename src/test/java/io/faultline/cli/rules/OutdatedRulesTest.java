package io.faultline.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.library.RuleLibrary;
import io.faultline.cli.Ran;
import io.faultline.testing.ReleasedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("long")
class OutdatedRulesTest {
    private static final String RULE = "DCU-001";

    @Test
    void onlyAnUnchangedCopyOfAnUpdatedRuleGetsAWarning(@TempDir Path directory) throws IOException {
        Path released = ReleasedFolders.extract("06b16967", "rules", directory);
        String source = RuleLibrary.in(released).find(RULE).orElseThrow().path();
        Path folder = Files.createDirectories(directory.resolve("own/checks"));
        for (String extension : List.of(".drl", ".md", ".suite.yaml")) {
            Files.copy(Path.of(source.replace(".drl", extension)), folder.resolve("copy" + extension));
        }
        assertThat(warnings(directory)).contains("Warning: ", "earlier release", RULE, "only your own rules");

        Path copy = folder.resolve("copy.drl");
        Files.writeString(copy, "// Our own version.\n" + Files.readString(copy));
        assertThat(warnings(directory)).isEmpty();
        Files.writeString(copy, RuleLibrary.shipped().find(RULE).orElseThrow().rule());
        assertThat(warnings(directory)).isEmpty();
    }

    private static String warnings(Path directory) {
        return Ran.by(
                        "what-if",
                        "recovery",
                        "--link",
                        "100",
                        "--rules",
                        directory.resolve("own").toString())
                .err();
    }
}
