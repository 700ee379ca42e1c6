package io.faultline;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.modulith.ApplicationModule;
import org.springframework.modulith.NamedInterface;

/// Checks Spring Modulith's declarations once for each pair of packages. Modulith's own verification searches all
/// modules for every reference, which takes a minute, so it confirms this check only in an exhaustive run.
final class ModuleBoundaries {
    private static final String ROOT = "io.faultline.";

    private ModuleBoundaries() {}

    /// Returns the references that no `allowedDependencies` permits.
    static List<String> violations(JavaClasses classes) {
        Map<List<String>, Boolean> allowed = new HashMap<>();
        return classes.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(reference -> !allowed.computeIfAbsent(
                        List.of(
                                reference.getOriginClass().getPackageName(),
                                reference
                                        .getTargetClass()
                                        .getBaseComponentType()
                                        .getPackageName()),
                        pair -> allows(pair.getFirst(), pair.getLast())))
                .map(reference -> reference.getDescription())
                .sorted()
                .toList();
    }

    /// Returns whether one package may use another. Without a declaration, it may use whatever is exposed.
    static boolean allows(String from, String to) {
        if (PlanningBoundaries.forbids(from, to)) {
            return false;
        }
        if (!to.startsWith(ROOT) || (from.startsWith(ROOT) && moduleOf(from).equals(moduleOf(to)))) {
            return true;
        }
        String module = moduleOf(to);
        List<String> names = to.equals(ROOT + module)
                ? List.of(module, module + "::*")
                : annotationOf(to, NamedInterface.class)
                        .map(named -> List.of(module + "::" + named.value()[0], module + "::*"))
                        .orElse(List.of());
        Optional<ApplicationModule> declaration =
                from.startsWith(ROOT) ? annotationOf(ROOT + moduleOf(from), ApplicationModule.class) : Optional.empty();
        if (declaration.isEmpty()) {
            return !names.isEmpty();
        }
        return declaration.stream()
                .flatMap(declared -> Stream.of(declared.allowedDependencies()))
                .anyMatch(name -> names.contains(name.replace(" ", "")));
    }

    /// Each sub-package of `planning` is a module of its own.
    private static String moduleOf(String packageName) {
        return packageName.substring(ROOT.length()).replaceFirst("^((planning\\.)?\\w+).*", "$1");
    }

    private static <A extends Annotation> Optional<A> annotationOf(String packageName, Class<A> type) {
        try {
            return Optional.ofNullable(
                    Class.forName(packageName + ".package-info").getAnnotation(type));
        } catch (ClassNotFoundException notAnnotated) {
            return Optional.empty();
        }
    }
}
