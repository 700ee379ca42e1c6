package io.faultline.planning.environment;

import io.faultline.advisor.ProcessorName;
import io.faultline.planning.inventory.InventoryHost;
import java.util.Optional;

/// A host as it is simulated.
///
/// @param name        unique in the inventory, and valid in a blueprint
/// @param site        empty unless the hosts are in several sites
/// @param memoryBytes assumed unless `memoryKnown`
/// @param source      has only a name if the host is assumed
public record EnvironmentHost(
        String name,
        String site,
        long memoryBytes,
        boolean memoryKnown,
        Optional<Integer> cores,
        Optional<ProcessorName> processor,
        InventoryHost source) {}
