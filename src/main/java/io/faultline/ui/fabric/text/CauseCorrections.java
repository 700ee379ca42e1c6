package io.faultline.ui.fabric.text;

import io.faultline.fabric.HostId;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.host.DownReason;
import io.faultline.kernel.Recorded;
import java.util.List;
import java.util.Optional;

/// Corrects recorded causes for the Why tab. The history attributes everything that a timer does to the last event
/// before the timer started. That link is part of the hash of stored attempts, so it is corrected when it is read.
final class CauseCorrections {
    private CauseCorrections() {}

    /// Returns whether `before` is the membership change for which dynamic quorum adjusted the votes.
    static boolean isDirectCause(Recorded<Event> before, Recorded<Event> entry) {
        return entry.event() instanceof ClusterEvent.VotesAdjusted
                && before.at().equals(entry.at())
                && before.cause() == entry.cause()
                && before.line() == entry.line()
                && (missedNode(before.event()).isPresent()
                        || before.event() instanceof ClusterEvent.NodeUp
                        || before.event() instanceof ClusterEvent.ClusterFormed);
    }

    /// Returns whether `cause` is only another effect, on storage, of what led to a later cluster event.
    static boolean isSideEffect(Recorded<Event> cause, Recorded<Event> entry) {
        boolean pool = cause.event() instanceof PoolEvent;
        return cause.cause() > 0
                && entry.at().isAfter(cause.at())
                && switch (entry.event()) {
                    case ClusterEvent.CsvCoordinatorMoved _ -> pool;
                    case ClusterEvent.NodeIsolated _,
                            ClusterEvent.NodeDown _,
                            ClusterEvent.NodeQuarantined _,
                            ClusterEvent.PartStopped _,
                            ClusterEvent.QuorumLost _,
                            ClusterEvent.VotesAdjusted _ -> pool || cause.event() instanceof StorageEvent;
                    default -> false;
                };
    }

    /// Returns whether `cause` only scheduled the replication cycle in which the event occurred.
    static boolean onlyScheduled(Recorded<Event> cause, Recorded<Event> entry) {
        return cause.event() instanceof ReplicationEvent
                && entry.at().isAfter(cause.at())
                && switch (entry.event()) {
                    case ReplicationEvent.ReplicationFailed _,
                            ReplicationEvent.ReplicationSendFailed _,
                            ReplicationEvent.ReplicationCycleMissed _,
                            ReplicationEvent.ReplicationCycleStarted _ -> true;
                    default -> false;
                };
    }

    /// Returns the failure of the node itself if several hosts failed at once, and otherwise `cause`.
    static Recorded<Event> ownFailure(Recorded<Event> cause, Recorded<Event> entry, List<Recorded<Event>> earlier) {
        Optional<HostId> node = missedNode(entry.event());
        if (node.isEmpty()) {
            return cause;
        }
        return earlier.reversed().stream()
                .takeWhile(other -> !cause.at().isAfter(other.at()))
                .filter(other -> failedHost(other.event()).equals(node))
                .filter(other -> other.at().equals(cause.at()))
                .findFirst()
                .orElse(cause);
    }

    private static Optional<HostId> missedNode(Event event) {
        return switch (event) {
            case ClusterEvent.NodeIsolated e -> Optional.of(e.node());
            case ClusterEvent.NodeQuarantined e -> Optional.of(e.node());
            case ClusterEvent.NodeDown e when e.reason() == DownReason.HEARTBEATS_MISSED -> Optional.of(e.node());
            default -> Optional.empty();
        };
    }

    private static Optional<HostId> failedHost(Event event) {
        return switch (event) {
            case HostEvent.HostPowerLost e -> Optional.of(e.host());
            case HostEvent.HostHung e -> Optional.of(e.host());
            case HostEvent.HostCrashed e -> Optional.of(e.host());
            default -> Optional.empty();
        };
    }
}
