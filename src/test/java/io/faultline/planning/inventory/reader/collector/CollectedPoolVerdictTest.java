package io.faultline.planning.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.testing.SharedAssessments;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A storage migration does not use the cluster, but the collected VMs are stored on its pool.
class CollectedPoolVerdictTest {

    @Test
    void aPoolThatHoldsTheVmsIsMet() {
        DesignResult design = recommend(CollectorFiles.recorded("s2d-cluster"));

        assertThat(design.state()).isEqualTo(VerdictState.MET);
        assertThat(design.checks(CheckOutcome.PASSED)).extracting(Check::rule).contains("DST-006");
    }

    @Test
    void aPoolWhoseDrivesWereNotCollectedIsUnknown() {
        ObjectNode root = CollectorFiles.recorded("s2d-cluster");
        for (JsonNode host : root.withArray("hosts")) {
            ((ObjectNode) host).remove("drives");
        }
        DesignResult design = recommend(root);

        assertThat(design.state()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(design.questions()).extracting(Check::rule).contains("DST-006");
    }

    @Test
    void volumesThatGrowthExceedsLimitTheVerdict() {
        JsonNode root = CollectorFiles.recorded("s2d-cluster");

        assertThat(recommend(root, ", growthPercent: 1").limits()).isEmpty();
        assertThat(recommend(root, ", growthPercent: 100, growthYears: 4").limits())
                .extracting(Check::rule)
                .contains("DST-022");
    }

    private static DesignResult recommend(JsonNode root) {
        return recommend(root, "");
    }

    private static DesignResult recommend(JsonNode root, String more) {
        String scenario = "needs: { storageMoveWithoutDowntime: yes }\nhave: { secondVolume: yes" + more + " }\n";
        return SharedAssessments.of(TestInventories.environment(CollectorReader.read("c.json", root), scenario)
                        .scenario())
                .recommended();
    }
}
