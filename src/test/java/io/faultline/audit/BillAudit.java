package io.faultline.audit;

import static io.faultline.audit.Design.PRIMARY;
import static io.faultline.audit.Design.SECOND;

import io.faultline.audit.Customer.Source;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Checks that the bill of a passing design provides the hosts and volumes of its blueprint.
record BillAudit(Customer customer, Design design, Findings.Scope scope) {
    void run() {
        for (String site : List.of(PRIMARY, SECOND)) {
            scope.require("boot drives", design.ordered(site, "Boot drive") == 2 * design.ordered(site, "Host"), site);
        }
        if (customer.source() == Source.TOTALS && !design.isStretched()) {
            if (customer.knows("vmStorage") && !customer.totals().contains("usableCapacity")) {
                volumes();
            }
            standardLicenses();
        }
    }

    static Stream<JsonNode> sharedVolumes(Design design) {
        return Stream.concat(
                        design.blueprint.path("storage").valueStream().filter(storage -> !storage.has("host")),
                        Stream.of(design.blueprint.at("/cluster/storageSpacesDirect")))
                .flatMap(storage -> storage.path("volumes").valueStream())
                .filter(volume -> !volume.path("name").asString().equals("Destination"));
    }

    static double size(JsonNode volume) {
        return Quantities.parse(volume.path("size").asString());
    }

    private void volumes() {
        sharedVolumes(design)
                .forEach(volume -> scope.atLeast(
                        "each shared volume",
                        size(volume),
                        disks(vm -> vm.path("volume").equals(volume.path("name")))));
        if (design.bill(PRIMARY, "Shared storage").findAny().isPresent()) {
            scope.atLeast(
                    "shared volumes on the bill",
                    design.orderedStorage(PRIMARY),
                    sharedVolumes(design).mapToDouble(BillAudit::size).sum());
        }
        if (!customer.has("have.secondSiteStorage") && !design.uses("STORAGE_REPLICA")) {
            design.bill(SECOND, "Storage capacity").forEach(this::replicaStorage);
        }
    }

    /// Such a line starts with the terabytes of each host that it names.
    private void replicaStorage(JsonNode line) {
        String text = line.path("specification").asString();
        design.blueprint
                .path("hosts")
                .valueStream()
                .map(host -> host.path("name"))
                .filter(host -> text.contains(host.asString()))
                .forEach(host -> scope.atLeast(
                        "storage of each recovery host",
                        Double.parseDouble(text.substring(0, text.indexOf(' ')))
                                * Quantities.DECIMAL_TB
                                * new CapacityAudit(customer, design, scope).newHardwareShare(),
                        disks(vm -> vm.at("/replication/to").equals(host))));
    }

    private double disks(Predicate<JsonNode> selected) {
        return customer.growth()
                * design.vms()
                        .filter(selected)
                        .mapToDouble(vm -> Quantities.parse(vm.path("disk").asString()))
                        .sum();
    }

    /// Licensing all cores of a host once covers two VMs, and each host must cover those that it runs after a failure.
    private void standardLicenses() {
        long packs = design.ordered(PRIMARY, "Windows Server Standard");
        List<Design.Host> hosts = design.productionHosts();
        if (packs > 0
                && customer.knows("vmCount")
                && design.ordered(PRIMARY, "Host") == hosts.size()
                && design.uses("FAILOVER_CLUSTERING")) {
            int running = hosts.size() - new CapacityAudit(customer, design, scope).spareHosts();
            int sets = Math.ceilDiv(Math.ceilDiv(customer.vms().size(), running), 2);
            double licensed = 2.0
                    * (double) packs
                    / hosts.size()
                    / Math.max(16, hosts.getFirst().cores());
            // VMs of different sizes are not spread evenly.
            scope.require("Standard licenses", licensed >= sets && licensed <= sets + 1, licensed, sets);
        }
    }
}
