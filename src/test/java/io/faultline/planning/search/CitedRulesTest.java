package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.SoundScenario.HOST_FAILURE;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Scenario;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ReasonKind;
import io.faultline.planning.simulation.RandomScenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Every reason, question, limit and change cites a rule, unless its kind says that no rule decided.
@NullMarked
@Tag("long")
class CitedRulesTest {
    private static final Set<ReasonKind> WITHOUT_RULE = EnumSet.of(
            ReasonKind.SIMULATION,
            ReasonKind.TIE,
            ReasonKind.NO_RULE,
            ReasonKind.RANKING,
            ReasonKind.NAMED,
            ReasonKind.NAMED_NOT_JUDGED);
    private static final String NEW_CLUSTER = "format: faultline/scenario/1\nneeds: { " + HOST_FAILURE
            + " }\nhave: { vmCount: 40, vmMemory: 300GB, vmStorage: 4TB }\ntarget: { strategy: replace }\n";

    @Test
    void seededScenariosAndExamplesCiteTheirRules() throws IOException {
        List<Scenario> scenarios = new ArrayList<>();
        for (long seed = 1; seed <= Sweep.of(12, 60); seed++) {
            scenarios.add(Scenario.of("seed " + seed, RandomScenarios.small(seed)));
        }
        for (String name : List.of("01", "03", "06", "09", "12", "new-two-sites", "standard")) {
            scenarios.add(
                    Scenario.of(name, Files.readString(Path.of("src/test/resources/architectures", name + ".yaml"))));
        }
        Set<String> uncited = new TreeSet<>();
        for (Scenario scenario : scenarios) {
            for (DesignResult design : ASSESSOR.assess(scenario).designs()) {
                reasons(design)
                        .filter(check -> check.rule().isEmpty() && !WITHOUT_RULE.contains(check.kind()))
                        .forEach(check -> uncited.add(check.text()));
                design.changes().stream()
                        .filter(change -> change.causes().isEmpty())
                        .forEach(change -> uncited.add(change.text()));
            }
        }

        assertThat(uncited).isEmpty();
    }

    @Test
    void aRecommendationCitesTheRuleThatPrefersIt() {
        Check general = reason(NEW_CLUSTER);
        String policy = NEW_CLUSTER + "policy: { preferredArchitectures: [sharedStorageCluster] }\n";

        assertThat(general.kind()).isEqualTo(ReasonKind.PREFERENCE);
        assertThat(general.rule()).isEqualTo("DAR-031");
        assertThat(reason(policy).rule()).isEqualTo("DAR-010");
        assertThat(reason(policy + "off: [DAR-010]").text()).doesNotContain("policy");
    }

    @Test
    void jsonGivesTheEarlierIdOnlyOfAPortedRule() {
        Assessment assessment =
                ASSESSOR.assess(SoundScenario.of(HOST_FAILURE + ", noExternalSan: yes", SoundScenario.POOL));
        List<JsonNode> citations = AssessmentJson.of(assessment).findParents("rule");

        assertThat(citations)
                .filteredOn(node -> node.path("rule").asString().equals("DPR-001"))
                .isNotEmpty()
                .allMatch(node -> node.path("earlierRules").toString().equals("[\"SS-011\"]"));
        assertThat(citations)
                .filteredOn(node -> node.path("rule").asString().equals("DQU-002"))
                .isNotEmpty()
                .noneMatch(node -> node.has("earlierRules"));
    }

    private static Check reason(String scenario) {
        return ASSESSOR.assess(Scenario.of("test.yaml", scenario))
                .recommended()
                .choice()
                .orElseThrow()
                .reason();
    }

    private static Stream<Check> reasons(DesignResult design) {
        return Stream.<Stream<Check>>of(
                        design.requirements().stream().flatMap(verdict -> verdict.reasons().stream()),
                        design.questions().stream(),
                        design.limits().stream(),
                        design.changes().stream().flatMap(change -> change.causes().stream()),
                        design.choice().stream().map(ArchitectureChoice::reason),
                        design.choice().stream()
                                .flatMap(choice -> choice.others().stream())
                                .map(ArchitectureChoice.OtherArchitecture::reason))
                .flatMap(checks -> checks);
    }
}
