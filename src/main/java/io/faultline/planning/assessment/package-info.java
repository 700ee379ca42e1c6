/// Calculates the figures, checks and purchases of one design. The rules judge the figures.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.inventory",
            "planning.environment",
            "planning.environment :: migration",
            "units",
            "advisor",
            "advisor :: *",
            "fabric",
            "fabric :: *",
            "quorum",
            "spaces",
            "pool",
            "processor",
            "copying",
            "source"
        })
package io.faultline.planning.assessment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
