package io.faultline.environment;

import static io.faultline.advisor.ScenarioField.COMPATIBILITY_MODE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Fills a scenario with the figures of an environment. An assumed figure stays unknown, so no verdict rests on it.
///
/// @param hostsListed false if the hosts are assumed
record InventoryScenario(
        List<EnvironmentHost> hosts,
        boolean hostsListed,
        List<EnvironmentVm> vms,
        VmFigure memory,
        VmFigure disks,
        VmFigure writes) {

    private static final long MB = 1L << 20;

    Scenario apply(Scenario given, boolean clustered, ClusterStorage clusterStorage, ImportRemarks remarks) {
        Holdings figures = withVms(withHosts(Holdings.UNKNOWN, clustered));
        for (ScenarioField<?> field : ScenarioField.all()) {
            boolean differs = given.have().has(field)
                    && figures.has(field)
                    && !given.have().display(field).equals(figures.display(field));
            if (differs && remarks.questions().contains(field)) {
                figures = field == WRITES ? figures.without(field) : figures;
            } else if (differs) {
                remarks.warn(field.label() + ": the scenario says "
                        + given.have().display(field).orElse("") + ", but the inventory has "
                        + figures.display(field).orElse("") + ", which is used.");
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
        have = memory.isKnown() ? have : have.without(VM_MEMORY);
        have = disks.isKnown() ? have : have.without(VM_STORAGE);
        return given.withHoldings(have).withWorkloads(workloads).withActual(actual(workloads, clusterStorage));
    }

    private String primarySite() {
        return hosts.stream()
                .collect(Collectors.groupingBy(EnvironmentHost::site, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    private Holdings withHosts(Holdings start, boolean clustered) {
        if (!hostsListed) {
            return start;
        }
        String site = primarySite();
        List<EnvironmentHost> primary =
                hosts.stream().filter(host -> host.site().equals(site)).toList();
        List<EnvironmentHost> secondary =
                hosts.stream().filter(host -> !host.site().equals(site)).toList();
        Holdings have = start.with(HOSTS, primary.size()).with(HOST_MEMORY, meanMemory(primary));
        boolean hasRoles = vms.stream()
                .anyMatch(vm -> Boolean.TRUE.equals(vm.source().settings().clustered()));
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
    private static Answer<Long> meanMemory(List<EnvironmentHost> hosts) {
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
        have = memory.isKnown() ? have.with(VM_MEMORY, memory.total()) : have;
        have = memory.gaps() == 0 ? have.with(LARGEST_VM, memory.largest()) : have;
        have = disks.isKnown() && disks.total() > 0 ? have.with(VM_STORAGE, disks.total()) : have;
        have = writes.isKnown() ? have.with(WRITES, writes.total()) : have;
        List<Integer> vcpus = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().processors()))
                .toList();
        if (vcpus.size() == vms.size()) {
            long total = vcpus.stream().mapToLong(Integer::longValue).sum();
            have = have.with(ScenarioField.VCPUS, Math.clamp(total, 1, ScenarioField.MOST_VCPUS));
        }
        List<Long> largestDisks = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().disks().largestBytes()))
                .toList();
        have = largestDisks.size() == vms.size() ? have.with(LARGEST_DISK, Collections.max(largestDisks)) : have;
        List<Boolean> modes = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().settings().processorCompatibility()))
                .toList();
        return modes.size() == vms.size() && !start.has(COMPATIBILITY_MODE)
                ? have.with(COMPATIBILITY_MODE, !modes.contains(false))
                : have;
    }

    private List<Workload> workloads(List<Workload> tiers, ImportRemarks remarks) {
        Map<String, List<Integer>> members = IntStream.range(0, vms.size())
                .boxed()
                .collect(Collectors.groupingBy(vm -> vms.get(vm).tier(), LinkedHashMap::new, Collectors.toList()));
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
                tier.writes().isKnown() ? tier.writes() : writes.totalOf(own),
                memory.totalOf(own),
                Answer.of(own.size()),
                tier.applicationReplication(),
                tier.match());
    }

    private ActualEnvironment actual(List<Workload> workloads, ClusterStorage clusterStorage) {
        String site = primarySite();
        List<EnvironmentHost> ordered = !hostsListed
                ? List.of()
                : hosts.stream()
                        .sorted(Comparator.comparing(host -> !host.site().equals(site)))
                        .toList();
        int[] position = hosts.stream().mapToInt(ordered::indexOf).toArray();
        List<String> tiers = workloads.stream().map(Workload::name).toList();
        return new ActualEnvironment(
                ordered.stream()
                        .map(host -> new ActualHost(
                                host.name(),
                                host.site().equals(site),
                                host.memoryKnown() ? Answer.of(host.memoryBytes()) : Answer.unknown(),
                                host.cores().map(Answer::of).orElseGet(Answer::unknown),
                                host.processor()
                                        .map(name -> Answer.of(name.processor()))
                                        .orElseGet(Answer::unknown)))
                        .toList(),
                vms.stream()
                        .map(vm -> new ActualVm(
                                vm.name(),
                                Math.max(0, tiers.indexOf(vm.tier())),
                                position[vm.host()],
                                vm.memoryBytes(),
                                vm.diskBytes(),
                                vm.writeBytesPerSecond(),
                                RoleSettings.restrictions(vm, hosts)))
                        .toList(),
                clusterStorage);
    }
}
