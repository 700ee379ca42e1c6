/// Reads a starting fabric from YAML, and the timed lines of a script that stand beside it. Every mistake is told with
/// file, line and value, all of them at once. The format is described in `src/docs/blueprint-format.md`.
///
/// Does not know labs or learners, and does not know what a script line says. Start at
/// [io.faultline.blueprint.Blueprint].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "units",
            "source",
            "precondition",
            "processor",
            "pool",
            "replica",
            "fabric",
            "fabric :: *",
            "copying",
            "spaces",
            "kernel"
        })
package io.faultline.blueprint;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
