/// The decision record as plain data, and its formats: Markdown, terminal text, the stored JSON and the workbooks.
/// The record of an advisor link, the record of a workshop and `advise` all use it.
///
/// Nothing is judged or simulated here. Start at [io.faultline.report.DecisionReport].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "kernel",
            "source",
            "result",
            "result :: *",
            "advisor",
            "advisor :: architecture",
            "advisor :: coverage",
            "advisor :: facts",
            "advisor :: format",
            "assessment",
            "assessment :: architecture",
            "assessment :: check",
            "assessment :: sizing",
            "design",
            "design :: *",
            "environment",
            "environment :: analysis",
            "environment :: migration",
            "fabric",
            "fabric :: *",
            "inventory",
            "inventory :: reader",
            "pool",
            "proof",
            "quorum",
            "units"
        })
package io.faultline.report;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
