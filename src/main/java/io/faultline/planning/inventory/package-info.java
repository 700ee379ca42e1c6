/// An inventory of real hosts and VMs, exactly as its files state it. Start at [Inventory].
///
/// A value that a file leaves out is null or an empty text, never zero. Nothing is assumed here; `environment` does
/// that. Inventories are confidential, so no value may be logged or put into a URL.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "advisor",
            "advisor::*",
            "source",
            "source :: table",
            "typed",
            "units",
            "spaces",
            "fabric",
            "fabric::*"
        })
package io.faultline.planning.inventory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
