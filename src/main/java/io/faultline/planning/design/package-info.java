/// A design as one concrete value: hosts, VMs, storage, votes, links and settings, each given, assumed or proposed.
/// Sizing, verdicts, the diagram, the simulation and the decision record all read it.
///
/// Nothing is judged here. Start at [io.faultline.planning.design.InfrastructureDesign].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "units",
            "advisor",
            "advisor :: architecture",
            "advisor :: coverage",
            "advisor :: writes",
            "fabric",
            "fabric :: *",
            "quorum",
            "spaces",
            "pool"
        })
package io.faultline.planning.design;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
