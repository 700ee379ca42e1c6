package io.faultline.planning.design;

import io.faultline.advisor.Workload;
import io.faultline.planning.design.VmFigures.SizedVm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Moves the VMs of an anti-affinity class to different hosts, as far as there are hosts with memory for them.
final class VmSeparation {
    private static final String DOMAIN_CONTROLLERS = "Domain controllers";

    private final List<SizedVm> vms;
    private final int[] present;
    private final int[] placed;
    private final long[] free;
    private final List<Integer> members = new ArrayList<>();

    /// Prepares to change `placed`.
    ///
    /// @param present the host of each VM today, or -1
    /// @param usable  the memory of each host that VMs may use
    VmSeparation(List<SizedVm> vms, int[] present, int[] placed, long[] usable) {
        this.vms = vms;
        this.present = present;
        this.placed = placed;
        free = usable.clone();
        for (int vm = 0; vm < placed.length; vm++) {
            free[placed[vm]] -= memory(vm);
            if (!classes(vm).isEmpty()) {
                members.add(vm);
            }
        }
    }

    /// Returns the VMs, with the domain controllers in one anti-affinity class if there are several.
    static List<SizedVm> withDomainControllerClass(List<SizedVm> vms, List<VmGroup> groups) {
        if (VmGroup.statedDomainControllers(groups) < 2) {
            return vms;
        }
        return vms.stream()
                .map(vm -> groups.get(vm.group()).kind() != Workload.Kind.DOMAIN_CONTROLLER
                        ? vm
                        : new SizedVm(
                                vm.name(),
                                vm.group(),
                                vm.host(),
                                vm.memoryBytes(),
                                vm.diskBytes(),
                                vm.writeBytesPerSecond(),
                                vm.settings().withAntiAffinityClass(DOMAIN_CONTROLLERS)))
                .toList();
    }

    /// Separates the VMs. They are sorted by size, so the smaller of two moves.
    void separate(List<Integer> hosts) {
        for (int vm : members.reversed()) {
            List<Integer> taken = members.stream()
                    .filter(other -> other != vm && !Collections.disjoint(classes(vm), classes(other)))
                    .map(other -> placed[other])
                    .toList();
            if (taken.contains(placed[vm])) {
                relocate(
                        vm, hosts.stream().filter(host -> !taken.contains(host)).toList());
            }
        }
    }

    /// An exchange with an equal VM that has no host today keeps the balance, so it is tried before a move.
    private void relocate(int vm, List<Integer> targets) {
        Optional<Integer> equal =
                partner(targets, other -> memory(other) == memory(vm) && present[other] != placed[other]);
        Optional<Integer> emptiest = targets.stream()
                .filter(host -> free[host] >= memory(vm))
                .max(Comparator.comparingLong(host -> free[host]));
        if (equal.isEmpty() && emptiest.isPresent()) {
            move(vm, emptiest.get());
            return;
        }
        int source = placed[vm];
        equal.or(() -> partner(
                        targets,
                        other -> free[placed[other]] + memory(other) >= memory(vm)
                                && free[source] + memory(vm) >= memory(other)))
                .ifPresent(other -> {
                    move(vm, placed[other]);
                    move(other, source);
                });
    }

    private Optional<Integer> partner(List<Integer> targets, IntPredicate fits) {
        return IntStream.range(0, targets.isEmpty() ? 0 : placed.length)
                .filter(other -> fits.test(other) && classes(other).isEmpty() && targets.contains(placed[other]))
                .boxed()
                .findFirst();
    }

    private void move(int vm, int host) {
        free[placed[vm]] += memory(vm);
        free[host] -= memory(vm);
        placed[vm] = host;
    }

    private long memory(int vm) {
        return vms.get(vm).memoryBytes();
    }

    private List<String> classes(int vm) {
        return vms.get(vm).settings().antiAffinityClasses();
    }
}
