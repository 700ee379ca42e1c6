package io.faultline.planning.design;

/// Where a value of a design comes from.
public enum Origin {
    /// The scenario states it.
    GIVEN,
    /// The scenario does not state it, and the design needs a value.
    ASSUMED,
    /// A required change sets it.
    PROPOSED,
    /// An inventory states it.
    READ
}
