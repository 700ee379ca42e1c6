/// What the advisor decided about a design. Screens, records and JSON render it and decide nothing.
///
/// Start at [io.faultline.planning.result.DesignResult].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.inventory",
            "units",
            "processor",
            "advisor",
            "advisor :: *",
            "fabric",
            "fabric :: *",
            "quorum",
            "spaces",
            "kernel"
        })
package io.faultline.planning.result;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
