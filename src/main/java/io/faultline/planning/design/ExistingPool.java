package io.faultline.planning.design;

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
        return hasClusterWithDrives(scenario)
                && InputBounds.of(scenario.have(), ScenarioField.HOSTS).most() > 1;
    }

    /// Returns whether that cluster has a single node, for which no pool is modeled.
    public static boolean isOnOneHost(Scenario scenario) {
        return poolNodes(scenario) == 1;
    }

    /// Returns the number of nodes of that cluster; 0 if there is none or the number is not stated.
    public static int poolNodes(Scenario scenario) {
        return hasClusterWithDrives(scenario)
                ? (int) InputBounds.of(scenario.have(), ScenarioField.HOSTS).figure()
                : 0;
    }

    private static boolean hasClusterWithDrives(Scenario scenario) {
        Holdings have = scenario.have();
        return scenario.actual().vms().isEmpty()
                && have.told(ScenarioField.ONE_CLUSTER) == Told.YES
                && have.stretched() != Told.YES
                && have.sharedStorage() != Told.YES
                && have.localDrives() != Told.NO
                && have.datacenterEdition() != Told.NO
                && have.windows().holds(version -> version.isAtLeast(WindowsVersion.WS2016)) != Told.NO
                && (have.has(ScenarioField.CAPACITY_DRIVES) || have.has(ScenarioField.RESILIENCY));
    }

    /// Returns whether the scenario states a pool at one site, or at each site of a stretch cluster.
    public static boolean isStatedAtAnySite(Scenario scenario) {
        return isStatedIn(scenario.withHoldings(scenario.have().without(ScenarioField.STRETCHED)));
    }
}
