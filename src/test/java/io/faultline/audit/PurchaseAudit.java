package io.faultline.audit;

import static io.faultline.audit.Design.PRIMARY;
import static io.faultline.audit.Design.SECOND;
import static io.faultline.audit.Quantities.DECIMAL_TB;
import static io.faultline.audit.Quantities.GB;

import io.faultline.audit.Customer.Source;
import io.faultline.audit.Design.Host;
import io.faultline.audit.RecoveryAudit.Link;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that a passing design buys what it uses, with headroom, and at most one host or size step too much.
record PurchaseAudit(Customer customer, Design design, Findings.Scope scope) {
    private static final List<Integer> LINK_SPEEDS =
            List.of(10, 20, 50, 100, 200, 300, 500, 1_000, 2_000, 5_000, 10_000, 25_000, 40_000);
    private static final int SMALLEST_HOST_CORES = 16;
    private static final Pattern SOCKETS = Pattern.compile("(\\d+) sockets?(?: \\(assumed\\))? × (\\d+) cores");
    private static final Pattern NAMED_CORES = Pattern.compile("(\\d+)(?:C/|-Core)");

    /// The equal hosts of one site, of which `spare` may be down.
    private record Site(
            String name, String prefix, Demand demand, int hosts, int spare, int fewest, double memory, double cores) {
        String key(String part) {
            return prefix.isEmpty() ? "host" + part : prefix + "Host" + part;
        }
    }

    void run(boolean recommended) {
        if (!design.isStretched()) {
            primarySite().ifPresent(site -> hosts(site, recommended));
            secondSite().ifPresent(site -> hosts(site, false));
            storage();
        }
        Link.ALL.stream().filter(link -> design.isProposed(link.key())).forEach(this::link);
        processors();
        if (design.uses("AZURE_SITE_RECOVERY") && customer.knows("vmCount")) {
            long vms = new Demand(customer, design.vmsWith(Link.ALL.getLast().senders(design))).count();
            long billed = design.bill()
                    .filter(line -> line.path("item").asString().contains("Site Recovery"))
                    .mapToLong(line -> line.path("quantity").asLong(0))
                    .sum();
            scope.require("Site Recovery fee", billed == vms, billed, vms);
        }
    }

    private CapacityAudit capacity() {
        return new CapacityAudit(customer, design, scope);
    }

    private Optional<Site> primarySite() {
        List<Host> hosts = design.productionHosts();
        // Hosts that replicate to each other, and applications with a second instance, need more than N+1.
        boolean plain = design.blueprint.has("cluster")
                && design.requirements()
                        .noneMatch(requirement -> Design.isAbout(requirement, "unplannedHostFailure")
                                && !Design.usesOneOf(requirement, "FAILOVER_CLUSTERING"));
        if (!plain
                || design.known("hosts").isEmpty()
                || design.known("hostMemory").isEmpty()
                || design.known("hostCores").isEmpty()) {
            return Optional.empty();
        }
        int spare = capacity().spareHosts();
        return Optional.of(new Site(
                PRIMARY,
                "",
                Demand.ofAll(customer),
                hosts.size(),
                spare,
                // A pool may need all its servers for its drives or its resiliency.
                design.isPooled() ? hosts.size() : Math.max(3, spare + 2),
                hosts.stream().mapToDouble(Host::memory).min().orElseThrow(),
                hosts.stream().mapToDouble(Host::cores).min().orElseThrow()));
    }

    private Optional<Site> secondSite() {
        return design.known("secondSiteHosts")
                .filter(_ -> design.usesSecondSite())
                .flatMap(hosts -> design.known("secondSiteHostMemory")
                        .map(memory -> new Site(
                                SECOND,
                                "secondSite",
                                new Demand(customer, design.vmsAtSecondSite()),
                                hosts.intValue(),
                                0,
                                design.uses("STORAGE_REPLICA") ? 2 : 1,
                                memory,
                                design.value("secondSiteHostCores", 32))));
    }

