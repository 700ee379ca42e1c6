/// Turns one cluster of an inventory, and the answers of a scenario, into an [Environment] that can be simulated and
/// assessed. Every value that had to be assumed is listed. Start at [InventoryClusters].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.inventory",
            "advisor",
            "advisor::*",
            "blueprint",
            "processor",
            "quorum",
            "pool",
            "spaces",
            "source",
            "units",
            "fabric",
            "fabric::*",
            "kernel"
        })
package io.faultline.planning.environment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
