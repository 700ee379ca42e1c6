package io.faultline.planning.design.host;

import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The VMs and the free memory of each host, and where a failover cluster restarts the VMs of lost hosts.
public final class HostOccupancy {

    private final long[] free;
    private final List<DesignVm> separated = new ArrayList<>();
    private final List<List<DesignVm>> residents = new ArrayList<>();
    private final List<Integer> production;
    private final Map<DesignVm, Integer> pinned;

    /// @param free   the bytes of memory that each host has left
    /// @param pinned the only host on which a VM can restart, where that is the host of its replica
    public HostOccupancy(InfrastructureDesign design, long[] free, Map<DesignVm, Integer> pinned) {
        this.free = free.clone();
        this.pinned = pinned;
        production = design.hostIndexes(DesignHost::runsProduction);
        design.hosts().forEach(_ -> residents.add(new ArrayList<>()));
        for (DesignVm vm : design.vms()) {
            residents.get(vm.host()).add(vm);
            if (!vm.settings().antiAffinityClasses().isEmpty()) {
                separated.add(vm);
            }
        }
    }

    public long freeBytes(int host) {
        return free[host];
    }

    public int vmCount(int host) {
        return residents.get(host).size();
    }

    public int[] vmCounts() {
        return residents.stream().mapToInt(List::size).toArray();
    }

    public List<Integer> mostVmsFirst() {
        return production.stream()
                .sorted(Comparator.comparingInt(host -> -vmCount(host)))
                .toList();
    }

    /// VMs that fit nowhere count as if they were spread evenly.
    public int mostStarts(List<Integer> lost, Predicate<DesignVm> moved) {
        int[] starts = new int[free.length];
        long unplaced = evacuate(lost, moved, 0, Map.of(), (_, host) -> starts[host]++);
        long even = Math.ceilDiv(Arrays.stream(starts).sum() + unplaced, Math.max(1, production.size() - lost.size()));
        return Arrays.stream(starts).reduce((int) even, Math::max);
    }

    private static void mark(Map<String, BitSet> classHosts, DesignVm vm, int host) {
        vm.settings()
                .antiAffinityClasses()
                .forEach(name ->
                        classHosts.computeIfAbsent(name, _ -> new BitSet()).set(host));
    }

    /// The cluster itself does not keep the reserve, and so may place the VMs differently: both ways must work.
    public long unplaced(List<Integer> lost, Predicate<DesignVm> moved, long reserveBytes) {
        OptionalLong counted = pinned.isEmpty() ? unplacedAsGroup(lost, moved, reserveBytes) : OptionalLong.empty();
        if (counted.isPresent()) {
            return counted.getAsLong();
        }
        return Math.max(
                evacuate(lost, moved, reserveBytes, Map.of(), (_, _) -> {}),
                evacuate(lost, moved, 0, Map.of(), (_, _) -> {}));
    }

    /// Counts without placing each VM. The order does not matter if the VMs are equal, or if they fit even when
    /// each host wastes as much memory as the largest one has.
    private OptionalLong unplacedAsGroup(List<Integer> lost, Predicate<DesignVm> moved, long reserveBytes) {
        var sizes = new LongSummaryStatistics();
        for (int host : lost) {
            for (DesignVm vm : residents.get(host)) {
                if (moved.test(vm)) {
                    sizes.accept(vm.restartBytes());
                }
            }
        }
        if (sizes.getCount() == 0 || sizes.getMin() == 0) {
            return OptionalLong.empty();
        }
        long slots = 0;
        long certainBytes = 0;
        for (int host : production) {
            long usable = lost.contains(host) ? 0 : Math.max(0, free[host] - reserveBytes);
            slots += usable / sizes.getMax();
            certainBytes += Math.max(0, usable - sizes.getMax());
        }
        if (slots >= sizes.getCount() || certainBytes >= sizes.getSum()) {
            return OptionalLong.of(0);
        }
        return sizes.getMin() == sizes.getMax() ? OptionalLong.of(sizes.getCount() - slots) : OptionalLong.empty();
    }

    /// Places VMs as a failover cluster does: by priority, on the node with the fewest roles that has enough
    /// memory, and away from their anti-affinity classes if possible.
    ///
    /// @return how many fit nowhere
    public long evacuate(
            List<Integer> lost,
            Predicate<DesignVm> moved,
            long reserveBytes,
            Map<DesignVm, Integer> excluded,
            BiConsumer<DesignVm, Integer> placed) {
        int[] survivors = production.stream()
                .filter(host -> !lost.contains(host))
                .mapToInt(Integer::intValue)
                .toArray();
        long[] left = free.clone();
        int[] roles = vmCounts();
        Map<String, BitSet> classHosts = new HashMap<>();
        separated.forEach(vm -> mark(classHosts, vm, vm.host()));
        long unplaced = 0;
        for (DesignVm vm : lost.stream()
                .flatMap(host -> residents.get(host).stream())
                .filter(moved)
                .sorted(Comparator.comparingInt(
                        one -> -one.settings().priority().orElse(VmSpec.MEDIUM)))
                .toList()) {
            int best = -1;
            int barred = excluded.isEmpty() ? -1 : excluded.getOrDefault(vm, -1);
            int only = pinned.isEmpty() ? -1 : pinned.getOrDefault(vm, -1);
            BitSet avoided = new BitSet(0);
            vm.settings().antiAffinityClasses().forEach(name -> avoided.or(classHosts.getOrDefault(name, avoided)));
            for (int host : survivors) {
                boolean better = best < 0
                        || roles[host] < roles[best]
                        || (roles[host] == roles[best] && left[host] > left[best]);
                if (best >= 0 && avoided.get(host) != avoided.get(best)) {
                    better = avoided.get(best);
                }
                boolean allowed = host != barred && (only < 0 || host == only);
                if (better && allowed && left[host] - reserveBytes >= vm.restartBytes()) {
                    best = host;
                }
            }
            if (best < 0) {
                unplaced++;
            } else {
                left[best] -= vm.restartBytes();
                mark(classHosts, vm, best);
                roles[best]++;
                placed.accept(vm, best);
            }
        }
        return unplaced;
    }
}
