package io.faultline.planning.result.verdict;

/// What a [Check] rests on. Code decides by this, and never by the wording.
public enum ReasonKind {
    /// A rule reported it.
    RULE,
    /// A shipped architecture rule prefers the design for a general reason, such as its simplicity.
    PREFERENCE,
    /// No rule separates the designs, so their unmet requirements and purchases do.
    RANKING,
    /// An architecture is as suitable as the first design.
    TIE,
    /// An architecture misses a requirement that the first design misses too.
    SHARED_FAILURE,
    /// The user chose the architecture.
    NAMED,
    /// The user chose an architecture that does not apply to the scenario.
    NAMED_NOT_JUDGED,
    SIMULATION,
    /// No rule has reported on the subject.
    NO_RULE
}
