package io.faultline.planning.result.failure;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What one kind of failure does to a design, whether or not a target is set for it. Of several runs, it is the worst.
///
/// @param failure       the component that failed in that run; its name is empty if the result is unavailable
/// @param runningVms    the design's VMs that ran before the failure, without replicas
/// @param stopped       those of them that stopped responding; empty if all keep running
/// @param needsOperator whether some VM returns only after an operator has acted
/// @param reason        sentences that say why the result is calculated or unavailable; empty if it is simulated
public record FailureImpact(
        SingleFailure failure,
        int runningVms,
        List<StoppedVm> stopped,
        boolean needsOperator,
        Quorum quorum,
        Basis basis,
        String reason) {

    /// Where the figures come from.
    public enum Basis {
        SIMULATED,
        /// The simulator lacks something that decides the result, such as Storage Replica or a restore from backup.
        CALCULATED,
        /// The design cannot be simulated, so nothing is known. An empty list of stopped VMs means nothing then.
        UNAVAILABLE
    }

    /// Where the cluster that ran the VMs has quorum after the failure.
    public enum Quorum {
        NO_CLUSTER,
        /// Only at the primary site, which includes every cluster that has no other site.
        PRIMARY_SITE,
        SECOND_SITE,
        BOTH_SITES,
        LOST
    }

    /// Where a VM that stopped runs in the end.
    public enum Location {
        PRIMARY_SITE,
        SECOND_SITE,
        AZURE,
        /// It is restored from a backup, to hardware that the design does not name.
        RESTORED,
        /// It stays down until the failed component is repaired.
        NOWHERE
    }

    /// A VM that stopped responding.
    ///
    /// @param workload   the name of its group; may be empty
    /// @param host       where it runs in the end; empty if it stays down or its recovery is calculated
    /// @param downtime   empty if it stays down, or if a calculation lacks a value
    /// @param dataLoss   empty if it stays down, or if a calculation lacks a value
    /// @param cause      a sentence that says why it stays down; otherwise empty
    /// @param takenOver  whether another instance of its application continues, and not the VM itself
    public record StoppedVm(
            String name,
            String workload,
            Location location,
            String host,
            Optional<Duration> downtime,
            Optional<Duration> dataLoss,
            String cause,
            boolean takenOver) {

        public boolean returns() {
            return location != Location.NOWHERE;
        }
    }

    /// Returns the result for a design that cannot be simulated.
    public static FailureImpact unavailable(SingleFailure.Kind kind, String reason) {
        return new FailureImpact(
                new SingleFailure(kind, ""), 0, List.of(), false, Quorum.NO_CLUSTER, Basis.UNAVAILABLE, reason);
    }

    /// Returns how many of the stopped VMs end up at a location.
    public int count(Location location) {
        return (int) stopped.stream().filter(vm -> vm.location() == location).count();
    }

    /// Returns the longest downtime of the VMs that return; empty if none does, or if that of one is unknown.
    public Optional<Duration> downtime() {
        return longest(StoppedVm::downtime);
    }

    /// Returns the greatest data loss of the VMs that return; empty if none does, or if that of one is unknown.
    public Optional<Duration> dataLoss() {
        return longest(StoppedVm::dataLoss);
    }

    private Optional<Duration> longest(Function<StoppedVm, Optional<Duration>> figure) {
        return returning().map(figure).anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : returning().map(figure).flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    private Stream<StoppedVm> returning() {
        return stopped.stream().filter(StoppedVm::returns);
    }
}
