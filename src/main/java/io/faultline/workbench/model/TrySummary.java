package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;
import java.time.Duration;
import java.util.List;

/// What happened in one try, from time zero to where its clock stands.
///
/// @param clusters availability of each cluster, which is offline while it has no quorum
/// @param vms      availability of each VM; a primary and its replica count as one
public record TrySummary(SimTime end, List<CommandLine> commands, List<Availability> clusters, List<Availability> vms) {

    /// The availability of one cluster or VM.
    ///
    /// @param outages  in order, from the first time that it was online; live migration blackouts do not count
    /// @param moves    how often it came online on another host
    /// @param dataLoss the writes that Hyper-V Replica failovers discarded
    public record Availability(String name, List<Outage> outages, int moves, Duration dataLoss) {
        public Duration downtime() {
            return Duration.ofNanos(1_000
                    * outages.stream()
                            .mapToLong(outage -> outage.to().microsSince(outage.from()))
                            .sum());
        }

        public boolean isStillOffline() {
            return !outages.isEmpty() && outages.getLast().ongoing();
        }
    }

    /// A period offline.
    ///
    /// @param ongoing whether it lasts to the end of the try
    public record Outage(SimTime from, SimTime to, boolean ongoing) {}
}
