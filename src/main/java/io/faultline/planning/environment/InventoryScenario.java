package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.COMPATIBILITY_MODE;
import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.REPLICAS_SEEDED;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.VmSettings.ExistingReplica;
import io.faultline.advisor.Workload;
import io.faultline.planning.inventory.InventoryVm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fills a scenario with the figures of an environment. An assumed figure stays unknown, so no verdict rests on it.
final class InventoryScenario {

    private static final long MB = 1L << 20;

    private final ActualEnvironmentBuilder actual;
    private final List<EnvironmentHost> hosts;
    private final VmSelection selection;
    private final List<Integer> indexes;
    private final List<InventoryVm> vms;
    private final boolean current;
    private final ProductLimits limits;

    /// @param current true for the environment as it is; false for the VMs in scope, from which designs are
    ///     proposed
    InventoryScenario(ActualEnvironmentBuilder actual, boolean current, ProductLimits limits) {
        this.actual = actual;
        this.current = current;
        this.limits = limits;
        hosts = actual.hosts();
        selection = actual.vms();
        indexes = selection.indexes(current);
        vms = indexes.stream().map(selection::source).toList();
    }

    Scenario apply(Scenario answers, ImportRemarks remarks) {
        Scenario given = answers.withHoldings(measurements(answers.have(), remarks)
                .overriddenBy(actual.cluster().have()));
        Holdings secondSite =
                actual.replicas().recovery.map(RecoverySite::values).orElse(Holdings.UNKNOWN);
        for (ScenarioField<?> field : List.of(SECOND_SITE_WINDOWS, SECOND_SITE_STORAGE)) {
            secondSite = answers.have().has(field) ? secondSite.without(field) : secondSite;
        }
        Holdings figures =
                withVms(withHosts(secondSite, !actual.cluster().name().isEmpty()));
        for (ScenarioField<?> field : ScenarioField.all()) {
            boolean differs = given.have().has(field)
                    && figures.has(field)
                    && !given.have().display(field).equals(figures.display(field));
            if (differs && remarks.questions().contains(field)) {
                figures = field == WRITES ? figures.without(field) : figures;
            } else if (differs && current) {
                remarks.warn(field.label() + ": the scenario says "
                        + given.have().display(field).orElse("") + ", but the inventory has "
                        + figures.display(field).orElse("") + ", which is used."
                        + (TargetHardware.HOST_FIELDS.contains(field) ? " To describe new hosts, use target." : ""));
            }
        }
        List<Workload> workloads = workloads(given.workloads(), remarks);
        Holdings have = given.have().overriddenBy(figures);
        // The scenario's write rates outrank the inventory's.
        if (given.have().has(WRITES)) {
            have = have.with(WRITES, given.have().writes());
        } else if (given.workloads().stream().anyMatch(tier -> tier.writes().isKnown())) {
            have = have.with(
                    WRITES, given.withWorkloads(workloads).together().have().writes());
        }
        // A total that the inventory's VMs exceed was not used.
        for (ScenarioField<?> total : List.of(VM_MEMORY, VM_STORAGE)) {
            have = figures.has(total) || vms.isEmpty() ? have : have.without(total);
        }
        have = current ? asBuilt(have) : have;
        Holdings read = have;
        for (ScenarioField<?> field : ScenarioField.all()) {
            boolean stated = remarks.questions().contains(field) || !figures.has(field);
            read = stated && answers.have().has(field) ? read.without(field) : read;
        }
        read = answers.workloads().stream().anyMatch(tier -> tier.writes().isKnown()) ? read.without(WRITES) : read;
        List<String> tiers = workloads.stream().map(Workload::name).toList();
        return given.withHoldings(have).withWorkloads(workloads).withActual(actual.build(tiers, read, current));
    }

    /// Leaves out the answers that describe plans, or hosts and storage that the VMs do not use today.
    private Holdings asBuilt(Holdings answers) {
        Holdings have = answers.without(GROWTH_PERCENT).without(NEW_HOSTS);
        have = actual.volumes().kind() == ClusterStorage.POOL ? have.with(SHARED_STORAGE, false) : have;
        return actual.replicas().hasUnsizedHosts() && hosts.getFirst().site().isEmpty()
                ? have.without(SECOND_SITE_HOST_MEMORY)
                : have;
    }

    /// Returns the loads and replication settings of the inventory, which the scenario's answers outrank.
    private Holdings measurements(Holdings answers, ImportRemarks remarks) {
        Holdings have = Holdings.UNKNOWN;
        if (hosts.stream()
                .allMatch(host -> host.cores().isPresent() && host.source().cpuUsagePercent() != null)) {
            var load = new MeasuredCpuLoad(hosts);
            if (current || !load.isUnrelatedTo(vms)) {
                have = have.with(PEAK_CPU_CORES, current ? load.cores() : load.coresOf(vms));
            }
            if (!answers.has(PEAK_CPU_CORES)) {
                remarks.assume(
                        load.isUnrelatedTo(vms)
                                ? "The hosts' CPU usage describes only today, because the VMs name other hosts."
                                : "The CPU usage of the hosts in the inventory is taken as the peak load, although it may be a single reading. "
                                        + "Designs count no more of it than the vCPUs in scope on each host.");
            }
        }
        List<Long> averages =
                vms.stream().flatMap(vm -> selection.averageWrites(vm).stream()).toList();
        if (!vms.isEmpty() && averages.size() == vms.size()) {
            have = have.with(
                    AVERAGE_WRITES, averages.stream().mapToLong(Long::longValue).sum());
        }

        List<ExistingReplica> replicas = indexes.stream()
                .flatMap(vm -> actual.replicas().of(vm).stream())
                .toList();
        if (replicas.stream().anyMatch(replica -> replica.frequency().isPresent())) {
            Duration usual = limits.get(ProductLimit.REPLICA_DEFAULT_FREQUENCY);
            have = have.with(
                    REPLICATION_FREQUENCY,
                    Collections.max(replicas.stream()
                            .map(replica -> replica.frequency().orElse(usual))
                            .toList()));
        }
        // No initial copy is pending today. A proposal may replicate more VMs, or to another place.
        return current && !replicas.isEmpty() ? have.with(REPLICAS_SEEDED, true) : have;
    }

