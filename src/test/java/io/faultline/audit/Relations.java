package io.faultline.audit;

import io.faultline.audit.Customer.Group;
import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Compares the recommendation for a customer with that for the same customer described in another way.
///
/// @param base the recommended design
record Relations(Product product, Customer customer, Design base, Findings.Scope scope) {
    private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of(
            "have.hostMemoryReserve", "8GB",
            "have.hostCoreReserve", "0",
            "have.growthPercent", "0",
            "have.growthYears", "1",
            "have.recoveryPoints", "0",
            "have.failoverTime", "1m",
            "policy.allowCloudServices", "yes"));

    /// Values at which no customer's VMs fit.
    private static final Map<String, String> STARVED = new TreeMap<>(Map.of(
            "hostMemory", "17GB",
            "secondSiteHostMemory", "17GB",
            "hostCores", "2",
            "secondSiteHostCores", "1",
            "secondSiteStorage", "10GB",
            "capacityDriveSize", "2GB",
            "betweenSites", "10Kbit/s",
            "toAzure", "10Kbit/s"));

    void run() {
        boolean totals = customer.source() == Source.TOTALS;
        boolean complete =
                Stream.of("vmCount", "vmMemory", "vcpus", "vmStorage").allMatch(customer::knows);
        if (complete && !customer.isSampled()) {
            exemptOneVm();
            nameRemainingVms();
        }
        if (complete && totals) {
            equalInventory();
            whatIfAgrees();
        }
        if (!totals && customer.growth() > 1 && !customer.isSampled()) {
            grownInventory();
        }
        if (customer.source() == Source.TABLE || customer.source() == Source.TABLE_WITH_VOLUMES) {
            Design other = recommended(
                    customer.from(customer.source() == Source.TABLE ? Source.TABLE_WITH_VOLUMES : Source.TABLE));
            // The names decide the number of volumes, and each volume is rounded up.
            same("a column of names changes nothing", other, 1);
            scope.require(
                    "a column of names keeps the headroom",
                    isClose(primaryStorage(base), primaryStorage(other), 1.1e12),
                    primaryStorage(base),
                    primaryStorage(other));
        }
        stateDefaults();
        if (base.passes() && complete) {
            starve();
        }
    }

    private Design recommended(Customer other) {
        return Design.of(product.advise(other)).getFirst();
    }

    private List<Vm> ungrouped() {
        return customer.vms().stream().filter(vm -> vm.group().isEmpty()).toList();
    }

    private Customer withGroup(List<Vm> members, Group group) {
        return customer.with(
                customer.vms().stream()
                        .map(vm -> members.contains(vm) ? vm.in(group.name()) : vm)
                        .toList(),
                Stream.concat(customer.groups().stream(), Stream.of(group)).toList());
    }

    private void exemptOneVm() {
        if (!customer.has("needs.siteDisaster.rpo") || ungrouped().size() < 2) {
            return;
        }
        List<Design> designs = Design.of(product.advise(withGroup(
                List.of(ungrouped().getFirst()),
                new Group("Test", Set.of("vms", "memory"), Map.of("needs.siteDisaster", "exempt")))));
        Design fewer = designs.getFirst();
        boolean sameDesign = fewer.title().equals(base.title());
        scope.require(
                "exempting a VM keeps the verdict",
                fewer.verdict() <= Math.max(base.verdict(), sameDesign ? 0 : 1),
                base.verdict(),
                fewer.verdict());
        if (sameDesign && base.passes()) {
            scope.require(
                    "exempting a VM keeps the quantities", unquantified(fewer) <= unquantified(base), bill(fewer));
            scope.atLeast(
                    "a subset needs no faster link",
                    requiredLink(base) * 1.02,
                    frequencies(base).equals(frequencies(fewer)) ? requiredLink(fewer) : 0);
        }
    }

    /// Returns the replication frequency of each group that is protected against a site failure.
    private static Map<String, String> frequencies(Design design) {
        return design.requirements()
                .filter(requirement -> Design.isAbout(requirement, "siteDisaster"))
                .collect(Collectors.toMap(
                        requirement -> requirement.path("workload").asString("").replace("Other VMs", ""),
                        requirement -> requirement.path("replicationFrequency").asString("")));
    }

    private void nameRemainingVms() {
        if (!customer.groups().isEmpty()) {
            same(
                    "naming the remaining VMs changes nothing",
                    recommended(withGroup(ungrouped(), new Group("Rest", Set.of("vms"), Map.of()))));
        }
    }

    /// Totals say less than an inventory, so they may add a condition, and VMs may be placed differently.
    private void equalInventory() {
        if (!customer.has("have.hosts")
                || !customer.value("have.sharedStorage").equals(Optional.of("yes"))
                || customer.has("have.stretched")) {
            return;
        }
        Design listed = recommended(customer.from(Source.TABLE));
        scope.require(
                "totals and the equal inventory agree",
                Math.max(1, listed.verdict()) == Math.max(1, base.verdict()),
                base.verdict(),
                listed.verdict());
        if (listed.title().equals(base.title()) && base.passes()) {
            similarHardware("totals and the equal inventory buy alike", listed);
        }
    }

    private void similarHardware(String relation, Design other) {
        for (String site : List.of(Design.PRIMARY, Design.SECOND)) {
            String prefix = site.equals(Design.PRIMARY) ? "host" : "secondSiteHost";
            double hosts = Math.max(base.value(prefix + "s", 0), other.value(prefix + "s", 0));
            scope.require(
                    relation,
                    Math.abs(base.ordered(site, "Host") - other.ordered(site, "Host")) <= 1
                            && isClose(
                                    base.orderedStorage(site),
                                    other.orderedStorage(site),
                                    0.15 * base.orderedStorage(site) + (1 + hosts) * 1e12),
                    bill(base),
                    bill(other));
        }
    }

    private void whatIfAgrees() {
        var recovery = new RecoveryAudit(customer, base, scope);
        RecoveryAudit.Link link = RecoveryAudit.Link.ALL.getFirst();
        if (!base.passes()
                || !base.origin("betweenSites").equals("given")
                || base.uses("BACKUP")
                // The what-if page judges the frequencies of the version that runs today.
                || base.isProposed("windows")
                || recovery.replay(link).isEmpty()) {
            return;
        }
        JsonNode page = product.recovery(customer);
        JsonNode requirement = recovery.periodic(link).getFirst();
        double frequency =
                RecoveryAudit.seconds(requirement, "/replicationFrequency").orElseThrow();
        JsonNode row = page.path("frequencies")
                .valueStream()
                .filter(one -> one.path("frequencySeconds").asDouble() == frequency)
                .findFirst()
                .orElseThrow();
        scope.require(
                "what-if agrees on the link",
                page.at("/link/verdict").asString().equals("met")
                        && !row.path("verdict").asString().equals("missed"),
                page.path("link"),
                row);
        scope.atLeast(
                "what-if agrees on the RPO",
                RecoveryAudit.seconds(requirement, "/expected/rpo").orElseThrow() + 2,
                row.path("rpoSeconds").asDouble(1e9));
    }

    /// Enters the growth as new VMs of each group's average size. Their number and their writes are no part of growth.
    private void grownInventory() {
        Customer relaxed = customer.with("have.concurrentVmStarts", "1024")
                .with("have.recoveryPoints", "0")
                .with("have.betweenSites", "10Gbit/s")
                .with("have.toAzure", "10Gbit/s");
        List<Vm> vms = new ArrayList<>(customer.vms());
        customer.vms().stream()
                .collect(Collectors.groupingBy(Vm::group, LinkedHashMap::new, Collectors.toList()))
                .forEach((group, members) -> {
                    int count = (int) Math.ceil(members.size() * (customer.growth() - 1) - 1e-9);
                    for (int index = 0; index < count; index++) {
                        vms.add(new Vm(
                                "new" + vms.size(),
                                group,
                                -1,
                                part(members, Vm::memoryMb, index, count),
                                (int) Math.max(1, part(members, Vm::vcpus, index, count)),
                                part(members, Vm::diskGb, index, count),
                                0));
                    }
                });
        Design growing = recommended(relaxed);
        Design grown = recommended(relaxed.with(vms, customer.groups())
                .without("have.growthPercent")
                .without("have.growthYears"));
        // Without listed hosts, the two are placed in a different order, which decides whether the largest VMs fit.
        boolean placementDecides =
                !customer.source().listsHosts() && (isOnlyFragmented(growing) || isOnlyFragmented(grown));
        scope.require(
                "growth equals the grown inventory",
                growing.passes() == grown.passes() || placementDecides,
                growing.verdict(),
                grown.verdict());
        if (growing.title().equals(grown.title()) && growing.passes()) {
            new Relations(product, relaxed, growing, scope)
                    .similarHardware("growth buys what the grown inventory does", grown);
            // A host that is added for its cores brings memory too, and the new VMs round their vCPUs up.
            long added = growing.ordered(Design.PRIMARY, "Host");
            boolean sameHosts = added > 0
                    && added == grown.ordered(Design.PRIMARY, "Host")
                    && growing.ordered(Design.PRIMARY, "Memory") == grown.ordered(Design.PRIMARY, "Memory");
            scope.require(
                    "growth needs memory when the grown inventory does",
                    needsMemory(growing) == needsMemory(grown)
                            || sameHosts
                            || (needsMemory(growing) && grown.ordered(Design.PRIMARY, "Host") > added)
                            || isNearlyFull(needsMemory(growing) ? grown : growing)
                            || placementDecides,
                    growing.json.path("toGet").findValuesAsString("reason"),
                    grown.json.path("toGet").findValuesAsString("reason"));
        }
    }

    private long part(List<Vm> members, ToLongFunction<Vm> figure, int index, int count) {
        double added = (double) members.stream().mapToLong(figure).sum() * (customer.growth() - 1);
        return (long) (Math.ceil(added * (index + 1) / count - 1e-6) - Math.ceil(added * index / count - 1e-6));
    }

    /// Whether VMs then fit depends on how their total is divided.
    private static boolean isNearlyFull(Design design) {
        return design.json.path("warnings").findValuesAsString("rule").contains("DME-007");
    }

    private static boolean needsMemory(Design design) {
        return memoryChecks(design).findAny().isPresent();
    }

    /// Returns whether memory is short only because a VM fits on no host, although the total would suffice.
    private static boolean isOnlyFragmented(Design design) {
        List<JsonNode> failed = Stream.concat(
                        memoryChecks(design),
                        design.requirements()
                                .flatMap(
                                        requirement -> requirement.path("trace").valueStream())
                                .filter(check -> check.path("rule").asString().startsWith("DME-")
                                        && check.path("result").asString().equals("failed")))
                .toList();
        return !failed.isEmpty()
                && failed.stream()
                        .allMatch(check -> input(check, "VMs that fit on no host") > 0
                                && input(check, "Memory required") <= input(check, "Memory available"));
    }

    private static Stream<JsonNode> memoryChecks(Design design) {
        return design.json
                .path("toGet")
                .valueStream()
                .flatMap(change -> change.path("trace").valueStream())
                .filter(check -> check.path("rule").asString().startsWith("DME-"));
    }

    private static double input(JsonNode check, String name) {
        return check.path("inputs")
                .valueStream()
                .map(JsonNode::asString)
                .filter(input -> input.startsWith(name + ": "))
                .mapToDouble(input -> Quantities.parse(input.substring(name.length())))
                .sum();
    }

    private void stateDefaults() {
        Customer explicit = customer;
        for (Map.Entry<String, String> value : DEFAULTS.entrySet()) {
            explicit = customer.has(value.getKey()) ? explicit : explicit.with(value.getKey(), value.getValue());
        }
        if (!customer.has("policy.spareHosts") && base.uses("FAILOVER_CLUSTERING") && base.passes()) {
            explicit = explicit.with("policy.spareHosts", "1");
        }
        same("stating defaults changes nothing", recommended(explicit));
    }

    private void starve() {
        List<String> used = STARVED.keySet().stream().filter(this::usesOwned).toList();
        for (int index = 0; index < Math.min(2, used.size()); index++) {
            String key = used.get((int) ((customer.seed() + index) % used.size()));
            List<Design> designs =
                    Design.of(product.advise(customer.with("have." + key, STARVED.getOrDefault(key, ""))));
            scope.require(
                    "starving a resource has an effect",
                    designs.stream()
                            .noneMatch(other -> other.title().equals(base.title())
                                    && other.verdict() <= base.verdict()
                                    && bill(other).equals(bill(base))),
                    key);
        }
    }

    private boolean usesOwned(String key) {
        Demand second = new Demand(customer, base.vmsAtSecondSite());
        boolean used = switch (key) {
            case "hostMemory" -> Demand.ofAll(customer).memory() > base.value("hosts", 0) * 13 * Quantities.GB;
            case "hostCores" -> Demand.ofAll(customer).vcpus() > base.value("hosts", 0) * 12 + addedVcpus();
            case "capacityDriveSize" -> base.isPooled();
            case "toAzure" -> base.uses("AZURE_SITE_RECOVERY");
            case "secondSiteHostMemory" ->
                base.usesSecondSite() && second.memory() > base.value("secondSiteHosts", 0) * 13 * Quantities.GB;
            case "secondSiteHostCores" ->
                base.usesSecondSite() && second.vcpus() > base.value("secondSiteHosts", 0) * 6;
            // A stretch cluster that gets a pool or new shared storage does not use the present storage.
            case "secondSiteStorage" ->
                base.usesSecondSite()
                        && !(base.isStretched()
                                && (base.isPooled() || base.ordered(Design.PRIMARY, "Shared storage") > 0));
            default -> base.usesSecondSite();
        };
        return used
                && customer.has("have." + key)
                && !customer.has("target." + key)
                && base.origin(key).equals("given");
    }

    /// Returns the vCPUs that the added hosts can run while one of them is down. They keep their size.
    private double addedVcpus() {
        return (double) Math.max(0, base.ordered(Design.PRIMARY, "Host") - 1)
                * base.value("hostCores", 0)
                * customer.number("policy.vcpusPerCore", 4);
    }

    private void same(String relation, Design other) {
        same(relation, other, 0);
    }

    private void same(String relation, Design other, long sharedTerabytes) {
        Map<String, Long> expected = bill(base);
        bill(other)
                .forEach((item, quantity) -> expected.computeIfPresent(
                        item,
                        (_, own) -> (item.startsWith("Shared storage") || item.startsWith("Storage capacity"))
                                        && Math.abs(own - quantity) <= sharedTerabytes
                                ? quantity
                                : own));
        scope.require(
                relation,
                other.verdict() == base.verdict() && bill(other).equals(expected),
                base.verdict(),
                bill(base),
                other.verdict(),
                bill(other));
    }

    private static Map<String, Long> bill(Design design) {
        return design.bill()
                .collect(Collectors.toMap(
                        line -> line.path("item").asString() + ", "
                                + line.path("site").asString(),
                        line -> line.path("quantity").asLong(0),
                        Long::sum,
                        TreeMap::new));
    }

    private static long unquantified(Design design) {
        return design.bill().filter(line -> !line.has("quantity")).count();
    }

    private static double requiredLink(Design design) {
        return design.json.at("/sizing/line/neededBitsPerSecond").asDouble(0);
    }

    private static double primaryStorage(Design design) {
        return design.json
                .at("/sizing/storageChains/0/steps")
                .valueStream()
                .mapToDouble(step -> step.path("bytes").asDouble())
                .max()
                .orElse(0);
    }

    private static boolean isClose(double one, double other, double tolerance) {
        return Math.abs(one - other) <= tolerance;
    }
}
