package io.faultline.advisor.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.testing.ReleasedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class RuleHistoryTest {

    private static final RuleLibrary SHIPPED = Advisor.shipped().library();
    private static final Pattern BLOCKS = Pattern.compile("advice\\.(contradicts|lacks|prerequisite|requires|stops)");

    @Test
    void anUnchangedReleaseHasNoCustomRulesAndAllDesignRules(@TempDir Path directory) throws IOException {
        for (String release : ReleasedFolders.RELEASES) {
            RuleLibrary library = RuleLibrary.in(ReleasedFolders.extract(release, "rules", directory));

            assertThat(library.rules().stream()
                            .filter(rule -> !RuleHistory.wasReleased(rule.id(), rule.rule()))
                            .map(rule -> rule.id() + " " + RuleHistory.checksum(rule.rule())))
                    .as("Missing from rule-history/released.txt")
                    .isEmpty();
            assertThat(library.customRules()).isEmpty();
            assertThat(library.expectedRules()).isEmpty();
            assertThat(library.disabled(List.of())).isEmpty();
            assertThat(library.ids())
                    .containsAll(SHIPPED.rules().stream()
                            .filter(RuleFile::isDesignRule)
                            .map(RuleFile::id)
                            .toList());
        }
    }

    @Test
    void leavingOutAPortedRuleDisablesItsSuccessor(@TempDir Path directory) throws IOException {
        Path folder = ReleasedFolders.extract("d2f01924", "rules", directory);
        String path = RuleLibrary.in(folder).find("SS-014").orElseThrow().path();
        Files.write(
                folder.resolve("index.txt"),
                RuleLibrary.names(folder).stream()
                        .filter(name -> !path.endsWith(name + ".drl"))
                        .toList());

        assertThat(RuleLibrary.in(folder).disabledShipped(List.of())).containsExactly("DPR-004");
    }

    @Test
    void everyScenarioRuleThatBlocksATechnologyOfADesignHasASuccessor() {
        assertThat(SHIPPED.rules().stream()
                        .filter(rule -> BLOCKS.matcher(rule.rule()).find()
                                && rule.supersededBy().isEmpty())
                        .map(RuleFile::id)
                        .filter(id -> RuleHistory.successor(id)
                                .flatMap(SHIPPED::find)
                                .filter(RuleFile::isDesignRule)
                                .isEmpty()))
                .as("Only rules about quick migration and shared-nothing moves, for which no design is built")
                .containsExactly("FA-021", "FA-022", "FA-023", "FA-033", "LM-021");
    }

    @Test
    void noShippedRuleUsesThePrefixForCustomRules() {
        assertThat(SHIPPED.ids()).noneMatch(id -> id.startsWith("ORG-"));
    }
}
