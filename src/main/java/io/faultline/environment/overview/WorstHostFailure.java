package io.faultline.environment.overview;

import io.faultline.advisor.Told;
import io.faultline.result.failure.FailureResult;
import io.faultline.result.failure.SingleFailure;
import io.faultline.result.failure.VmOutcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Selects the simulated host failure that leaves the most VMs offline.
final class WorstHostFailure {

    private WorstHostFailure() {}

    /// Returns nothing until all hosts are simulated, or if the result follows from an assumed size, cluster or
    /// witness.
    static Optional<FailureResult> find(EnvironmentFacts facts, Collection<FailureResult> results) {
        boolean reliable = facts.failover() == Told.NO
                || (facts.isMemoryKnown()
                        && facts.clustered() == Told.YES
                        && !(facts.isQuorumAtRisk() && facts.witness() == Told.UNKNOWN));
        List<FailureResult> ofHosts = facts.hosts.stream()
                .map(host -> new SingleFailure(SingleFailure.Kind.HOST, host.name()))
                .flatMap(failure ->
                        results.stream().filter(result -> result.failure().equals(failure)))
                .toList();
        if (!reliable || ofHosts.size() < facts.hosts.size()) {
            return Optional.empty();
        }
        return ofHosts.stream()
                .max(Comparator.comparingLong(FailureResult::notReturning)
                        .thenComparingInt(result -> result.notReturning() > 0
                                ? 0
                                : result.interrupted().size()));
    }

    static Stream<VmOutcome> lost(FailureResult result) {
        return result.interrupted().stream().filter(vm -> vm.recovery().isEmpty());
    }

    /// The first command is the fault itself.
    static boolean needsOperator(FailureResult result) {
        return result.commands().size() > 1;
    }
}
