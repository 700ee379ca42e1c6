package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.source.ProblemException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class ComparedArchitecturesTest {

    private static final String OPEN = "secondSite: no, azure: yes";
    private static final String ANSWERED = OPEN + ", toAzure: 1Gbit/s";

    @Test
    void addedArchitecturesFollowTheDesignsThatLinksKnow() {
        Assessment before = assess(ANSWERED, "target: replace");
        Assessment after = assess(
                ANSWERED, "target: {strategy: replace, compare: [stretchCluster, storageReplica, siteRecovery]}");

        assertThat(after.designs())
                .extracting(DesignKey::of)
                .startsWith(before.designs().stream().map(DesignKey::of).toArray(DesignKey[]::new))
                .hasSize(5);
        assertThat(cards(after, 0))
                .containsExactly("Cluster with Site Recovery", "Stretch cluster", "Cluster with Storage Replica");
        assertThat(cards(after, 2))
                .containsExactly("Cluster with Site Recovery", "Cluster with Replica", "Cluster with Storage Replica");
        assertThat(AssessmentJson.of(after).path("designs")).hasSize(3);
        assertThat(AssessmentJson.of(after).path("furtherDesigns")).hasSize(2);
        assertThat(AssessmentJson.of(before).has("furtherDesigns")).isFalse();
    }

    @Test
    void aDesignThatMeetsEverythingKeepsItsCardBesideAnUnknownRecommendation() {
        Assessment open = assess(OPEN, "target: {strategy: replace, compare: [stretchCluster, storageReplica]}");

        assertThat(cards(open, 0))
                .containsExactly("Cluster with Site Recovery", "Cluster with Replica", "Cluster with Storage Replica");
        assertThat(AssessmentSummary.of(open.designs()).headline()).endsWith("may meet both requirements.");
        assertThat(OpenQuestions.ranked(open.designs(), open.scenario())).startsWith(ScenarioField.TO_AZURE);
        assertThat(AdviceSummary.write(open))
                .contains("Cluster with Replica has no open question: All 2 met, 1 with conditions.");
        assertThat(new DecisionReasons(AssessmentSummary.of(open.designs()), 0).rejected())
                .anyMatch(option -> option.name().equals("Cluster with Replica")
                        && option.reason().orElseThrow().contains("second site"));
        assertThat(ConfirmedAlternative.of(assess(ANSWERED, "target: replace").designs()))
                .isEmpty();
    }

    @Test
    void anUnknownAlternativeHidesNoArchitectureThatMeetsEverything() {
        Assessment assessment = assess(OPEN, "");

        assertThat(cards(assessment, 0))
                .containsExactly("Cluster with Site Recovery", "Stretch cluster", "Cluster with Replica");
        assertThat(ComparedDesigns.of(assessment.allDesigns(), 0, false).nextReplaced())
                .as("The Unknown alternative gives way first")
                .contains(1);
    }

    @Test
    void anUnknownDesignWithoutPurchasesHasNoCardWhileAnArchitectureThatMeetsEverythingIsListed() {
        String yaml = """
            format: faultline/scenario/1
            needs: {unplannedHostFailure: {rpo: 15m, rto: 2h}}
            have: {vmCount: 6, vcpus: 16, vmMemory: 80GB, vmStorage: 3TB, domain: yes}
            """;
        Assessment assessment = ASSESSOR.assess(Scenario.of("test.yaml", yaml));

        assertThat(assessment.withoutPurchases().finalState()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(cards(assessment, 0)).containsExactly("Replica pair", "S2D cluster");
        assertThat(ComparedDesigns.of(assessment.allDesigns(), 0, false).lines())
                .map(index -> assessment.allDesigns().get(index))
                .containsExactly(assessment.withoutPurchases());
        assertThat(cards(assessment, assessment.allDesigns().size() - 1))
                .as("It has a card once it is selected")
                .containsExactly("Replica pair", "S2D cluster", "Existing hosts, if any");
    }

    @Test
    void aNamedArchitectureStaysFirstAndTheRecommendationKeepsItsCard() {
        Assessment named = assess(
                ANSWERED,
                "target: {strategy: replace, architecture: stretchCluster, compare: [clusterWithReplica, storageReplica]}");
        AssessmentSummary summary = AssessmentSummary.of(named.designs());

        assertThat(cards(named, 0))
                .containsExactly("Stretch cluster", "Cluster with Site Recovery", "Cluster with Storage Replica");
        assertThat(List.of(0, 1, 2)).filteredOn(summary::isRecommended).containsExactly(1);
    }

    @Test
    void anArchitectureThatDoesNotFitGetsAReason() {
        Assessment assessment = assess(ANSWERED, "target: {compare: campusCluster}");

        assertThat(assessment.recommended().choice().orElseThrow().others())
                .filteredOn(other -> other.name().type() == StandardArchitecture.CAMPUS_CLUSTER)
                .singleElement()
                .matches(other -> other.best().isEmpty());
    }

    @Test
    void theKeyReplacesNoHostsAndIsWrittenAgain() {
        Scenario scenario = scenario(OPEN, "target: {compare: [stretchCluster, campusCluster]}");

        assertThat(scenario.target().strategy()).isEmpty();
        assertThat(Scenario.of("again.yaml", ScenarioText.of(scenario))).isEqualTo(scenario);
        assertThatThrownBy(() -> scenario(OPEN, "target: {compare: [strechCluster]}"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("Did you mean stretch");
    }

    @Test
    void theAdvisorAsksForNoSizeOfHostsThatAreReplaced() {
        Scenario scenario = Scenario.of("test.yaml", """
            format: faultline/scenario/1
            needs: {unplannedHostFailure: {rto: 10m}}
            have: {hosts: 3}
            target: replace
            """);

        assertThat(OpenQuestions.ranked(ASSESSOR.assess(scenario).designs(), scenario))
                .contains(ScenarioField.VM_MEMORY)
                .doesNotContainAnyElementsOf(TargetHardware.HOST_FIELDS);
    }

    private static List<String> cards(Assessment assessment, int selected) {
        List<DesignResult> designs = assessment.allDesigns();
        return ComparedDesigns.of(designs, selected, false).columns().stream()
                .map(index -> designs.get(index).label())
                .toList();
    }

    private static Assessment assess(String have, String target) {
        return ASSESSOR.assess(scenario(have, target));
    }

    private static Scenario scenario(String have, String target) {
        return Scenario.of("test.yaml", """
            format: faultline/scenario/1
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {sharedStorage: yes, writes: 5MB/s, hosts: 3, hostMemory: 512GB, vmMemory: 200GB, vmCount: 20,
              vmStorage: 2TB, %s}
            %s
            """.formatted(have, target));
    }
}