    private void hosts(Site site, boolean recommended) {
        long bought = design.ordered(site.name(), "Host");
        String count = site.prefix().isEmpty() ? "hosts" : "secondSiteHosts";
        boolean replaced = bought == site.hosts();
        if (bought > 0 && !replaced) {
            scope.require(
                    "hosts on the bill",
                    (double) (site.hosts() - bought) == customer.number("have." + count, 0),
                    bought,
                    site.hosts());
        }
        if (site.demand().memory() == 0 || site.demand().vcpus() == 0) {
            return;
        }
        double usable = site.memory() - capacity().memoryReserve();
        if (bought > 0
                && site.hosts() < (design.isPooled() ? 16 : 64)
                && site.hosts() - bought > site.spare()
                && (double) (site.hosts() - bought - site.spare()) * usable
                        < site.demand().memory()
                && !customer.has("target")
                && !customer.has("target.strategy")) {
            scope.atLeast(
                    "headroom of added hosts",
                    (site.hosts() - site.spare()) * usable * (1 + capacity().newHardwareShare()) / 2,
                    site.demand().memory());
        }
        boolean relicensed = recommended
                && customer.source() == Source.RVTOOLS
                && bought == 0
                && !customer.has("target")
                && !customer.has("target.strategy");
        if ((bought >= 2 || relicensed)
                && !customer.has("target." + count)
                && site.hosts() - 2 >= site.fewest()
                && hasTimeForBatches(site)) {
            scope.require(
                    relicensed ? "too many licensed hosts" : "too many hosts",
                    !isAmple(site, site.hosts() - 2, site.memory()),
                    site.hosts());
        }
        if (design.isProposed(site.key("Memory")) && !customer.has("target." + site.key("Memory"))) {
            memory(site, replaced, bought);
        }
        if (design.isProposed(site.key("Cores"))
                && site.cores() > 2 * SMALLEST_HOST_CORES
                && !customer.has("target." + site.key("Cores"))
                && !customer.has("target.processor")) {
            // Two size steps at most halve the cores.
            scope.require(
                    "too many cores", !hasAmpleCores(site, site.hosts(), site.cores() / 2), site.name(), site.cores());
        }
        long packs = design.ordered(site.name(), "Windows Server Datacenter");
        if (packs > 0 && replaced && design.known(site.key("Cores")).isPresent()) {
            scope.require("core licenses", 2.0 * (double) packs == site.hosts() * Math.max(16, site.cores()), packs);
        }
    }

    private void memory(Site site, boolean replaced, long bought) {
        List<Double> smaller = HardwareGenerator.MEMORY_SIZES.stream()
                .map(size -> size * GB)
                .filter(size -> size < site.memory())
                .toList();
        if (smaller.size() >= 2) {
            scope.require(
                    "too much memory",
                    !holds(site, site.hosts(), smaller.get(smaller.size() - 2)),
                    site.name(),
                    site.memory() / GB);
        }
        boolean upgraded = design.bill(site.name(), "Memory").findAny().isPresent();
        if ((replaced || upgraded)
                && site.memory() < 4096 * GB
                && !customer.has("target." + (site.prefix().isEmpty() ? "hosts" : "secondSiteHosts"))) {
            scope.atLeast(
                    upgraded ? "headroom of an upgrade" : "headroom of new hosts",
                    (site.hosts() - site.spare())
                            * (site.memory() - capacity().memoryReserve())
                            * capacity().newHardwareShare(),
                    site.demand().memory());
        }
        if (upgraded && !customer.has("policy.headroomPercent") && !customer.has("target." + site.key("Memory"))) {
            scope.require(
                    "an upgrade states its headroom",
                    design.json.findValue("assumedHeadroomPercent") != null,
                    site.name());
        }
        double before = customer.number("have." + site.key("Memory"), 0);
        if (upgraded && before > 0) {
            double added = (double) (site.hosts() - bought) * (site.memory() - before) / GB;
            scope.require(
                    "memory on the bill", Math.abs((double) design.ordered(site.name(), "Memory") - added) < 2, added);
        }
    }

    /// More hosts may be there to start the VMs within an RTO.
    private boolean hasTimeForBatches(Site site) {
        double batches = Math.ceil((double) site.demand().count() / design.value("concurrentVmStarts", 20));
        return design.requirements()
                .filter(requirement ->
                        Design.isAbout(requirement, site.prefix().isEmpty() ? "unplannedHostFailure" : "siteDisaster"))
                .allMatch(requirement ->
                        RecoveryAudit.seconds(requirement, "/target/rto").orElse(1e9)
                                        - RecoveryAudit.seconds(requirement, "/expected/rto")
                                                .orElse(0.0)
                                >= (batches - 1) * design.value("guestBoot", 45));
    }

    /// Returns whether hosts hold the VMs with the headroom of new hardware, however the VMs are divided.
    private boolean holds(Site site, int hosts, double memory) {
        double each = Math.min(
                (memory - capacity().memoryReserve()) * capacity().newHardwareShare(),
                memory - capacity().memoryReserve() - site.demand().largestVm());
        return (hosts - site.spare()) * each >= site.demand().memory();
    }

    private boolean isAmple(Site site, int hosts, double memory) {
        return holds(site, hosts, memory) && hasAmpleCores(site, hosts, site.cores());
    }

