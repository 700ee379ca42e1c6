package io.faultline.planning.design.replication;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/// Bounds the data loss of the busiest VM when VMs with different write rates share a link that their peak exceeds.
///
/// Each transfer gets an equal share of the link. Quiet VMs therefore keep up, and the whole backlog falls on the busy
/// ones, which lose more than [ReplicationEstimate] gives for the total.
///
/// @param rates the peak of each VM in bytes per second, the lowest first; empty if they are alike
public record UnevenWrites(List<Long> rates) {

    static UnevenWrites of(LongStream vmRates) {
        long[] sorted = vmRates.filter(rate -> rate > 0).sorted().toArray();
        boolean alike = sorted.length == 0 || sorted[sorted.length - 1] - sorted[0] <= 1 + sorted[0] / 100;
        return new UnevenWrites(
                alike ? List.of() : LongStream.of(sorted).boxed().toList());
    }

    /// Returns the bound; zero if the VMs are alike or all of them keep up.
    ///
    /// @param total the estimate for all VMs together, which must catch up
    Duration dataLoss(ReplicationEstimate total) {
        double link = (double) total.linkBitsPerSecond() / Byte.SIZE;
        double duringPeak = link;
        int busy = rates.size();
        for (long rate : rates) {
            if ((double) rate > duringPeak / busy) {
                break;
            }
            duringPeak -= (double) rate;
            busy--;
        }
        if (busy == 0) {
            return Duration.ZERO;
        }
        double cycle = (double) total.frequency().toSeconds();
        double peak = (double) total.peakDuration().toSeconds();
        double averageShare = (double) total.averageBytesPerSecond() / (double) total.peakBytesPerSecond();
        // The busy VMs are all taken to write like the busiest, and get what the quiet ones leave of the link.
        double writes = (double) busy * (double) rates.getLast();
        double afterPeak = link - (link - duringPeak) * averageShare;
        double largestLog = (writes - duringPeak) * peak + duringPeak * cycle;
        double sending = largestLog / afterPeak;
        double covered = Math.max(largestLog / writes, sending * writes * averageShare / afterPeak);
        double arrivingInPeak = (peak + 2 * cycle) * (1 - Math.pow(duringPeak / writes, 2));
        double bound = Math.max(sending + covered, arrivingInPeak) + 2 * cycle;
        // However the link is shared, every log has arrived when it is idle again.
        double untilIdle =
                peak + ((double) total.backlogBytes() + link * cycle) / (link - (double) total.averageBytesPerSecond());
        return ReplicationEstimate.roundUp(Math.min(bound, untilIdle + 2 * cycle));
    }
}
