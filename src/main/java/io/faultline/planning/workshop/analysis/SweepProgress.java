package io.faultline.planning.workshop.analysis;

import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What is known so far about the failures of one subject.
///
/// @param failures empty until the blueprint has been read
/// @param problem  why the simulation cannot continue
public record SweepProgress(
        List<SingleFailure> failures, Map<SingleFailure, FailureResult> results, Optional<String> problem) {

    static final SweepProgress NOT_STARTED = new SweepProgress(List.of(), Map.of(), Optional.empty());

    /// Returns whether it is known which failures there are, if any.
    public boolean isPrepared() {
        return !failures.isEmpty() || problem.isPresent();
    }

    public boolean isFinished() {
        return problem.isPresent() || (!failures.isEmpty() && results.size() == failures.size());
    }

    /// Returns the results in the order of the failures once all exist, and until then none.
    public List<FailureResult> completeResults() {
        return isFinished() && problem.isEmpty()
                ? failures.stream().flatMap(failure -> result(failure).stream()).toList()
                : List.of();
    }

    public Optional<FailureResult> result(SingleFailure failure) {
        return Optional.ofNullable(results.get(failure));
    }

    SweepProgress with(FailureResult result) {
        Map<SingleFailure, FailureResult> more = new HashMap<>(results);
        more.put(result.failure(), result);
        return new SweepProgress(failures, Map.copyOf(more), problem);
    }

    SweepProgress stopped(String reason) {
        return new SweepProgress(failures, results, Optional.of(reason));
    }
}
