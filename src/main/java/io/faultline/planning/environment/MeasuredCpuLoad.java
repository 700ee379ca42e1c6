package io.faultline.planning.environment;

import io.faultline.planning.inventory.InventoryVm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;

/// The physical cores that were busy on the hosts of an inventory.
record MeasuredCpuLoad(List<EnvironmentHost> hosts) {

    int cores() {
        return Math.ceilDiv(hosts.stream().mapToInt(MeasuredCpuLoad::hundredths).sum(), 100);
    }

    /// Returns the busy share of all cores; 0 unless every host was measured.
    int percent() {
        int all = hosts.stream().mapToInt(host -> host.cores().orElse(0)).sum();
        boolean measured = hosts.stream()
                .allMatch(host -> host.cores().isPresent() && host.source().cpuUsagePercent() != null);
        return measured && all > 0
                ? (int) Math.round(
                        hosts.stream().mapToDouble(MeasuredCpuLoad::hundredths).sum() / all)
                : 0;
    }

    /// Returns whether the VMs name only other hosts, so that the load says nothing about them.
    boolean isUnrelatedTo(List<InventoryVm> vms) {
        ToIntFunction<String> index = ClusterMembers.indexOf(hosts);
        return vms.stream().anyMatch(vm -> !vm.host().isEmpty())
                && vms.stream().allMatch(vm -> index.applyAsInt(vm.host()) < 0);
    }

    /// Returns the most that the given VMs can have caused: one core for each of their vCPUs on a host.
    int coresOf(List<InventoryVm> vms) {
        if (vms.isEmpty() || vms.stream().anyMatch(vm -> vm.processors() == null)) {
            return cores();
        }
        ToIntFunction<String> index = ClusterMembers.indexOf(hosts);
        Map<Integer, Long> limits = new HashMap<>();
        vms.forEach(vm -> limits.merge(
                index.applyAsInt(vm.host()), 100L * Objects.requireNonNullElse(vm.processors(), 0), Long::sum));
        // A VM whose host is not listed counts in full.
        limits.replaceAll((host, limit) -> Math.min(limit, host < 0 ? Long.MAX_VALUE : hundredths(hosts.get(host))));
        long load = limits.values().stream().mapToLong(Long::longValue).sum();
        return (int) Math.min(cores(), Math.ceilDiv(load, 100));
    }

    private static int hundredths(EnvironmentHost host) {
        return host.cores().orElse(0) * Objects.requireNonNullElse(host.source().cpuUsagePercent(), 0);
    }
}
