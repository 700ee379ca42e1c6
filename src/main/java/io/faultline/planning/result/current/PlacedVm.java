package io.faultline.planning.result.current;

import io.faultline.planning.design.DesignVm;
import io.faultline.planning.inventory.InventoryVm;

/// A VM of an inventory, and where it runs today.
///
/// @param tier       empty if there are no tiers
/// @param listedHost index into the hosts; -1 if the inventory names none. The simulation may have to use another.
public record PlacedVm(DesignVm simulated, String tier, InventoryVm source, int listedHost) {

    public String name() {
        return simulated.name();
    }

    public int simulatedHost() {
        return simulated.host();
    }

    /// Returns the listed host, or else the assumed one.
    public int host() {
        return listedHost < 0 ? simulated.host() : listedHost;
    }

    /// Returns false if it fits on no host.
    public boolean running() {
        return simulated.running();
    }

    /// Returns the simulated memory, which is assumed if the inventory has none.
    public long memoryBytes() {
        return simulated.memoryBytes();
    }
}
