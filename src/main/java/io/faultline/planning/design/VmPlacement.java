package io.faultline.planning.design;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.host.HostOccupancy;
import io.faultline.planning.design.workload.Growth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Places VMs on hosts, and calculates whether they still fit after hosts are lost.
public final class VmPlacement {

    /// Up to this many hosts, the loss of each is calculated; above it, of the fullest and the largest ones.
    private static final int MOST_LOSSES = 64;

    /// Of so many different hosts, those with the most VMs, the restarts are counted.
    private static final int MOST_RESTARTS = 8;

    private VmPlacement() {}

    /// Returns the VM memory on the fullest of that many equal hosts, when the VMs are balanced over them.
    public static long fullestHost(long[] vmMemory, int hosts) {
        long[] free = new long[hosts];
        InitialPlacement.balance(
                vmMemory, free, IntStream.range(0, hosts).boxed().toList());
        return -Arrays.stream(free).min().orElse(0);
    }

    /// Returns the memory of each host, less that of the VMs which it runs for another cluster.
    static long[] memoryOf(List<DesignHost> hosts, ActualLayout layout) {
        return hosts.stream()
                .mapToLong(host -> host.memoryBytes() - layout.host(host.name()).residentBytes())
                .toArray();
    }

    private static long[] freeMemory(InfrastructureDesign design) {
        long[] free = memoryOf(design.hosts(), design.layout());
        design.vms().forEach(vm -> free[vm.host()] -= vm.memoryBytes());
        return free;
    }

    /// Returns the design with the VMs that growth adds, each on the host in use with the most free memory.
    public static InfrastructureDesign withGrowth(InfrastructureDesign design) {
        List<DesignVm> added = Growth.newVms(design);
        if (added.isEmpty()) {
            return design;
        }
        int[] hosts = InitialPlacement.balance(
                added.stream().mapToLong(DesignVm::memoryBytes).toArray(),
                freeMemory(design),
                InitialPlacement.hostsInUse(
                        design.hosts(), design.layout(), design.scenario().keepsHostFree()));
        List<DesignVm> all = new ArrayList<>(design.vms());
        IntStream.range(0, hosts.length).forEach(vm -> all.add(added.get(vm).on(hosts[vm])));
        return design.withVms(all);
    }

    /// Returns how many VMs of an inventory the design runs on another host than the inventory does.
    public static long movedVms(InfrastructureDesign design) {
        ActualEnvironment actual = design.scenario().actual();
        Map<String, String> present = new HashMap<>();
        actual.vms().stream()
                .filter(vm -> vm.host() >= 0)
                .forEach(vm ->
                        present.put(vm.name(), actual.hosts().get(vm.host()).name()));
        return present.isEmpty()
                ? 0
                : design.vms().stream()
                        .filter(vm -> !design.hosts().get(vm.host()).name().equals(present.get(vm.name())))
                        .count();
    }

    /// Returns how many VMs exceed the memory that their hosts have beyond the reserve.
    public static long unplacedAsBuilt(InfrastructureDesign design, long reserveBytes) {
        long[] free = memoryOf(design.hosts(), design.layout());
        long unplaced = 0;
        for (DesignVm vm : design.vms()) {
            free[vm.host()] -= vm.memoryBytes();
            unplaced += free[vm.host()] < reserveBytes ? 1 : 0;
        }
        return unplaced;
    }

    /// Returns the most selected VMs that fit on no other production host when some hosts are down. Each host is
    /// failed together with the fullest others, and with the largest others.
    public static long unplacedAfterHostLoss(
            InfrastructureDesign design, int hostsDown, Predicate<DesignVm> moved, long reserveBytes) {
        HostOccupancy occupancy = occupancyOf(design);
        List<Integer> fullestFirst = design.hostIndexes(DesignHost::runsProduction).stream()
                .sorted(Comparator.comparingLong(host ->
                        occupancy.freeBytes(host) - design.hosts().get(host).memoryBytes()))
                .toList();
        List<Integer> largestFirst = fullestFirst.stream()
                .sorted(Comparator.comparingLong(
                        host -> -design.hosts().get(host).memoryBytes()))
                .toList();
        return Stream.of(fullestFirst, largestFirst)
                .flatMap(order -> order.stream()
                        .limit(MOST_LOSSES)
                        .map(host -> Stream.concat(Stream.of(host), order.stream())
                                .distinct()
                                .limit(hostsDown)
                                .toList()))
                .distinct()
                .mapToLong(lost -> occupancy.unplaced(lost, moved, reserveBytes))
                .max()
                .orElse(0);
    }

