package io.faultline.planning.design.replication;

import io.faultline.advisor.Technology;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.ExistingReplicas;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The writes that cross a link with Hyper-V Replica or Azure Site Recovery, in bytes per second.
///
/// @param average  equal to the peak if the rate is constant, or if volumes are replicated on the same link
/// @param peak     if it is not known, the average on top of the peaks that workloads state
/// @param reserved the part of both rates that applications replicate themselves, which cannot wait in a backlog
/// @param fullLog  how long the most constrained VM takes at its peak to write half the size of its disks
/// @param samples  the measured course of the writes, which is replayed in place of one peak; scaled to the average
public record ReplicationTraffic(
        long average,
        long peak,
        boolean peakKnown,
        long reserved,
        UnevenWrites vms,
        Duration fullLog,
        Optional<WriteSeries> samples) {

    /// Returns the traffic to a target; empty if no VM replicates there, or neither rate is known.
    public static Optional<ReplicationTraffic> to(ReplicaTarget target, InfrastructureDesign design) {
        Predicate<VmGroup> sent = senders(target, design);
        GroupFigure.Total writes = design.totals().writes(sent);
        boolean replicatesVolumes = target == ReplicaTarget.SECONDARY_SITE
                && (design.topology().stretched() || design.technologies().contains(Technology.STORAGE_REPLICA));
        long average = replicatesVolumes ? 0 : design.totals().averageWrites(sent);
        if (!design.replicatesTo(target) || (!writes.complete() && average == 0)) {
            return Optional.empty();
        }
        Predicate<VmGroup> periodic = periodic(target, design);
        long peak = writes.complete()
                ? Math.max(1, writes.amount())
                : Math.max(
                        average,
                        design.totals().averageWrites(sent.and(group -> !statesPeak(group)))
                                + writesOf(design, sent.and(ReplicationTraffic::statesPeak)));
        long reserved = writes.complete() ? Math.min(peak - 1, writesOf(design, sent.and(periodic.negate()))) : 0;
        long sustained = average == 0 || average >= peak
                ? peak
                : reserved
                        + Math.max(1, reserved == 0 ? average : design.totals().averageWrites(periodic));
        List<DesignVm> peaking = writes.complete() && sustained < peak
                ? design.vms().stream()
                        .filter(vm -> periodic.test(design.group(vm)))
                        .toList()
                : List.of();
        Duration fullLog =
                fullLog(design.totals().total(GroupWorkload::disks, periodic).complete() ? peaking : List.of());
        Optional<WriteSeries> samples = design.layout()
                .readings()
                .writes()
                .of(design.groups().stream().filter(sent).map(VmGroup::index).toList())
                .filter(series -> average > 0 && series.average() > 0);
        return Optional.of(samples.map(series ->
                        measured(series, design.isCurrent() ? Math.round(series.average()) : average, fullLog))
                .orElseGet(() -> new ReplicationTraffic(
                        Math.min(peak, sustained),
                        peak,
                        writes.complete(),
                        reserved,
                        UnevenWrites.of(peaking.stream().mapToLong(DesignVm::writeBytesPerSecond)),
                        fullLog,
                        Optional.empty())));
    }

    private static ReplicationTraffic measured(WriteSeries samples, long average, Duration fullLog) {
        long peak = Math.round((double) samples.peak() * (double) average / samples.average());
        return new ReplicationTraffic(
                Math.max(1, average),
                Math.max(1, peak),
                true,
                0,
                new UnevenWrites(List.of()),
                fullLog,
                Optional.of(samples));
    }

    /// Selects the groups that the design replicates to a target, by any technology.
    public static Predicate<VmGroup> crossing(ReplicaTarget target, Topology topology) {
        return target == ReplicaTarget.SECONDARY_SITE
                ? group -> topology.stretched() || group.usesSecondSite()
                : group -> group.replicaTarget() == target;
    }

    /// Selects the groups whose writes cross the link, including those with a replica that the design keeps.
    public static Predicate<VmGroup> senders(ReplicaTarget target, InfrastructureDesign design) {
        Predicate<VmGroup> crossing = crossing(target, design.topology());
        return target == ReplicaTarget.SECONDARY_SITE ? crossing.or(ExistingReplicas.keptGroups(design)) : crossing;
    }

    /// Selects the senders that send a log in each cycle.
    static Predicate<VmGroup> periodic(ReplicaTarget target, InfrastructureDesign design) {
        Predicate<VmGroup> own = group -> group.replicaTarget() == target;
        return target == ReplicaTarget.SECONDARY_SITE ? own.or(ExistingReplicas.keptGroups(design)) : own;
    }

    static boolean statesPeak(VmGroup group) {
        return group.writes().isExact();
    }

    /// Adds up the rates that the design gives some groups, whether they are stated or not.
    static long writesOf(InfrastructureDesign design, Predicate<VmGroup> selected) {
        return design.groups().stream()
                .filter(selected)
                .mapToLong(group -> group.writes().amount())
                .sum();
    }

    /// A log of more than half the disks forces a resynchronization (`05_replica/Resync`).
    static Duration fullLog(List<DesignVm> vms) {
        return Duration.ofSeconds(vms.stream()
                .mapToLong(vm -> vm.diskBytes() / 2 / Math.max(1, vm.writeBytesPerSecond()))
                .reduce(Integer.MAX_VALUE, Math::min));
    }

    /// Returns whether the link needs to carry only the average. Otherwise the peak is a constant rate.
    public boolean toleratesBacklog() {
        return average < peak || !peakKnown;
    }

    public boolean exceeds(long linkBitsPerSecond) {
        return peak > linkBitsPerSecond / Byte.SIZE;
    }

    ReplicationTraffic scaled(double factor) {
        return new ReplicationTraffic(
                Math.round((double) average * factor),
                Math.round((double) peak * factor),
                peakKnown,
                Math.round((double) reserved * factor),
                new UnevenWrites(vms.rates().stream()
                        .map(rate -> Math.round((double) rate * factor))
                        .toList()),
                fullLog,
                samples);
    }

    /// Returns the bytes per second of a link on which the samples, as measured, behave like this traffic on another.
    public double equivalentLink(WriteSeries series, long linkBitsPerSecond) {
        return (double) linkBitsPerSecond / Byte.SIZE * series.average() / (double) average;
    }

    /// Returns the most by which the writes get ahead of a link that carries their average.
    long backlogBytes(long linkBitsPerSecond, Duration peakDuration, Duration frequency) {
        return samples.map(series -> Math.round((double) series.backlogBytes(equivalentLink(series, linkBitsPerSecond))
                        * (double) average
                        / series.average()))
                .orElseGet(() ->
                        estimate(linkBitsPerSecond, peakDuration, frequency).backlogBytes());
    }

    /// Returns the worst data loss if all VMs have one frequency; empty if replication never catches up.
    ///
    /// @param peakDuration zero for the loss without a backlog; any other length is ignored if there are samples
    Optional<Duration> dataLoss(long linkBitsPerSecond, Duration peakDuration, Duration frequency) {
        if (average * Byte.SIZE >= linkBitsPerSecond) {
            return Optional.empty();
        }
        if (samples.isPresent() && !peakDuration.isZero()) {
            return samples.map(series ->
                    ReplicationEstimate.roundUp(series.replay(equivalentLink(series, linkBitsPerSecond), frequency)
                            .ageSeconds()));
        }
        ReplicationEstimate total = estimate(linkBitsPerSecond, peakDuration, frequency);
        Duration busiest = peakDuration.isZero() ? Duration.ZERO : vms.dataLoss(total);
        return total.rpo().map(loss -> loss.compareTo(busiest) >= 0 ? loss : busiest);
    }

    private ReplicationEstimate estimate(long linkBitsPerSecond, Duration peakDuration, Duration frequency) {
        long taken = exceeds(linkBitsPerSecond) ? reserved : 0;
        return new ReplicationEstimate(
                0, average - taken, peak - taken, peakDuration, linkBitsPerSecond - taken * Byte.SIZE, frequency);
    }

    /// Returns for how long a VM would write at its peak to fill the logs that it has not sent at the worst moment.
    Duration unsent(Duration dataLoss, Duration peakDuration, long linkBitsPerSecond, Duration frequency) {
        double beyondPeak = (double) Math.max(0, dataLoss.minus(peakDuration).toSeconds());
        return samples.map(series ->
                        ReplicationEstimate.roundUp(series.replay(equivalentLink(series, linkBitsPerSecond), frequency)
                                        .unsentBytes()
                                / (double) series.peak()))
                .orElseGet(() -> dataLoss.minusSeconds((long) (beyondPeak * (1 - (double) average / (double) peak))));
    }
}
