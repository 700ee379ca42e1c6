/// Tries designs in the simulation: each becomes a fabric, all get the same seeded accidents, and what is lost and how
/// long it takes is measured beside what was claimed.
///
/// Knows no threads: whoever proves asks for one run after the other, and may stop at any time.
/// Start at [io.faultline.planning.simulation.Proof].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.search",
            "planning.environment",
            "units",
            "rehearsal",
            "rehearsal::health",
            "advisor",
            "advisor::coverage",
            "advisor::facts",
            "advisor::format",
            "processor",
            "blueprint",
            "connectivity",
            "console",
            "simulation",
            "source",
            "pool",
            "precondition",
            "replica",
            "spaces",
            "fabric",
            "fabric :: *",
            "kernel"
        })
package io.faultline.planning.simulation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
