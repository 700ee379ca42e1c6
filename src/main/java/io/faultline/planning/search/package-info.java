/// Plans designs for a scenario and gives each requirement a verdict: Met, Met if, Not met or Unknown.
///
/// Java calculates the figures of a design, and the rules judge them. A failed check or a blocking finding either
/// adds a required change, after which the design is built again, or decides the verdict.
/// Start at [io.faultline.planning.search.Assessor].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.assessment :: check",
            "planning.assessment :: compliance",
            "planning.assessment :: purchase",
            "planning.assessment :: figures",
            "planning.assessment :: architecture",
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
package io.faultline.planning.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
