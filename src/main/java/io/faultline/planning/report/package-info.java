/// The decision record as plain data, and its formats: Markdown, terminal text, the stored JSON and the workbooks.
/// The record of an advisor link, the record of a workshop and `advise` all use it.
///
/// Nothing is judged or simulated here. Start at [io.faultline.planning.report.DecisionReport].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "planning.design",
            "planning.design :: *",
            "planning.result",
            "planning.result :: *",
            "planning.inventory",
            "planning.inventory :: reader",
            "planning.environment",
            "planning.environment :: migration",
            "planning.simulation",
            "kernel",
            "source",
            "advisor",
            "advisor :: architecture",
            "advisor :: coverage",
            "advisor :: facts",
            "advisor :: format",
            "fabric",
            "fabric :: *",
            "pool",
            "quorum",
            "units"
        })
package io.faultline.planning.report;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
