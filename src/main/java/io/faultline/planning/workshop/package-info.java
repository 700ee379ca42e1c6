/// Stored design workshops: an inventory and a scenario, participants with their positions, and frozen decisions.
///
/// The facilitator is a signed-in person and uses [Facilitation]. Participants have no account: [Participation] knows
/// them by a secret that their browser keeps. Everyone reads through [Workshops], which decides what each may see.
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
            "planning.assessment :: *",
            "planning.search",
            "planning.status",
            "planning.search :: sizing",
            "planning.whatif",
            "planning.simulation",
            "planning.simulation :: sweep",
            "planning.runbook",
            "planning.runbook :: rehearse",
            "planning.report",
            "planning.report :: *",
            "coordination",
            "coordination::gate",
            "account",
            "account :: access",
            "account :: person",
            "workbench",
            "workbench::*",
            "units",
            "advisor",
            "advisor::*",
            "fabric",
            "spaces",
            "source",
            "stored",
            "kernel"
        })
package io.faultline.planning.workshop;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
