package io.faultline.advisor.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.history.RuleHistory;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RuleHistoryTest {

    private static final RuleLibrary SHIPPED = Advisor.shipped().library();
    private static final Pattern BLOCKS = Pattern.compile("advice\\.(contradicts|lacks|prerequisite|requires|stops)");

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
    void anExceptionMayNameADeletedRuleAndChangesNothing() {
        List<String> deleted = RuleHistory.deletedIds().toList();

        assertThat(deleted)
                .hasSize(36)
                .isSubsetOf(SHIPPED.ids())
                .noneMatch(id -> SHIPPED.find(id).isPresent());
        assertThat(SHIPPED.disabled(deleted)).containsExactlyInAnyOrderElementsOf(deleted);
    }

    @Test
    void noShippedRuleUsesThePrefixForCustomRules() {
        assertThat(SHIPPED.ids()).noneMatch(id -> id.startsWith("ORG-"));
    }
}
