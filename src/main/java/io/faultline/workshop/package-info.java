/// Stored design workshops: an inventory and a scenario, participants with their positions, and frozen decisions.
///
/// The facilitator is a signed-in person and uses [Facilitation]. Participants have no account: [Participation] knows
/// them by a secret that their browser keeps. Everyone reads through [Workshops], which decides what each may see.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "result",
            "result :: *",
            "coordination",
            "coordination::gate",
            "account",
            "account :: access",
            "account :: person",
            "workbench",
            "workbench::*",
            "report",
            "report::*",
            "assessment",
            "assessment::*",
            "design",
            "proof",
            "proof::rehearse",
            "proof::runbook",
            "units",
            "environment",
            "environment::*",
            "inventory",
            "advisor",
            "advisor::*",
            "fabric",
            "spaces",
            "source",
            "kernel"
        })
package io.faultline.workshop;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
