package io.faultline.planning.simulation.sweep;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;

/// Environments for tests whose scenario need not have requirements.
public final class TestEnvironments {

    private TestEnvironments() {}

    /// Returns the environment of the largest cluster.
    ///
    /// @param scenario the keys of a scenario file after `format`; `needs` may be left out
    public static Environment environment(Inventory inventory, String scenario) {
        return TestInventories.environment(inventory, (scenario.contains("needs:") ? "" : "needs: {}\n") + scenario);
    }
}
