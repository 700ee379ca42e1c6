/// The verbs of `./faultline` that the jar knows. Only `run` starts Spring; the others stay quick because they load
/// little or nothing of it. Start at [io.faultline.cli.Main].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "coordination",
            "launcher",
            "upkeep",
            "oidc",
            "monitoring",
            "database",
            "database :: disk",
            "rehearsal",
            "rehearsal :: incident",
            "rehearsal :: json",
            "rehearsal :: progress",
            "grading",
            "lab",
            "lab :: *",
            "advisor",
            "advisor :: *",
            "console",
            "blueprint",
            "ledger",
            "source",
            "units",
            "simulation",
            "fabric",
            "kernel",
            "planning.design",
            "planning.status",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.inventory",
            "planning.inventory :: reader",
            "planning.environment",
            "planning.environment :: migration",
            "planning.assessment :: compliance",
            "planning.assessment :: current",
            "planning.search",
            "planning.simulation",
            "planning.simulation :: sweep",
            "planning.runbook",
            "planning.workshop",
            "planning.whatif",
            "planning.whatif :: *",
            "planning.report",
            "planning.report :: json",
            "planning.report :: word"
        })
package io.faultline.cli;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
