package io.faultline.result.verdict;

import java.util.List;
import java.util.Optional;

/// The verdict on CPU compatibility or on quorum: the checks of a design, filtered by topic.
///
/// @param state empty when the topic does not apply to the design
/// @param trace the checks that decided it, and those that asked for its changes
public record TopicVerdict(Optional<VerdictState> state, String text, List<Check> trace) {}
