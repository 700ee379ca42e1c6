/// What the advisor decided about a design. Screens, records and JSON render it and decide nothing.
///
/// Start at [io.faultline.result.DesignResult].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "units",
            "inventory",
            "processor",
            "design",
            "design :: *",
            "advisor",
            "advisor :: *",
            "fabric",
            "fabric :: *",
            "quorum",
            "spaces",
            "kernel"
        })
package io.faultline.result;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
