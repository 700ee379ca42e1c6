package io.faultline.audit;

import static io.faultline.audit.Quantities.GB;

import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import io.faultline.audit.Design.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import tools.jackson.databind.JsonNode;

/// Checks that a passing design has enough memory, cores and storage at each site.
record CapacityAudit(Customer customer, Design design, Findings.Scope scope) {
    private static final double HIGHEST_LOAD = 0.9;

    void run() {
        if (design.known("hosts").isPresent() && !design.productionHosts().isEmpty()) {
            primaryHosts();
        }
        primaryStorage();
        if (design.usesSecondSite()) {
            secondSite(new Demand(customer, design.vmsAtSecondSite()));
        }
    }

    int spareHosts() {
        boolean needed = design.uses("FAILOVER_CLUSTERING")
                || design.requirements().anyMatch(requirement -> Design.isAbout(requirement, "plannedHostMaintenance"));
        return (int) customer.number("policy.spareHosts", needed ? 1 : 0);
    }

    double memoryReserve() {
        return customer.number("have.hostMemoryReserve", 8 * GB);
    }

    double coreReserve() {
        return customer.number("have.hostCoreReserve", 0);
    }

    /// Returns the share of a resource that the policy lets the VMs use.
    private double usable() {
        return 1 - customer.number("policy.headroomPercent", 0) / 100;
    }

    private void primaryHosts() {
        List<Host> hosts = design.productionHosts();
        Demand demand = Demand.ofAll(customer);
        if (design.known("hostMemory").isPresent() && demand.memory() > 0) {
            double placed = hosts.stream().mapToDouble(Host::used).sum();
            scope.require(
                    "blueprint has the VMs", Math.abs(placed * customer.growth() / demand.memory() - 1) < 1e-3, placed);
            scope.atLeast(
                    "memory, primary site",
                    remaining(hosts, host -> host.memory() - memoryReserve()) * usable(),
                    demand.memory());
            hosts.forEach(
                    host -> scope.atLeast("placement, primary site", host.memory() - memoryReserve(), host.used()));
            if (design.uses("FAILOVER_CLUSTERING") && customer.source() != Source.TOTALS) {
                largestVmRestarts(hosts);
            }
        }
        if (design.known("hostCores").isPresent()) {
            cores("primary site", remaining(hosts, host -> host.cores() - coreReserve()), demand);
        }
    }

    private double remaining(List<Host> hosts, ToDoubleFunction<Host> capacity) {
        return hosts.stream()
                .mapToDouble(capacity)
                .sorted()
                .limit(Math.max(1, hosts.size() - spareHosts()))
                .sum();
    }

    /// New VMs go to the emptiest hosts in use. That levels their free memory, to within the size of one new VM.
    private void largestVmRestarts(List<Host> hosts) {
        boolean keptFree = design.json.path("toGet").toString().contains("free for failover")
                || design.json.at("/values/standbyHost/value").asString("").equals("yes");
        double added = customer.sum(_ -> true, Vm::memory) * (customer.growth() - 1);
        double level = hosts.stream().mapToDouble(this::free).max().orElseThrow();
        while (!keptFree && level > 0 && above(hosts, level) < added) {
            level -= GB;
        }
        Map<String, List<Vm>> groups = customer.vms().stream().collect(Collectors.groupingBy(Vm::group));
        double newVm = groups.values().stream()
                .mapToDouble(vms ->
                        vms.stream().mapToDouble(Vm::memory).sum() * Math.min(customer.growth() - 1, 1.0 / vms.size()))
                .max()
                .orElseThrow();
        for (Host failed : hosts) {
            double room = hosts.stream()
                    .filter(host -> !host.equals(failed))
                    .mapToDouble(this::free)
                    .max()
                    .orElse(0);
            scope.atLeast(
                    "largest VM restarts",
                    Math.min(room, level + newVm + GB),
                    failed.vms().stream().max(Comparator.naturalOrder()).orElse(0.0));
        }
    }

    private double free(Host host) {
        return host.memory() - memoryReserve() - host.used();
    }

    private double above(List<Host> hosts, double level) {
        return hosts.stream()
                .mapToDouble(host -> Math.max(0, free(host) - level))
                .sum();
    }

    private void cores(String site, double cores, Demand demand) {
        if (demand.vcpus() > 0) {
            scope.atLeast("vCPUs, " + site, cores * customer.number("policy.vcpusPerCore", 4), demand.vcpus());
        }
        if (demand.busyCores() > 0) {
            scope.atLeast("CPU load, " + site, cores * Math.min(HIGHEST_LOAD, usable()), demand.busyCores());
        }
    }

