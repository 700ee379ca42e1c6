package io.faultline.planning.design;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.planning.design.VmFigures.SizedVm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Where the VMs of a design run before any failure: on today's host as far as its memory allows, and otherwise on
/// the host with the most free memory. A proposal then separates the VMs of each anti-affinity class.
///
/// A proposal keeps the reserve free and may overcommit a host, which the rules then report. The current state may use
/// the reserve, and does not start a VM that fits nowhere, because Hyper-V does not overcommit memory.
final class InitialPlacement {

    /// By default, a cluster moves VMs off a node that has less of its memory free.
    private static final int BALANCER_FREE_PERCENT = 20;

    private final int[] placed;

    /// Where each VM is registered if it cannot run.
    private final int[] parked;

    InitialPlacement(List<SizedVm> vms, List<DesignHost> hosts, ActualEnvironment actual, long reserveBytes) {
        ActualLayout layout = actual.layout();
        List<Integer> candidates = hostsInUse(hosts, layout, actual.keepsHostFree());
        Map<String, Integer> production = new HashMap<>();
        candidates.forEach(host -> production.put(hosts.get(host).name(), host));
        int[] listed = actual.hosts().stream()
                .mapToInt(host -> production.getOrDefault(host.name(), -1))
                .toArray();
        int[] present = vms.stream()
                .mapToInt(vm -> vm.host() < 0 ? -1 : listed[vm.host()])
                .toArray();
        long[] memory = vms.stream().mapToLong(SizedVm::memoryBytes).toArray();
        long[] free = VmPlacement.memoryOf(hosts, layout);

        int largest = Collections.max(candidates, Comparator.comparingLong(host -> free[host]));
        parked = IntStream.range(0, present.length)
                .map(vm -> present[vm] >= 0
                                && free[present[vm]] >= vms.get(vm).settings().restartBytes(memory[vm])
                        ? present[vm]
                        : largest)
                .toArray();
        placed = layout.current()
                ? place(present, memory, free, candidates, 0, false)
                : convertedPlacement(present, memory, hosts, free, candidates, reserveBytes, actual)
                        .orElseGet(() -> keepOrBalance(present, memory, free, candidates, reserveBytes));
        if (!layout.current()) {
            long[] usable =
                    Arrays.stream(free).map(bytes -> bytes - reserveBytes).toArray();
            new VmSeparation(vms, present, placed, usable).separate(candidates);
        }
    }

    /// Returns the hosts on which VMs may run before any failure.
    static List<Integer> hostsInUse(List<DesignHost> hosts, ActualLayout layout, boolean keepsHostFree) {
        List<Integer> used = IntStream.range(0, hosts.size())
                .filter(index -> layout.current()
                        ? layout.host(hosts.get(index).name()).role() == HostRole.MEMBER
                        : hosts.get(index).runsProduction())
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        if (keepsHostFree && used.size() > 1) {
            used.reversed().stream()
                    .filter(host -> hosts.get(host).primarySite())
                    .max(Comparator.comparingLong(host -> hosts.get(host).memoryBytes()))
                    .ifPresent(used::remove);
        }
        return used;
    }

    /// Places converted VMs so that no node exceeds the load at which VM load balancing would move them at once.
    /// Returns nothing if that is impossible, or does not apply.
    private static Optional<int[]> convertedPlacement(
            int[] present,
            long[] memory,
            List<DesignHost> hosts,
            long[] free,
            List<Integer> candidates,
            long reserveBytes,
            ActualEnvironment actual) {
        if (!actual.layout().esxi()
                || actual.keepsHostFree()
                || !hosts.getFirst().clusterNode()) {
            return Optional.empty();
        }
        long[] usable = IntStream.range(0, free.length)
                .mapToLong(host -> free[host]
                        - Math.max(
                                reserveBytes, Math.ceilDiv(hosts.get(host).memoryBytes() * BALANCER_FREE_PERCENT, 100)))
                .toArray();
        int[] placement = place(present, memory, usable, candidates, 0, false);
        return Arrays.stream(placement).allMatch(host -> host >= 0) ? Optional.of(placement) : Optional.empty();
    }

    int hostOf(int vm) {
        return isRunning(vm) ? placed[vm] : parked[vm];
    }

    boolean isRunning(int vm) {
        return placed[vm] >= 0;
    }

    /// Keeps the present hosts as far as possible. If a host is then overcommitted, all VMs are balanced.
    static int[] keepOrBalance(
            int[] present, long[] memory, long[] capacity, List<Integer> candidates, long reserveBytes) {
        long[] free = capacity.clone();
        int[] kept = place(present, memory, free, candidates, reserveBytes, true);
        boolean overcommitted = Arrays.stream(kept).anyMatch(host -> free[host] < reserveBytes);
        return overcommitted && Arrays.stream(present).anyMatch(host -> host >= 0)
                ? balance(memory, capacity.clone(), candidates)
                : kept;
    }

    /// Places each VM on the candidate with the most free memory, and deducts it from `free`.
    static int[] balance(long[] memory, long[] free, List<Integer> candidates) {
        int[] nowhere = new int[memory.length];
        Arrays.fill(nowhere, -1);
        return place(nowhere, memory, free, candidates, 0, true);
    }

    /// Returns the host of each VM, or -1 if it fits nowhere and hosts may not be overcommitted.
    private static int[] place(
            int[] present,
            long[] memory,
            long[] free,
            List<Integer> candidates,
            long reserveBytes,
            boolean overcommit) {
        int[] hosts = new int[present.length];
        int[] order = largestFirst(memory);
        for (int vm : order) {
            boolean stays = present[vm] >= 0 && free[present[vm]] - memory[vm] >= reserveBytes;
            hosts[vm] = stays ? present[vm] : -1;
            if (stays) {
                free[hosts[vm]] -= memory[vm];
            }
        }
        // A sorted array is a heap with the emptiest host on top.
        int[] heap = candidates.stream()
                .sorted(Comparator.<Integer>comparingLong(host -> -free[host]).thenComparingInt(host -> host))
                .mapToInt(Integer::intValue)
                .toArray();
        for (int vm : order) {
            if (hosts[vm] < 0 && (overcommit || free[heap[0]] >= memory[vm])) {
                hosts[vm] = heap[0];
                free[heap[0]] -= memory[vm];
                siftDown(heap, free);
            }
        }
        return hosts;
    }

    /// Restores the heap after its top has lost memory. This runs for each VM of each trial, so it avoids boxing.
    private static void siftDown(int[] heap, long[] free) {
        int host = heap[0];
        int at = 0;
        for (int child = 1; child < heap.length; child = 2 * at + 1) {
            int emptier = child + 1 < heap.length && isEmptier(heap[child + 1], heap[child], free) ? child + 1 : child;
            if (!isEmptier(heap[emptier], host, free)) {
                break;
            }
            heap[at] = heap[emptier];
            at = emptier;
        }
        heap[at] = host;
    }

    private static boolean isEmptier(int host, int other, long[] free) {
        return free[host] > free[other] || (free[host] == free[other] && host < other);
    }

    private static int[] largestFirst(long[] memory) {
        IntStream all = IntStream.range(0, memory.length);
        // The planner places the same sorted VMs thousands of times.
        return IntStream.range(1, memory.length).allMatch(vm -> memory[vm - 1] >= memory[vm])
                ? all.toArray()
                : all.boxed()
                        .sorted(Comparator.comparingLong(vm -> -memory[vm]))
                        .mapToInt(Integer::intValue)
                        .toArray();
    }
}
