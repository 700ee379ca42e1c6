package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;

import io.faultline.advisor.Technology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// The local storage of the owned hosts at the second site. A scenario states only their total, so each is assumed to
/// have an equal share.
///
/// @param owners indexes of at least two hosts
public record ReplicaStorage(InfrastructureDesign design, List<Integer> owners, long shareBytes) {

    /// A smaller shortage is the remainder of dividing disks among VMs.
    private static final long TOLERANCE_BYTES = 1L << 30;

    /// Returns the storage; empty unless several hosts have it, nothing is added, and the disk sizes are known.
    public static Optional<ReplicaStorage> of(InfrastructureDesign design) {
        List<Integer> owners = design.values().isProposed(SECOND_SITE_STORAGE) ? List.of() : owners(design);
        if (owners.size() < 2 || new StorageDemand(design).diskBytes(VmGroup::usesSecondSite) == 0) {
            return Optional.empty();
        }
        long total =
                InputBounds.of(design.values().given(), SECOND_SITE_STORAGE).figure();
        long hosts = InputBounds.of(design.values().given(), SECOND_SITE_HOSTS).figure();
        return Optional.of(new ReplicaStorage(design, owners, total / hosts));
    }

    /// Returns the hosts that have the stated storage of the second site; none if it is shared or they are unknown.
    static List<Integer> owners(InfrastructureDesign design) {
        boolean local = design.values().given().has(SECOND_SITE_STORAGE)
                && design.layout().second().cluster().isEmpty()
                && !design.topology().stretched()
                && !design.technologies().contains(Technology.STORAGE_REPLICA);
        return local
                ? design.hostIndexes(host -> !host.primarySite()).stream()
                        .limit(InputBounds.of(design.values().given(), SECOND_SITE_HOSTS)
                                .figure())
                        .toList()
                : List.of();
    }

    /// Returns the owned hosts whose replicas exceed their share.
    public List<HostStorage> shortHosts() {
        return design.hostStorage().stream()
                .filter(host -> owners.contains(host.host()) && host.requiredBytes() - shareBytes >= TOLERANCE_BYTES)
                .toList();
    }

    /// Redistributes the replicas of the owned hosts if one of them lacks storage: the largest first, each on the host
    /// with the most free storage that can also start it.
    ///
    /// @param placed the host of each VM, by memory
    /// @param fixed the VMs whose replicas exist and stay where they are
    /// @return the new hosts; empty if no host lacks storage, or if this does not avoid the shortage
    Optional<int[]> rebalance(List<DesignVm> vms, int[] placed, Set<DesignVm> fixed) {
        long[] required = requiredBytes(vms);
        long[] stored = new long[design.hosts().size()];
        IntStream.range(0, placed.length).forEach(vm -> stored[placed[vm]] += required[vm]);
        if (owners.stream().allMatch(host -> stored[host] - shareBytes < TOLERANCE_BYTES)) {
            return Optional.empty();
        }
        long reserve = design.values().stated().hostReserveBytes(design.limits());
        long[] memory = VmPlacement.memoryOf(design.hosts(), design.layout());
        List<Integer> movable = new ArrayList<>();
        for (int vm = 0; vm < placed.length; vm++) {
            if (owners.contains(placed[vm]) && !fixed.contains(vms.get(vm))) {
                movable.add(vm);
                stored[placed[vm]] -= required[vm];
            } else {
                memory[placed[vm]] -= vms.get(vm).restartBytes();
            }
        }
        movable.sort(Comparator.comparingLong(vm -> -required[vm]));
        int[] hosts = placed.clone();
        for (int vm : movable) {
            long restart = vms.get(vm).restartBytes();
            Optional<Integer> host = owners.stream()
                    .filter(owner -> memory[owner] - restart >= reserve)
                    .min(Comparator.comparingLong(owner -> stored[owner]));
            if (host.isEmpty()) {
                return Optional.empty();
            }
            hosts[vm] = host.orElseThrow();
            memory[hosts[vm]] -= restart;
            stored[hosts[vm]] += required[vm];
        }
        return Optional.of(hosts)
                .filter(_ -> owners.stream().allMatch(host -> stored[host] - shareBytes < TOLERANCE_BYTES));
    }

    /// Returns the space of each replica after growth, with its recovery points.
    private long[] requiredBytes(List<DesignVm> vms) {
        var demand = new StorageDemand(design);
        double growth = (double) demand.grown(VendorUnits.TERABYTE) / VendorUnits.TERABYTE;
        ToLongFunction<DesignVm> points = demand.recoveryPointShares(vms, ReplicaTarget.SECONDARY_SITE);
        return vms.stream()
                .mapToLong(vm -> (long) ((double) vm.diskBytes() * growth) + points.applyAsLong(vm))
                .toArray();
    }
}
