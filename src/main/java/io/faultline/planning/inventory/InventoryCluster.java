package io.faultline.planning.inventory;

import io.faultline.advisor.Holdings;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The settings of a cluster, or with an empty name those of the standalone hosts.
///
/// @param have          the scenario values that the files determine, such as the witness, networks and pool drives
/// @param settings      numeric properties of `Get-Cluster`, except ResiliencyDefaultPeriod, which is in `have`
/// @param preferredSite empty for none
public record InventoryCluster(
        String name, Holdings have, boolean storageSpacesDirect, Map<String, Integer> settings, String preferredSite) {

    public InventoryCluster {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /// Returns a cluster of which only the name is known.
    public static InventoryCluster named(String name) {
        return new InventoryCluster(name, Holdings.UNKNOWN, false, Map.of(), "");
    }
}