    private Holdings withHosts(Holdings start, boolean clustered) {
        if (!actual.hostsListed()) {
            return start;
        }
        String site = hosts.getFirst().site();
        List<EnvironmentHost> primary =
                hosts.stream().filter(host -> host.site().equals(site)).toList();
        List<EnvironmentHost> secondary =
                hosts.stream().filter(host -> !host.site().equals(site)).toList();
        Holdings have = start.with(HOSTS, primary.size()).with(HOST_MEMORY, meanMemory(primary));
        boolean hasRoles =
                vms.stream().anyMatch(vm -> Boolean.TRUE.equals(vm.settings().clustered()));
        if ((clustered && hasRoles)
                || hosts.stream().allMatch(host -> !host.source().cluster().isEmpty())) {
            have = have.with(ONE_CLUSTER, true);
        }
        if (!secondary.isEmpty()) {
            have = have.with(SECOND_SITE, true)
                    .with(STRETCHED, clustered)
                    .with(SECOND_SITE_HOSTS, secondary.size())
                    .with(SECOND_SITE_HOST_MEMORY, meanMemory(secondary));
        }
        if (hosts.stream().allMatch(host -> host.cores().isPresent())) {
            int cores = hosts.stream().mapToInt(host -> host.cores().orElse(0)).sum();
            have = have.with(HOST_CORES, Math.ceilDiv(cores, hosts.size()));
        }
        return hosts.stream().allMatch(host -> host.processor().isPresent())
                ? have.with(
                        PROCESSORS,
                        hosts.stream()
                                .flatMap(host -> host.processor().stream())
                                .distinct()
                                .toList())
                : have;
    }

    /// The mean keeps the total, which the rules calculate with. Placement uses the size of each host.
    static Answer<Long> meanMemory(List<EnvironmentHost> hosts) {
        return hosts.stream().allMatch(EnvironmentHost::memoryKnown)
                ? Answer.of(
                        hosts.stream().mapToLong(EnvironmentHost::memoryBytes).sum() / hosts.size() / MB * MB)
                : Answer.unknown();
    }

    private Holdings withVms(Holdings start) {
        if (vms.isEmpty()) {
            return start;
        }
        Holdings have = start.with(VM_COUNT, vms.size());
        have = have.with(VM_MEMORY, selection.memory.totalWithShares(indexes))
                .with(WRITES, selection.writeRates(current).totalWithShares(indexes));
        if (indexes.stream().allMatch(selection.memory::isRead)) {
            have = have.with(
                    LARGEST_VM,
                    indexes.stream().mapToLong(selection.memory::of).max().orElse(0));
        }
        long disks = selection.disks.totalWithShares(indexes).or(0L);
        have = disks > 0 ? have.with(VM_STORAGE, disks + selection.stoppedDiskBytes(current)) : have;
        List<Integer> vcpus =
                vms.stream().flatMap(vm -> Stream.ofNullable(vm.processors())).toList();
        if (vcpus.size() == vms.size()) {
            long total = vcpus.stream().mapToLong(Integer::longValue).sum();
            have = have.with(ScenarioField.VCPUS, Math.clamp(total, 1, ScenarioField.MOST_VCPUS));
        }
        List<Long> largestDisks = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.disks().largestBytes()))
                .toList();
        have = largestDisks.size() == vms.size() ? have.with(LARGEST_DISK, Collections.max(largestDisks)) : have;
        List<Boolean> modes = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.settings().processorCompatibility()))
                .toList();
        return modes.size() == vms.size() && !start.has(COMPATIBILITY_MODE)
                ? have.with(COMPATIBILITY_MODE, !modes.contains(false))
                : have;
    }

    private List<Workload> workloads(List<Workload> tiers, ImportRemarks remarks) {
        Map<String, List<Integer>> members = indexes.stream()
                .collect(Collectors.groupingBy(selection.tierNames::get, LinkedHashMap::new, Collectors.toList()));
        List<Workload> workloads = new ArrayList<>();
        for (Workload tier : tiers) {
            List<Integer> own = members.remove(tier.name());
            if (own == null) {
                remarks.warn("No VM belongs to the tier " + tier.name() + ", so its requirements are not evaluated.");
            } else {
                workloads.add(workload(tier, own));
            }
        }
        List<Integer> rest = members.get(TierMatcher.OTHER_VMS);
        if (rest != null) {
            workloads.add(workload(
                    new Workload(
                            TierMatcher.OTHER_VMS, Workload.Kind.OTHER, Map.of(), Answer.unknown(), Answer.unknown()),
                    rest));
        }
        return workloads;
    }

    private Workload workload(Workload tier, List<Integer> own) {
        return new Workload(
                tier.name(),
                tier.kind(),
                tier.demands(),
                tier.writes().isKnown()
                        ? tier.writes()
                        : selection.writeRates(current).totalOf(own),
                selection.memory.totalOf(own),
                Answer.of(own.size()),
                tier.applicationReplication(),
                tier.match(),
                tier.resources());
    }
}
