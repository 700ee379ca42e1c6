package io.faultline.advisor;

import java.util.List;

/// What the rules report about one part of a finished design.
///
/// @param options     every technology, weighed against the design as if it were built
/// @param corrections settings that a rule requires to be different
public record DesignReview(List<Option> options, List<Finding> findings, List<Correction> corrections) {

    /// The technology that a design uses for one need of one kind of workload.
    ///
    /// @param applicationReplicated whether the application also replicates its own data
    public record Selection(Need need, Technology technology, Workload.Kind kind, boolean applicationReplicated) {}

    /// A value that a rule requires for a scenario field.
    ///
    /// @param value as a scenario file writes it
    public record Correction(Line line, String key, String value) {}

    public Option option(Technology technology) {
        return options.stream()
                .filter(option -> option.technology() == technology)
                .findFirst()
                .orElseThrow();
    }
}
