package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.DesignValueRow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A group keeps the default replication frequency only if a stricter group meets its RPO behind those logs.
class GroupFrequencyTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String FAST = "betweenSites: 1Gbit/s";

    private static Scenario scenario(String have) {
        return Scenario.of(
                "test.yaml",
                """
                format: faultline/scenario/1
                needs: { siteDisaster: { rpo: 4h, rto: 4h } }
                workloads:
                  - { name: Orders, vms: 1, memory: 32GB, writes: 1MB/s, needs: { siteDisaster: { rpo: 1m } } }
                have: { windows: 2022, datacenterEdition: yes, domain: yes, hosts: 1, hostMemory: 384GB, vmCount: 4,
                  vmMemory: 100GB, vmStorage: 200GB, writes: 8MB/s, buy: nothing,
                """
                        + (have.contains("toAzure")
                                ? "  secondSite: no, azure: yes, "
                                : "  secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 384GB, ")
                        + have + " }");
    }

    private static DesignResult assess(String have) {
        return ASSESSOR.assess(scenario(have)).recommended();
    }

    private static List<Long> simulatedSeconds(DesignResult design) {
        return DesignBlueprint.fabric(design.design()).blueprint().state().replicas().current().stream()
                .map(replication -> replication.settings().interval().toSeconds())
                .toList();
    }

    /// Behind 5 min of 7 MB/s and 30 s of 1 MB/s, a log arrives within 24 s from 753 Mbit/s, which leaves 10% of the
    /// RPO.
    @ParameterizedTest
    @CsvSource({"200Mbit/s, 30", "752Mbit/s, 30", "753Mbit/s, 300"})
    void theLinkDecidesWhetherTheOthersKeepTheDefault(String link, long others) {
        DesignResult design = assess("betweenSites: " + link);

        assertThat(simulatedSeconds(design)).containsExactly(30L, others, others, others);
        assertThat(design.requirements().getFirst().expected().orElseThrow().rpo())
                .isLessThanOrEqualTo(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @CsvSource({"30s", "5m"})
    void aStatedFrequencyAppliesToAllGroups(String frequency) {
        assertThat(simulatedSeconds(assess(FAST + ", replicationFrequency: " + frequency)))
                .containsOnly(30L);
    }

    @Test
    void anUnknownLinkLeavesAllGroupsOnTheShortFrequency() {
        assertThat(simulatedSeconds(assess("betweenSites: unknown"))).containsOnly(30L);
    }

    @Test
    void theValuesTheConditionsAndTheJsonNameBothFrequencies() {
        DesignResult design = assess(FAST);

        assertThat(DesignValueRow.of(design))
                .extracting(row -> row.label() + ": " + row.value())
                .contains("Replication frequency: 30 s", "Replication frequency of Other VMs: 5 min");
        assertThat(design.conditions())
                .extracting(DesignCondition::text)
                .containsSubsequence(
                        "Set the replication frequency to 30 s for Orders.", "Keep Other VMs at a frequency of 5 min.");
        assertThat(design.conditions())
                .filteredOn(condition -> condition.text().contains("Orders"))
                .allMatch(condition -> condition.detail().contains("Orders"));
        assertThat(AssessmentJson.design(design).get("requirements"))
                .extracting(
                        requirement -> requirement.get("replicationFrequency").asString())
                .containsExactly("30s", "5m");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            betweenSites: 1Gbit/s | FrequencySec = 30 }                 | FrequencySec = 300 }
            toAzure: 1Gbit/s      | -ReplicationFrequencyInSeconds 30 | -ReplicationFrequencyInSeconds 300
            """)
    void theRunbookSetsBothFrequencies(String link, String strict, String usual) {
        Runbook runbook = ExampleRunbook.run(scenario(link));

        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        assertThat(RunbookMarkdown.write(runbook)).contains(strict, usual);
    }
}
