/// Turns one cluster of an inventory, and the answers of a scenario, into an [Environment] that can be simulated and
/// assessed. Every value that had to be assumed is listed. Start at [InventoryClusters].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "result",
            "result :: *",
            "inventory",
            "proof",
            "assessment",
            "assessment::*",
            "design",
            "design :: *",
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
package io.faultline.environment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
