package io.faultline.course.results;

import java.util.List;

/// A kind of damage that costs points.
public sealed interface DamageKind {

    /// A finding of the health check.
    ///
    /// @param id the ID of its deduction
    record Finding(String id) implements DamageKind {}

    /// A violated constraint.
    ///
    /// @param rules its wording; several if the stored penalty fits more than one, and none if it fits none
    record Constraint(List<String> rules) implements DamageKind {}
}