    private boolean hasAmpleCores(Site site, int hosts, double each) {
        double cores = (hosts - site.spare())
                * (each - capacity().coreReserve())
                * Math.min(0.8, capacity().newHardwareShare());
        boolean exchange =
                customer.groups().stream().anyMatch(group -> group.values().containsValue("exchange"));
        return cores * Math.min(customer.number("policy.vcpusPerCore", 4), exchange ? 2 : 64)
                        >= site.demand().vcpus()
                && cores >= site.demand().busyCores();
    }

    /// Each host's or volume's storage is rounded up to whole terabytes, and similar hosts get the same.
    private void storage() {
        double disks = Demand.ofAll(customer).disks();
        if (disks > 0 && design.bill(PRIMARY, "Shared storage").findAny().isPresent()) {
            scope.atLeast(
                    "too much shared storage",
                    1.1 * disks / capacity().newHardwareShare() + (1 + design.value("sharedVolumes", 2)) * DECIMAL_TB,
                    design.orderedStorage(PRIMARY));
        }
        double ordered = design.orderedStorage(SECOND);
        if (ordered == 0
                || new Demand(customer, design.vmsAtSecondSite()).disks() == 0
                || customer.has("target.secondSiteStorage")) {
            return;
        }
        double needed = capacity().secondSiteStorage() / capacity().newHardwareShare();
        scope.atLeast(
                "too much storage, second site",
                1.2
                                * (design.uses("STORAGE_REPLICA")
                                        ? Math.max(needed, disks / capacity().newHardwareShare())
                                        : needed)
                        + (1 + design.value("secondSiteHosts", 1)) * DECIMAL_TB,
                ordered);
        if (design.isProposed("secondSiteStorage") || !capacity().ownsSecondSiteHosts()) {
            // Storage Replica needs volumes of the same size as the source, which an owned pool may limit.
            double source =
                    BillAudit.sharedVolumes(design).mapToDouble(BillAudit::size).sum();
            scope.atLeast(
                    "headroom of storage, second site",
                    ordered + capacity().ownedStorage(),
                    design.uses("STORAGE_REPLICA") && design.isPooled() ? Math.min(needed, source) : needed);
        }
    }

    private void link(Link link) {
        var recovery = new RecoveryAudit(customer, design, scope);
        double speed = design.value(link.key(), 0);
        List<Double> slower = LINK_SPEEDS.stream()
                .map(megabits -> megabits * 1e6)
                .filter(other -> other < speed)
                .toList();
        if (slower.size() < 2 || design.uses("BACKUP") || customer.has("have.initialReplicationWindow")) {
            return;
        }
        double candidate = slower.get(slower.size() - 2) / customer.growth();
        double sustained = new Demand(customer, design.vmsWith(link.senders(design))).sustainedWrites();
        // The replica of a workload can also be its protection against a host failure, with a shorter RPO.
        double rpo = recovery.periodic(link).stream()
                .flatMap(site -> design.requirements()
                        .filter(other -> other.path("workload").equals(site.path("workload"))
                                && Design.usesOneOf(other, link.technology())))
                .mapToDouble(requirement ->
                        RecoveryAudit.seconds(requirement, "/target/rpo").orElse(1e9))
                .min()
                .orElse(0);
        recovery.replay(link)
                .ifPresent(replay -> scope.require(
                        "too fast a link",
                        candidate < sustained * 8 * RecoveryAudit.LINK_HEADROOM
                                || replay.worstAge(candidate, (int) design.value("replicationFrequency", 300), 2)
                                        > 0.8 * rpo,
                        speed));
    }

    /// The hosts on the bill can be built with the processor that they name.
    private void processors() {
        design.bill()
                .filter(line -> line.path("item").asString().equals("Host"))
                .forEach(line -> {
                    String text = line.path("specification").asString();
                    Matcher sockets = SOCKETS.matcher(text);
                    if (!sockets.find()
                            || !text.matches(".*(Xeon|EPYC).*")
                            || customer.has("target.hostCores")
                            || customer.has("target.secondSiteHostCores")) {
                        return;
                    }
                    Matcher named = NAMED_CORES.matcher(text);
                    boolean ownModel = customer.value("have.processors")
                                    .filter(owned -> text.contains(owned.replaceAll("[\\[\\]']", "")))
                                    .isPresent()
                            && customer.number("have.hostCores", 0)
                                    == Double.parseDouble(sockets.group(1)) * Double.parseDouble(sockets.group(2));
                    scope.require(
                            "processor has these cores",
                            named.find() ? named.group(1).equals(sockets.group(2)) : ownModel,
                            text);
                    scope.require(
                            "processor has these sockets",
                            !text.contains("9354P")
                                    || sockets.group(1).equals("1")
                                    || customer.has("target.hostSockets"),
                            text);
                });
    }
}