    /// Returns how many VMs of a stretch cluster fit on no node of the site that remains.
    public static long unplacedAfterSiteLoss(InfrastructureDesign design, boolean primaryLost, long reserveBytes) {
        return occupancyOf(design)
                .unplaced(design.hostIndexes(host -> host.primarySite() == primaryLost), _ -> true, reserveBytes);
    }

    /// Returns how many of the VMs that are recovered at the second site do not fit on its hosts.
    ///
    /// @param added the VMs of growth, which are placed after the others
    public static long unplacedAtSecondSite(InfrastructureDesign design, List<DesignVm> added, long reserveBytes) {
        long[] free = freeMemory(design);
        long[] unplaced = {0};
        BiConsumer<DesignVm, Integer> start = (vm, host) -> {
            free[host] -= vm.restartBytes();
            unplaced[0] += free[host] < reserveBytes ? 1 : 0;
        };
        placeAtSecondSite(design, start);
        List<DesignVm> recovered =
                added.stream().filter(vm -> design.group(vm).usesSecondSite()).toList();
        int[] hosts = InitialPlacement.balance(
                recovered.stream().mapToLong(DesignVm::memoryBytes).toArray(),
                free.clone(),
                design.hostIndexes(host -> !host.primarySite()));
        IntStream.range(0, hosts.length).forEach(vm -> start.accept(recovered.get(vm), hosts[vm]));
        return unplaced[0];
    }

    /// Returns the second-site host of each VM that is recovered there. A proposal moves an existing replica only
    /// if it could not start where it is.
    public static Map<DesignVm, Integer> secondSiteHosts(InfrastructureDesign design) {
        Map<DesignVm, Integer> placed = new LinkedHashMap<>();
        placeAtSecondSite(design, placed::put);
        return placed;
    }

    /// Returns the most VMs that one host starts after a site failure. A second application instance already runs.
    public static int mostStartsAfterSiteLoss(InfrastructureDesign design) {
        if (design.topology().stretched()) {
            HostOccupancy occupancy = occupancyOf(design);
            return Stream.of(true, false)
                    .mapToInt(primary ->
                            occupancy.mostStarts(design.hostIndexes(host -> host.primarySite() == primary), _ -> true))
                    .max()
                    .orElse(0);
        }
        int[] starts = new int[design.hosts().size()];
        placeAtSecondSite(design, (vm, host) -> {
            VmGroup group = design.group(vm);
            boolean excluded = group.replicaTarget() == ReplicaTarget.SECONDARY_SITE && !isReplicable(vm);
            starts[host] += group.usesSecondSite() && !group.hasOnlySecondInstance() && !excluded ? 1 : 0;
        });
        return Arrays.stream(starts).max().orElse(0);
    }

    /// Returns the most VMs that one host starts after the failure of one of the hosts with the most VMs.
    public static int mostStartsAfterHostLoss(InfrastructureDesign design) {
        HostOccupancy occupancy = occupancyOf(design);
        Predicate<DesignVm> restarted = vm -> design.topology().clustered()
                || design.group(vm).replicaTarget() == ReplicaTarget.LOCAL_HOST
                || design.group(vm).usesBackup();
        Set<List<Long>> tried = new HashSet<>();
        int most = 0;
        for (int host : occupancy.mostVmsFirst()) {
            int count = occupancy.vmCount(host);
            if (count > most
                    && tried.size() < MOST_RESTARTS
                    && tried.add(List.of((long) count, occupancy.freeBytes(host) >> 30))) {
                most = Math.max(most, occupancy.mostStarts(List.of(host), restarted));
            }
        }
        return most;
    }

    /// Places the VMs by memory, unless a host then lacks storage that another has.
    private static void placeAtSecondSite(InfrastructureDesign design, BiConsumer<DesignVm, Integer> placed) {
        Map<DesignVm, Integer> existing = design.hasActualVms() ? ExistingReplicas.hosts(design, false) : Map.of();
        if (design.isCurrent()) {
            existing.forEach(placed);
            return;
        }
        List<DesignVm> vms = design.vms().stream()
                .filter(vm -> design.group(vm).usesSecondSite() || ExistingReplicas.isKept(design, vm))
                .toList();
        int[] byMemory = InitialPlacement.keepOrBalance(
                vms.stream()
                        .mapToInt(vm -> existing.isEmpty() ? -1 : existing.getOrDefault(vm, -1))
                        .toArray(),
                vms.stream().mapToLong(DesignVm::restartBytes).toArray(),
                memoryOf(design.hosts(), design.layout()),
                design.hostIndexes(host -> !host.primarySite()),
                existing.isEmpty() ? 0 : design.values().stated().hostReserveBytes(design.limits()));
        int[] hosts = ReplicaStorage.of(design)
                .flatMap(storage -> storage.rebalance(vms, byMemory, existing.keySet()))
                .orElse(byMemory);
        for (int i = 0; i < hosts.length; i++) {
            placed.accept(vms.get(i), hosts[i]);
        }
    }

