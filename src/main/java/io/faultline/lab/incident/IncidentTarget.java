package io.faultline.lab.incident;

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
}
