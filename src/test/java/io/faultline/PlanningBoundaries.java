package io.faultline;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.core.ApplicationModuleDetectionStrategy;
import org.springframework.modulith.core.JavaPackage;

/// Makes each sub-package of `planning` a module, and narrows what parts of two such modules may use.
@NullMarked
public final class PlanningBoundaries implements ApplicationModuleDetectionStrategy {

    private static final String ROOT = "io.faultline.";

    /// The only parts of `assessment` and `simulation` that read an inventory.
    private static final List<String> INVENTORY_READERS =
            List.of("planning.assessment.current", "planning.simulation.sweep");

    /// These parts reach the simulator only through `planning.simulation`.
    private static final List<String> SIMULATOR =
            List.of("rehearsal", "console", "simulation", "precondition", "replica", "copying");

    /// Returns whether a package must not use another, although its module may.
    static boolean forbids(String from, String to) {
        return isIn(from, INVENTORY_READERS)
                ? isIn(to, SIMULATOR)
                : isIn(from, List.of("planning.assessment", "planning.simulation"))
                        && isIn(to, List.of("planning.environment", "planning.inventory"));
    }

    private static boolean isIn(String name, List<String> packages) {
        return packages.stream().anyMatch(parent -> (name + ".").startsWith(ROOT + parent + "."));
    }

    @Override
    public Stream<JavaPackage> getModuleBasePackages(JavaPackage root) {
        return root.getDirectSubPackages().stream()
                .flatMap(module -> module.getName().equals(ROOT + "planning")
                        ? module.getDirectSubPackages().stream()
                        : Stream.of(module));
    }
}
