package io.faultline.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.Scripted;
import org.junit.jupiter.api.Test;

class CoreGroupDrainTest {
    @Test
    void aDrainMovesTheCoreGroupToItsTarget() {
        Scripted end = Scripted.of(
                "cluster: { nodes: [HV01, HV02, HV03] }\n", "Suspend-ClusterNode HV01 -Drain -TargetNode HV03 -Wait");
        assertThat(end.cluster().coreGroupOwner()).isEqualTo(end.host("HV03").id());
    }
}
