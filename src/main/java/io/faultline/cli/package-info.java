/// The verbs of `./faultline` that the jar knows. Only `run` starts Spring; the others stay quick because they load
/// little or nothing of it. Start at [io.faultline.cli.Main].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "result",
            "result :: *",
            "report :: json",
            "coordination",
            "launcher",
            "upkeep",
            "oidc",
            "monitoring",
            "database",
            "rehearsal",
            "rehearsal :: incident",
            "rehearsal :: json",
            "proof",
            "proof :: runbook",
            "grading",
            "lab",
            "lab :: *",
            "advisor",
            "advisor :: *",
            "assessment",
            "assessment :: check",
            "design",
            "environment",
            "environment :: analysis",
            "environment :: current",
            "environment :: migration",
            "inventory",
            "inventory :: *",
            "report",
            "console",
            "blueprint",
            "ledger",
            "source",
            "units",
            "simulation",
            "fabric",
            "kernel"
        })
package io.faultline.cli;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
