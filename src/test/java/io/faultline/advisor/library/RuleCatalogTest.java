package io.faultline.advisor.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Technology;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RuleCatalogTest {
    private final RuleCatalog catalog = new RuleCatalog(RuleLibrary.shipped());

    private static List<String> ids(List<RuleCatalog.Entry> entries) {
        return entries.stream().map(entry -> entry.rule().id()).toList();
    }

    private List<String> search(String words) {
        return ids(catalog.search(words, Optional.empty(), Optional.empty()));
    }

    @Test
    void aBlankSearchListsEveryRule() {
        assertThat(search(" ")).hasSameSizeAs(RuleLibrary.shipped().rules()).isSorted();
    }

    @Test
    void aRuleIsFoundByItsIdAndByAllWordsOfAQuery() {
        assertThat(search("dpo-005")).startsWith("DPO-005");
        assertThat(search("Policy  oldest")).contains("DPO-005");
        assertThat(search("DME007")).startsWith("DME-007");
        assertThat(search("headroomPercent")).contains("DME-007", "DCS-005");
        assertThat(ids(catalog.search("", Optional.empty(), Optional.of("Policy"))))
                .contains("DPO-005", "DME-007");
        assertThat(search("policy oldest zebra")).isEmpty();
    }

    @Test
    void filtersCombineAndKnowDesignRules() {
        List<String> quorum =
                ids(catalog.search("", Optional.of(Technology.FAILOVER_CLUSTERING), Optional.of("Quorum")));
        assertThat(quorum).contains("DQU-002").doesNotContain("DPO-005").noneMatch(id -> id.startsWith("HR-"));
        assertThat(ids(catalog.search("", Optional.of(Technology.HYPER_V_REPLICA), Optional.of("Quorum"))))
                .doesNotContain("DQU-002");
    }

    @Test
    void theSourceOfACustomRuleCannotBeProbed() {
        var custom = new RuleCatalog(RuleLibrary.in(Path.of("src/docs/examples/policy-rules")));
        assertThat(custom.find("org-001").orElseThrow().rule().rule()).contains("advice.check");
        assertThat(ids(custom.search("ORG-001", Optional.empty(), Optional.empty())))
                .containsExactly("ORG-001");
        assertThat(custom.search("ORG-001 advice.check", Optional.empty(), Optional.empty()))
                .isEmpty();
    }
}
