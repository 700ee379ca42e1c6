/// Answers what a cluster would survive now. The design rules judge its configuration, the live rules its present
/// state, and simulated failures can only make a verdict worse.
///
/// Start at [io.faultline.planning.status.ClusterAssessment].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.assessment :: *",
            "planning.design",
            "planning.design :: *",
            "planning.environment",
            "planning.inventory",
            "planning.result",
            "planning.result :: *",
            "planning.search",
            "planning.simulation",
            "advisor",
            "advisor :: *",
            "fabric",
            "fabric :: *",
            "kernel",
            "quorum",
            "replica",
            "source",
            "spaces",
            "units"
        })
package io.faultline.planning.status;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
