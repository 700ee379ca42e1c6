package io.faultline.bench.learners;

/// A command that a learner sent once.
///
/// @param line unique among all learners, and in the canonical form that the journal stores
/// @param acknowledged whether the page showed it as carried out
public record TypedCommand(String line, boolean acknowledged) {}
