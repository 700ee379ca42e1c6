package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.verdict.VerdictState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `-Dinventories=2000` checks more of them.
@Tag("long")
class InventoryDesignPropertiesTest {

    @Test
    void everyDesignForAnInventoryHoldsWhenItsExportIsReplayed() {
        DesignProperties properties = new DesignProperties(2);
        for (long seed = 1; seed <= Integer.getInteger("inventories", Sweep.of(8, 20)); seed++) {
            properties.check(seed, RandomInventories.scenario(seed));
        }

        assertThat(properties.violations()).isEmpty();
        assertThat(properties.verdicts()).containsOnlyKeys(VerdictState.values());
        assertThat(properties.replayed())
                .containsKeys(Technology.LIVE_MIGRATION, Technology.FAILOVER_CLUSTERING, Technology.HYPER_V_REPLICA);
    }
}
