package io.faultline.lab.incident;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// An object that an incident can affect, with the values and tags of its environment.
///
/// @param index its position in the pool
public record IncidentTarget(
        IncidentEnvironment environment,
        String pool,
        int index,
        int line,
        Map<String, String> values,
        List<String> tags) {
    /// Returns the name of the affected VM.
    public String vm() {
        return values.getOrDefault("vm", "");
    }

    /// Checks that the affected VM exists.
    ///
    /// @throws ProblemException if it is not among the names
    public void requireVmAmong(Collection<String> names) {
        if (!names.contains(vm())) {
            throw ProblemException.of(Problem.unknown(environment.blueprint().file(), line, "The VM", vm(), names));
        }
    }
}