    private void primaryStorage() {
        double disks = Demand.ofAll(customer).disks();
        JsonNode pool = design.json.at("/sizing/pool");
        if (disks == 0 || design.isStretched()) {
            return;
        }
        if (!pool.isMissingNode() && design.blueprint.at("/cluster").has("storageSpacesDirect")) {
            poolBytes().forEach(bytes -> scope.atLeast("pool", bytes * usable(), disks));
        }
        if (design.bill(Design.PRIMARY, "Shared storage").findAny().isPresent()) {
            scope.atLeast("new shared storage", design.orderedStorage(Design.PRIMARY) * newHardwareShare(), disks);
        }
        if (design.blueprint.at("/cluster").has("nodes") && pool.isMissingNode() && !design.isPooled()) {
            design.json
                    .at("/sizing/storageChains")
                    .valueStream()
                    .filter(chain -> chain.path("site").asString().equals("primary"))
                    .forEach(chain -> scope.atLeast(
                            "shared volumes",
                            chain.path("steps")
                                            .valueStream()
                                            .mapToDouble(
                                                    step -> step.path("bytes").asDouble())
                                            .max()
                                            .orElse(0)
                                    * (customer.totals().contains("usableCapacity") ? 1 : newHardwareShare()),
                            disks));
        }
    }

    double newHardwareShare() {
        return 1 - customer.number("policy.headroomPercent", 20) / 100;
    }

    /// Returns the capacity of a pool of mirrors, which keeps one drive per server in reserve, up to four.
    DoubleStream poolBytes() {
        Integer copies = Map.of("twoWayMirror", 2, "threeWayMirror", 3, "nestedTwoWayMirror", 4)
                .get(design.json.at("/values/resiliency/value").asString(""));
        List<Double> drives = new ArrayList<>();
        design.blueprint.at("/cluster/nodes").forEach(node -> {
            JsonNode capacity = node.path("drives")
                    .valueStream()
                    .filter(drive -> node.path("drives").size() == 1
                            || drive.path("media").asString().equals("HDD"))
                    .findFirst()
                    .orElseThrow();
            for (int drive = 0; drive < capacity.path("count").asInt(); drive++) {
                drives.add(Quantities.parse(capacity.path("size").asString()));
            }
        });
        ownedDriveBytes()
                .ifPresent(bytes -> scope.require(
                        "drive unit", Math.abs(drives.getFirst() / bytes - 1) < 1e-3, drives.getFirst(), bytes));
        int reserve = Math.min(4, design.blueprint.at("/cluster/nodes").size());
        return copies == null
                ? DoubleStream.empty()
                : DoubleStream.of((drives.size() - reserve) * drives.getFirst() / copies);
    }

    /// Returns the size of the customer's own drives if the design uses them. They are decimal, as sold, unless the
    /// text has a binary unit or the customer denies it.
    private Optional<Double> ownedDriveBytes() {
        boolean denied = customer.value("have.decimalDriveSizes").equals(Optional.of("no"));
        return customer.value("have.capacityDriveSize")
                .filter(_ ->
                        design.origin("capacityDriveSize").equals("given") && !customer.has("target.capacityDriveSize"))
                .map(text -> Quantities.parse(text) / GB * (denied || text.endsWith("GiB") ? GB : 1e9));
    }

    private void secondSite(Demand demand) {
        double hosts = design.known("secondSiteHosts").orElse(0.0);
        if (hosts > 0 && demand.memory() > 0) {
            design.known("secondSiteHostMemory").ifPresent(each -> {
                scope.atLeast("memory, second site", hosts * (each - memoryReserve()) * usable(), demand.memory());
                design.replicasBySecondSiteHost()
                        .forEach(replicas -> scope.atLeast(
                                "placement, second site",
                                each - memoryReserve(),
                                replicas.stream()
                                        .mapToDouble(Double::doubleValue)
                                        .sum()));
            });
        }
        if (hosts > 0) {
            design.known("secondSiteHostCores")
                    .ifPresent(each -> cores("second site", hosts * (each - coreReserve()), demand));
        }
        boolean bought = design.bill(Design.SECOND, "Storage capacity", "Shared storage")
                .findAny()
                .isPresent();
        if (demand.disks() > 0
                && !(design.isStretched() && design.isPooled())
                && (ownedStorage() > 0 || (bought && !ownsSecondSiteHosts()))) {
            scope.atLeast(
                    "storage, second site",
                    (ownedStorage() + design.orderedStorage(Design.SECOND)) * usable(),
                    secondSiteStorage());
        }
    }

    boolean ownsSecondSiteHosts() {
        return (double) design.ordered(Design.SECOND, "Host") < design.value("secondSiteHosts", 0);
    }

    double ownedStorage() {
        return customer.number("have.secondSiteStorage", 0);
    }

    /// Returns the disks at the second site after growth, and an hour of the replicas' writes for each recovery point.
    double secondSiteStorage() {
        var replicas = new Demand(
                customer,
                design.vmsWith(requirement ->
                        design.sendsToSecondSite(requirement) && Design.usesOneOf(requirement, "HYPER_V_REPLICA")));
        return new Demand(customer, design.vmsAtSecondSite()).disks()
                + (replicas.count() == 0 ? 0 : replicas.sustainedWrites() * 3_600 * design.value("recoveryPoints", 0));
    }
}
