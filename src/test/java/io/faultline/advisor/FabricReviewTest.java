package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.format.ScenarioText;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.Quorum;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a running fabric tells of itself, and what the rules find about it.
@Tag("long")
class FabricReviewTest {

    @Test
    void aFabricBecomesTheScenarioThatItIs() {
        Scenario scenario = Scenario.allOf(fabric("two-nodes-san"), "Two nodes").getFirst();
        assertThat(scenario.wanted()).containsExactly(Need.PLANNED_HOST_MAINTENANCE, Need.UNPLANNED_HOST_FAILURE);
        assertThat(scenario.have().windows()).isEqualTo(Answer.of(WindowsVersion.WS2025));
        assertThat(scenario.have().hosts()).isEqualTo(Answer.of(2));
        assertThat(scenario.have().sharedStorage()).isEqualTo(Told.YES);
        assertThat(scenario.have().witness()).isEqualTo(Told.NO);
        assertThat(scenario.have().spareMemoryForOneHost()).isEqualTo(Told.YES);
        assertThat(scenario.have().sharedVolumes()).isEqualTo(Answer.of(1));
        assertThat(scenario.have().clusterNetworks()).isEqualTo(Answer.of(2));
        assertThat(scenario.have().stretched()).isEqualTo(Told.NO);
        assertThat(scenario.have().processors().or(List.of()))
                .singleElement()
                .extracting(Processor::maker)
                .isEqualTo(CpuVendor.INTEL);
    }

    @Test
    void aWitnessThatCanBeReachedIsOne() {
        Cluster cluster = fabric("two-nodes-san").clusters().getFirst();
        Witness witness = new Witness(Witness.Kind.CLOUD, "w1", true);
        assertThat(witnessed(cluster, witness).witness()).isEqualTo(Told.YES);
        assertThat(witnessed(cluster, witness).witnessKind()).isEqualTo(Answer.of(Witness.Kind.CLOUD));
        Holdings lost = witnessed(cluster, witness.withOnline(false));
        assertThat(lost.witness()).isEqualTo(Told.NO);
        assertThat(lost.witnessKind().isKnown()).isFalse();
    }

    private static Holdings witnessed(Cluster cluster, Witness witness) {
        FabricState state = fabric("two-nodes-san").withCluster(cluster.withQuorum(Quorum.with(witness)));
        return Scenario.allOf(state, "").getFirst().have();
    }

    @Test
    void whatNoFabricTellsStaysUnknown() {
        Holdings have = Scenario.allOf(fabric("four-nodes-san"), "").getFirst().have();
        assertThat(List.of(have.datacenterEdition(), have.azure(), have.localDrives(), have.secondSite()))
                .containsOnly(Told.UNKNOWN);
        assertThat(have.decision().isKnown()).isFalse();
        assertThat(have.betweenSites().isKnown()).isFalse();
        assertThat(List.of(have.machinesApart(), have.refs(), have.witnessApart()))
                .containsOnly(Told.UNKNOWN);
    }

    @Test
    void aHostWithoutAClusterIsAskedForNothing() {
        assertThat(Scenario.allOf(fabric("standalone-hosts"), "").getFirst().wanted())
                .isEmpty();
        assertThat(Advisor.shipped().findings(fabric("standalone-hosts"), SimTime.ZERO))
                .isEmpty();
    }

    @Test
    void theScenarioOfAFabricIsAFileThatReadsBack() {
        Scenario scenario =
                Scenario.allOf(fabric("three-nodes-tight-memory"), "Tight").getFirst();
        assertThat(Scenario.of("written", ScenarioText.of(scenario))).isEqualTo(scenario);
    }

    @Test
    void memoryThatDoesNotFitElsewhereIsFound() {
        Scenario scenario =
                Scenario.allOf(fabric("three-nodes-tight-memory"), "Tight").getFirst();
        assertThat(scenario.have().spareMemoryForOneHost()).isEqualTo(Told.NO);
    }

    private static final String LYON = """
            clusters:
              - name: LYON
                settings: { SameSubnetThreshold: 5, ResiliencyDefaultPeriod: 600 }
                witness: { kind: cloud, name: w1 }
                storageSpacesDirect: { volumes: [{ name: Volume1, resiliency: nested two-way mirror }] }
                nodes: [{ name: HV01, drives: 4 }, { name: HV02, drives: 4 }]
            """;
    private static final String TURIN = """
              - name: TURIN
                windows: 2019
                settings: { SameSubnetThreshold: 40 }
                storageSpacesDirect: { volumes: [{ name: Volume2, resiliency: three-way mirror }, { name: Volume3 }] }
                nodes: [{ name: TU01, drives: 4 }, { name: TU02, drives: 4 }, { name: TU03, drives: 4 }]
            """;

    @Test
    void ofTwoClustersTheRulesFindWhatTheyFindOfEach() {
        List<String> each = Stream.concat(found(LYON), found("clusters:\n" + TURIN))
                .sorted()
                .toList();
        assertThat(found(LYON + TURIN)
                        .map(text -> text.replaceFirst(
                                "^(LYON|TURIN): (?=The heartbeat timeout|The resiliency period)", "")))
                .containsExactlyInAnyOrderElementsOf(each)
                .hasSizeGreaterThan(5);
        assertThat(found(LYON + TURIN))
                .anyMatch(text -> text.startsWith("LYON: The heartbeat timeout is 5 s"))
                .anyMatch(text -> text.startsWith("TURIN: The heartbeat timeout is 40 s"));
    }

    private static Stream<String> found(String blueprint) {
        return Advisor.shipped()
                .findings(Blueprint.read("clusters.yaml", blueprint).state(), SimTime.ZERO)
                .stream()
                .map(Finding::text);
    }

    @Test
    void eachOfTwoClustersCanAskTheAdvisor() {
        List<Scenario> asked =
                Scenario.allOf(Blueprint.read("clusters.yaml", LYON + TURIN).state(), "Both");
        assertThat(asked).extracting(Scenario::name).containsExactly("LYON", "TURIN");
        assertThat(asked).extracting(scenario -> scenario.have().hosts()).containsExactly(Answer.of(2), Answer.of(3));
        assertThat(asked)
                .extracting(scenario -> scenario.have().sharedVolumes())
                .containsExactly(Answer.of(1), Answer.of(2));
    }

    private static FabricState fabric(String blueprint) {
        return Blueprints.shipped(blueprint).state();
    }
}
