package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts each host into one cluster, and its VMs with it, so that contradictory rows do not multiply the hosts.
final class HostMembership {
    /// The datacenter or vCenter Server that the row of a VM states for its host.
    ///
    /// @param kind which of the two it is
    record Location(String host, String kind, String name) {}

    private final Map<String, Set<String>> fullNames = new HashMap<>();
    private final Map<String, String> clusterOfHost = new HashMap<>();

    HostMembership(
            InventorySource source,
            List<InventoryHost> hosts,
            List<InventoryVm> vms,
            Set<Location> locations,
            ImportNotes notes) {
        Stream.concat(hosts.stream().map(InventoryHost::name), vms.stream().map(InventoryVm::host))
                .distinct()
                .filter(name -> name.contains("."))
                .forEach(name -> fullNames
                        .computeIfAbsent(HyperVExportFormat.key(name), _ -> new HashSet<>())
                        .add(name.toLowerCase(Locale.ROOT)));
        Map<String, Map<String, Integer>> listed = new TreeMap<>();
        Map<String, Map<String, Integer>> stated = new TreeMap<>();
        hosts.forEach(host -> count(listed, host.name(), host.cluster()));
        vms.forEach(vm -> count(stated, vm.host(), vm.cluster()));
        Set<String> withHosts = hosts.stream().map(InventoryHost::cluster).collect(Collectors.toSet());
        Set<String> apart = inSeveralLocations(locations);
        List<String> namesakes = new ArrayList<>();
        List<String> conflicts = new ArrayList<>();
        stated.forEach((host, clusters) -> {
            Map<String, Integer> own = listed.getOrDefault(host, clusters);
            // An anonymized RVTools export may number the hosts differently on each sheet.
            boolean renamed = source == InventorySource.RVTOOLS
                    && clusters.size() == 1
                    && listed.containsKey(host)
                    && withHosts.containsAll(clusters.keySet());
            if (own.size() > 1 && (listed.containsKey(host) || apart.contains(host))) {
                namesakes.add(host);
            } else if (!renamed) {
                String cluster = Collections.max(own.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
                clusterOfHost.put(host, cluster);
                if (clusters.size() > 1 || !clusters.containsKey(cluster)) {
                    conflicts.add(host);
                }
            }
        });
        if (!namesakes.isEmpty() && source != InventorySource.COLLECTOR) {
            notes.add("These names count as a separate host in each cluster, because the host table, datacenter or "
                    + "vCenter Server tells them apart: " + ImportNotes.quoteAll(namesakes, 3) + ".");
        }
        if (!conflicts.isEmpty()) {
            long moved = vms.stream().filter(vm -> !place(vm).equals(vm)).count();
            notes.add("The rows put the same host in several clusters: " + ImportNotes.quoteAll(conflicts, 3)
                    + ". Each host counts once, in the cluster that the host table or else most of its VMs state. "
                    + "This changes the cluster of " + Units.count(moved) + (moved == 1 ? " VM" : " VMs")
                    + ". Check the host and cluster columns.");
        }
    }

    private void count(Map<String, Map<String, Integer>> counts, String host, String cluster) {
        if (!host.isEmpty() && !cluster.isEmpty() && !host.equalsIgnoreCase("localhost")) {
            counts.computeIfAbsent(key(host), _ -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                    .merge(cluster, 1, Integer::sum);
        }
    }

    private Set<String> inSeveralLocations(Set<Location> locations) {
        Map<List<String>, String> first = new HashMap<>();
        Set<String> hosts = new HashSet<>();
        for (Location location : locations) {
            String host = key(location.host());
            if (!first.computeIfAbsent(List.of(host, location.kind()), _ -> location.name())
                    .equals(location.name())) {
                hosts.add(host);
            }
        }
        return hosts;
    }

    /// A name without a domain stands for the full name if there is only one.
    private String key(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        Set<String> full = fullNames.getOrDefault(name, Set.of());
        return full.size() == 1 ? full.iterator().next() : name;
    }

    InventoryVm place(InventoryVm vm) {
        String cluster = clusterOfHost.getOrDefault(key(vm.host()), vm.cluster());
        return vm.cluster().isEmpty() || cluster.equalsIgnoreCase(vm.cluster()) ? vm : vm.withCluster(cluster);
    }

    InventoryHost place(InventoryHost host) {
        return host.cluster().isEmpty() ? host.withCluster(clusterOfHost.getOrDefault(key(host.name()), "")) : host;
    }
}
