/// Plans designs for a scenario and gives each requirement a verdict: Met, Met if, Not met or Unknown.
///
/// Java calculates the figures of a design, and the rules judge them. A failed check or a blocking finding either
/// adds a required change, after which the design is built again, or decides the verdict. The simulation is in `proof`.
/// Start at [io.faultline.assessment.Assessor].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "result",
            "result :: *",
            "units",
            "design",
            "design :: *",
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
package io.faultline.assessment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