    /// Returns the host of each replica that is kept at the primary site. One that fits nowhere is left out.
    public static Map<DesignVm, Integer> localReplicaHosts(InfrastructureDesign design) {
        if (design.isCurrent()) {
            return ExistingReplicas.hosts(design, true);
        }
        return design.replicatesTo(ReplicaTarget.LOCAL_HOST)
                ? alternateHosts(
                        design,
                        vm -> design.group(vm).replicaTarget() == ReplicaTarget.LOCAL_HOST && isReplicable(vm),
                        Map.of())
                : Map.of();
    }

    private static boolean isReplicable(DesignVm vm) {
        return vm.limitationFor(Technology.HYPER_V_REPLICA).isEmpty();
    }

    static Map<DesignVm, Integer> replicaHosts(InfrastructureDesign design) {
        Map<DesignVm, Integer> hosts = secondSiteHosts(design);
        hosts.keySet()
                .removeIf(vm -> design.group(vm).replicaTarget() != ReplicaTarget.SECONDARY_SITE
                        && !ExistingReplicas.isKept(design, vm));
        // The second site keeps capacity for VMs that need another kind of protection.
        hosts.keySet().removeIf(vm -> !design.isCurrent() && !isReplicable(vm) && !ExistingReplicas.isKept(design, vm));
        hosts.putAll(localReplicaHosts(design));
        // An overcommitted host may have passed a VM on to the host of its own replica.
        hosts.entrySet().removeIf(entry -> design.isCurrent() && entry.getKey().host() == entry.getValue());
        return hosts;
    }

    /// VMs move freely between production hosts, so each gets the count of the fullest. A replica has one host.
    static List<Integer> vmsAfterFailure(InfrastructureDesign design, int hostsDown) {
        HostOccupancy occupancy = occupancyOf(design);
        List<Integer> fullestFirst = occupancy.mostVmsFirst();
        Stream<List<Integer>> losses = design.topology().stretched()
                ? Stream.of(true, false).map(primary -> design.hostIndexes(host -> host.primarySite() == primary))
                : fullestFirst.stream()
                        .limit(MOST_LOSSES)
                        .map(host -> Stream.concat(Stream.of(host), fullestFirst.stream())
                                .distinct()
                                .limit(hostsDown)
                                .toList());
        int production = losses.mapToInt(lost -> {
                    int[] running = occupancy.vmCounts();
                    occupancy.evacuate(lost, _ -> true, 0, Map.of(), (_, host) -> running[host]++);
                    int evenShare = Math.ceilDiv(design.vms().size(), Math.max(1, fullestFirst.size() - lost.size()));
                    return Arrays.stream(running).reduce(evenShare, Math::max);
                })
                .max()
                .orElse(0);
        int[] recovered = design.hosts().stream()
                .mapToInt(host -> design.layout().host(host.name()).residents().size())
                .toArray();
        placeAtSecondSite(design, (_, host) -> recovered[host]++);
        return IntStream.range(0, recovered.length)
                .mapToObj(host -> design.hosts().get(host).runsProduction() ? production : recovered[host])
                .toList();
    }

    /// Returns where each VM of a standalone host is moved for maintenance: never to the host of its own replica. One
    /// that fits nowhere is left out.
    public static Map<DesignVm, Integer> maintenanceHosts(InfrastructureDesign design) {
        return alternateHosts(design, _ -> true, localReplicaHosts(design));
    }

    private static Map<DesignVm, Integer> alternateHosts(
            InfrastructureDesign design, Predicate<DesignVm> moved, Map<DesignVm, Integer> excluded) {
        HostOccupancy occupancy = occupancyOf(design);
        Map<DesignVm, Integer> placed = new LinkedHashMap<>();
        for (int host : design.hostIndexes(DesignHost::runsProduction)) {
            occupancy.evacuate(List.of(host), moved, 0, excluded, placed::put);
        }
        return placed;
    }

    private static HostOccupancy occupancyOf(InfrastructureDesign design) {
        return new HostOccupancy(
                design, freeMemory(design), design.isCurrent() ? ExistingReplicas.hosts(design, true) : Map.of());
    }
}
