package io.faultline.planning.result.verdict;

import java.util.List;
import java.util.Optional;

/// The verdict on CPU compatibility or on quorum: the checks of a design, filtered by topic.
///
/// @param state empty when the topic does not apply to the design
/// @param trace the checks that decided it, and those that asked for its changes
/// @param finalState the verdict that is shown; `state` is JSON's `verdict`
/// @param directions for CPU compatibility, one for each ordered pair of different processors
public record TopicVerdict(
        Optional<VerdictState> state,
        String text,
        List<Check> trace,
        Optional<VerdictState> finalState,
        List<ProcessorDirection> directions) {

    public TopicVerdict(Optional<VerdictState> state, String text, List<Check> trace) {
        this(state, text, trace, state, List.of());
    }

    /// Returns the verdict for a new cluster, whose changes are a part of setting it up and not conditions.
    public TopicVerdict forNewCluster() {
        Optional<VerdictState> shown = state.map(given -> given == VerdictState.MET_IF ? VerdictState.MET : given);
        return new TopicVerdict(state, text, trace, shown, directions);
    }

    /// Returns whether VMs move in this way between any two processors.
    public boolean hasDirection(ProcessorDirection.Migration migration) {
        return directions.stream().anyMatch(direction -> direction.migration() == migration);
    }
}
