package io.faultline.planning.environment;

import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/// The hosts and VMs that an inventory assigns to one cluster, with their unique names.
///
/// @param title  as users select it
/// @param hosts  empty if the inventory names none
/// @param divided whether it is one part of a cluster with too many nodes
record ClusterMembers(
        String title, InventoryCluster cluster, List<NamedHost> hosts, List<NamedVm> vms, boolean divided) {

    record NamedHost(String name, InventoryHost source) {}

    record NamedVm(String name, InventoryVm source) {}

    /// Returns a function from a host name, with or without its domain, to its index; -1 if it is no member.
    ToIntFunction<String> hostIndex() {
        return index(hosts);
    }

    private static ToIntFunction<String> index(List<NamedHost> hosts) {
        Map<String, Integer> indexes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < hosts.size(); i++) {
            indexes.putIfAbsent(hosts.get(i).source().name(), i);
        }
        for (int i = 0; i < hosts.size(); i++) {
            indexes.putIfAbsent(withoutDomain(hosts.get(i).source().name()), i);
        }
        return name -> indexes.getOrDefault(name, indexes.getOrDefault(withoutDomain(name), -1));
    }

    /// Returns the same function for hosts that have been completed.
    static ToIntFunction<String> indexOf(List<EnvironmentHost> hosts) {
        return index(hosts.stream()
                .map(host -> new NamedHost(host.name(), host.source()))
                .toList());
    }

    /// An IP address is returned whole.
    static String withoutDomain(String host) {
        int dot = host.indexOf('.');
        return dot <= 0 || host.substring(0, dot).chars().allMatch(Character::isDigit) ? host : host.substring(0, dot);
    }
}
