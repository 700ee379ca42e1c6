package io.faultline.design;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;

/// Recognizes a Storage Spaces Direct cluster in a scenario without an inventory.
public final class ExistingPool {

    private ExistingPool() {}

    /// Returns whether the hosts of one site form a cluster that has pool drives and no other shared storage.
    public static boolean isStatedIn(Scenario scenario) {
        return isStatedAfterAdding(scenario, 0);
    }

    /// Returns the same for the cluster with more nodes.
    public static boolean isStatedAfterAdding(Scenario scenario, int hosts) {
        Holdings have = scenario.have();
        return scenario.actual().vms().isEmpty()
                && have.told(ScenarioField.ONE_CLUSTER) == Told.YES
                && have.get(ScenarioField.HOSTS).orElse(0) + hosts > 1
                && have.stretched() != Told.YES
                && have.sharedStorage() != Told.YES
                && have.localDrives() != Told.NO
                && have.datacenterEdition() != Told.NO
                && have.get(ScenarioField.WINDOWS).orElse(WindowsVersion.WS2025).compareTo(WindowsVersion.WS2016) >= 0
                && (have.has(ScenarioField.CAPACITY_DRIVES) || have.has(ScenarioField.RESILIENCY));
    }
}
