package io.faultline.course.results;

import java.util.List;

/// A kind of damage that costs points.
public sealed interface DamageKind {

    /// A finding of the health check.
    ///
    /// @param fact the ID of its health fact, or `required-fact`
    /// @param unrepaired whether the lab caused it or asked for it, and the learner did not repair it
    record Finding(String fact, boolean unrepaired) implements DamageKind {}

    /// A violated constraint.
    ///
    /// @param rules its wording; several if the stored penalty fits more than one, and none if it fits none
    record Constraint(List<String> rules) implements DamageKind {}
}
