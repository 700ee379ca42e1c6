package io.faultline.planning.design.replication;

import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.replica.ReplicaGround;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.ExistingReplicas;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The replication frequencies of a design's groups, and the load on each link. Calculation and simulation both read
/// it.
///
/// @param longerFrequencies by the index of each group that does not have the frequency of the design
/// @param loads             for each target whose write rate is known
public record ReplicationPlan(Map<Integer, Duration> longerFrequencies, Map<ReplicaTarget, ReplicationLoad> loads) {

    public static final ReplicationPlan NONE = new ReplicationPlan(Map.of(), Map.of());

    /// Plans the replication of a design that has no plan yet.
    public static ReplicationPlan of(InfrastructureDesign design, ProductLimits limits) {
        if (!design.replicatesVms()) {
            return NONE;
        }
        ReplicationPlan plan = of(design, GroupFrequencies.longer(design, limits), limits);
        return !plan.longerFrequencies.isEmpty() && plan.outgrowsOrderedLink(design)
                ? of(design, Map.of(), limits)
                : plan;
    }

    /// Plans it with frequencies that are already set.
    public static ReplicationPlan of(InfrastructureDesign design, Map<Integer, Duration> longer, ProductLimits limits) {
        InfrastructureDesign scheduled = design.withReplication(new ReplicationPlan(longer, Map.of()));
        Map<ReplicaTarget, ReplicationLoad> loads = new EnumMap<>(ReplicaTarget.class);
        for (ReplicaTarget target : targets(design)) {
            ReplicationLoad.to(target, design, group -> ExistingReplicas.frequency(scheduled, group), limits)
                    .ifPresent(load -> loads.put(target, load));
        }
        return new ReplicationPlan(longer, Map.copyOf(loads));
    }

    /// A link to buy is sized for the shortest frequency, and a longer one can need more after growth.
    private boolean outgrowsOrderedLink(InfrastructureDesign design) {
        return loads.entrySet().stream()
                .anyMatch(link -> design.values().isProposed(speedField(link.getKey(), design))
                        && link.getValue().requiredAfterGrowth(design.values().stated())
                                > statedSpeed(link.getKey(), design));
    }

    static List<ReplicaTarget> targets(InfrastructureDesign design) {
        return Stream.of(ReplicaTarget.values())
                .filter(target -> target != ReplicaTarget.NONE && design.replicatesTo(target))
                .toList();
    }

    /// Returns the stated bits per second of the link to a target, or 0. The WAN link stands in for the link to Azure.
    static long statedSpeed(ReplicaTarget target, InfrastructureDesign design) {
        return design.values().bounds(speedField(target, design)).figure();
    }

    private static ScenarioField<Long> speedField(ReplicaTarget target, InfrastructureDesign design) {
        if (target == ReplicaTarget.LOCAL_HOST) {
            return STORAGE_NETWORK;
        }
        return target == ReplicaTarget.AZURE_REGION && design.values().isStated(TO_AZURE) ? TO_AZURE : BETWEEN_SITES;
    }

    /// Returns whether any RPO comes from replaying measured samples.
    public boolean isMeasured() {
        return loads.values().stream().anyMatch(ReplicationLoad::isMeasured);
    }

    public Optional<ReplicationLoad> load(ReplicaTarget target) {
        return Optional.ofNullable(loads.get(target));
    }

    /// Returns the load of the link that the logs of a VM cross.
    public Optional<ReplicationLoad> load(InfrastructureDesign design, DesignVm vm) {
        return load(targetOf(design, vm));
    }

    /// Returns what a VM writes outside a simulated peak, in bytes per second. That is its peak if the link carries it,
    /// and its part of the average if the peak builds a backlog, is unknown or is measured.
    public long steadyWrites(InfrastructureDesign design, DesignVm vm) {
        ReplicaTarget target = targetOf(design, vm);
        ReplicationLoad load = loads.get(target);
        if (load == null) {
            return vm.writeBytesPerSecond();
        }
        ReplicationTraffic traffic = load.traffic();
        Predicate<VmGroup> averaged = load::isSentBy;
        if (!load.hasBacklog() && !load.isMeasured()) {
            if (traffic.peakKnown() || ReplicationTraffic.statesPeak(design.group(vm))) {
                return vm.writeBytesPerSecond();
            }
            averaged = averaged.and(group -> !ReplicationTraffic.statesPeak(group));
        }
        double share = (double) (traffic.average() - traffic.reserved())
                / (double) Math.max(1, ReplicationTraffic.writesOf(design, averaged));
        return Math.min(vm.writeBytesPerSecond(), Math.max(1, (long) ((double) vm.writeBytesPerSecond() * share)));
    }

    /// Returns how many VMs a host must send at a time, if that is more than its default. On a link without headroom
    /// for the peak, a VM that waits for its turn loses more than is calculated.
    public Optional<Integer> activeTransfers(InfrastructureDesign design) {
        return design.isCurrent() ? Optional.empty() : requiredTransfers(design, 1);
    }

    /// Returns a warning if the current state needs more transfers than the default. No inventory has that setting, so
    /// it is simulated with the default, and can lose more than is calculated.
    public Optional<String> transferQueueWarning(InfrastructureDesign design) {
        return design.isCurrent()
                ? requiredTransfers(design, 0)
                        .map(count -> "VMs wait to replicate during a write peak, and lose more than is calculated, "
                                + "unless MaximumActiveTransfers is at least " + count + " on each host.")
                : Optional.empty();
    }

    private Optional<Integer> requiredTransfers(InfrastructureDesign design, int hostsDown) {
        if (loads.values().stream().noneMatch(ReplicationLoad::lacksHeadroomForPeak)) {
            return Optional.empty();
        }
        int[] perHost = new int[design.hosts().size()];
        design.vms().stream()
                .filter(vm -> targetOf(design, vm) != ReplicaTarget.NONE)
                .forEach(vm -> perHost[vm.host()]++);
        IntSummaryStatistics vms = Arrays.stream(perHost).summaryStatistics();
        int afterFailure =
                (int) Math.ceilDiv(vms.getSum(), Math.max(1, design.topology().primaryHosts() - hostsDown));
        return Optional.of(Math.min(ReplicaGround.MOST_ACTIVE_TRANSFERS, Math.max(vms.getMax(), afterFailure)))
                .filter(needed -> needed > ReplicaGround.defaultTransfers(design.get(WINDOWS)));
    }

    private static ReplicaTarget targetOf(InfrastructureDesign design, DesignVm vm) {
        return ExistingReplicas.isKept(design, vm)
                ? ReplicaTarget.SECONDARY_SITE
                : design.group(vm).replicaTarget();
    }
}
