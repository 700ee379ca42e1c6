package io.faultline.advisor.facts;

import io.faultline.advisor.Told;

/// The processors between which VMs would live-migrate.
///
/// Present always.
public record ProcessorMix(
        @Figure(value = "Processors", optional = true) String models,
        @Figure("All hosts specified") boolean complete,
        @Figure("Vendors") long vendors,
        @Figure("Unknown generations") long unknownGenerations,
        @Figure("Directions that lose features") long blockedDirections,
        @Figure("Processor compatibility mode") Told compatibilityMode)
        implements DesignFact {}
