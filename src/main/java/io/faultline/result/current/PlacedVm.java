package io.faultline.result.current;

import io.faultline.inventory.InventoryVm;

/// A VM of an inventory, and where it runs today.
///
/// @param tier          empty if there are no tiers
/// @param listedHost    index into the hosts; -1 if the inventory names none of them
/// @param simulatedHost index into the hosts
/// @param running       false if it fits on no host
/// @param memoryBytes   as simulated; assumed if `source` has none
public record PlacedVm(
        String name,
        String tier,
        InventoryVm source,
        int listedHost,
        int simulatedHost,
        boolean running,
        long memoryBytes) {

    /// Returns the listed host, or else the assumed one.
    public int host() {
        return listedHost < 0 ? simulatedHost : listedHost;
    }
}
