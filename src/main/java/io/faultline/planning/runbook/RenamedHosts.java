package io.faultline.planning.runbook;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.planning.design.DesignHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The placeholder names of rebuilt ESXi hosts whose present name, such as an IP address, is no computer name.
///
/// @param placeholders by the name in the inventory, in the order of the design
public record RenamedHosts(Map<String, String> placeholders) {

    /// The places where the blueprint of a design names a host.
    private static final List<String> HOST_PATHS = List.of(
            "cluster.nodes.name",
            "clusters.nodes.name",
            "hosts.name",
            "storage.host",
            "vms.on",
            "vms.possibleOwners",
            "vms.replication.to",
            "vms.replication.on");

    static RenamedHosts of(StartingPoint today) {
        if (!today.isVmware()) {
            return new RenamedHosts(Map.of());
        }
        List<DesignHost> hosts = today.assessed().design().hosts();
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        hosts.forEach(host -> taken.add(shortName(host.name())));
        today.given().actual().hosts().forEach(host -> taken.add(shortName(host.name())));
        Map<String, String> placeholders = new LinkedHashMap<>();
        for (DesignHost host : hosts) {
            if (!StartingPoint.isComputerName(shortName(host.name()))) {
                placeholders.put(host.name(), takeName(host.runsProduction() ? "HV" : "DR", taken));
            }
        }
        return new RenamedHosts(placeholders);
    }

    private static String shortName(String name) {
        return name.split("\\.", -1)[0];
    }

    private static String takeName(String prefix, Set<String> taken) {
        for (int number = 1; ; number++) {
            String name = prefix + (number < 10 ? "0" : "") + number;
            if (taken.add(name)) {
                return name;
            }
        }
    }

    /// Returns the name that a host of the design has in the steps.
    String nameOf(DesignHost host) {
        return placeholders.getOrDefault(host.name(), host.name());
    }

    void applyTo(BlueprintTree blueprint) {
        HOST_PATHS.stream()
                .flatMap(path -> blueprint.select(path).stream())
                .forEach(node -> node.setScalar(placeholders.getOrDefault(node.scalar(), node.scalar())));
    }

    /// Returns a sentence that says which host of the inventory each placeholder is; empty if there is none.
    public String explanation() {
        return placeholders.isEmpty()
                ? ""
                : placeholders.entrySet().stream()
                        .map(entry -> entry.getValue() + " is " + entry.getKey())
                        .collect(Collectors.joining(", ", "A rebuilt host needs a valid computer name: ", "."));
    }
}
