package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;

/// The processors between which VMs would live-migrate.
///
/// Present always.
public record ProcessorMix(
        @Figure(value = "Processors", optional = true) String models,
        @Figure("All hosts specified") boolean complete,
        @Figure("Vendors") long vendors,
        @Figure("Unknown generations") long unknownGenerations,
        @Figure("Directions that lose features") long blockedDirections,
        @Figure("Processor compatibility mode") Told compatibilityMode,

        @Figure(value = "Directions back from replacement hosts that lose features", sparse = true)
        long blockedReturns,

        @Figure(value = "All hosts are new", traced = false) boolean allNew)
        implements DesignFact {

    /// Creates the fact with the figures of fact model 5.
    public ProcessorMix(
            String models,
            boolean complete,
            long vendors,
            long unknownGenerations,
            long blockedDirections,
            Told compatibilityMode) {
        this(models, complete, vendors, unknownGenerations, blockedDirections, compatibilityMode, 0, false);
    }
}
