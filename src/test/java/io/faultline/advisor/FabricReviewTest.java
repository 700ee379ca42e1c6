package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the live rules find about a running fabric.
@Tag("long")
class FabricReviewTest {

    @Test
    void standaloneHostsHaveNoFindings() {
        assertThat(Advisor.shipped().findings(fabric("standalone-hosts"), SimTime.ZERO, _ -> true))
                .isEmpty();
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
                .findings(Blueprint.read("clusters.yaml", blueprint).state(), SimTime.ZERO, _ -> true)
                .stream()
                .map(Finding::text);
    }

    private static FabricState fabric(String blueprint) {
        return Blueprints.shipped(blueprint).state();
    }
}
