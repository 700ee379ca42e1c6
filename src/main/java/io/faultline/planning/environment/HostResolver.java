package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.PROCESSORS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.planning.environment.ClusterMembers.NamedHost;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Completes the hosts of a cluster with the scenario's answers, and assumes what is still missing.
final class HostResolver {

    private static final long MEMORY_STEP = 64L << 30;
    private static final long USUAL_MEMORY = 512L << 30;
    private static final int USUAL_HOSTS = 3;

    private final Holdings answers;
    private final VmFigure vmMemory;
    private final ProductLimits limits;
    private final ImportRemarks remarks;

    HostResolver(Holdings answers, VmFigure vmMemory, ProductLimits limits, ImportRemarks remarks) {
        this.answers = answers;
        this.vmMemory = vmMemory;
        this.limits = limits;
        this.remarks = remarks;
    }

    /// Returns the hosts, first those of the site that has the most.
    ///
    /// @param fullestHost bytes of VM memory on the listed host that has the most
    List<EnvironmentHost> resolve(String cluster, List<NamedHost> listed, long fullestHost, UniqueNames names) {
        List<NamedHost> hosts = listed.isEmpty() ? assumedHosts(cluster, names) : listed;
        long needed = Math.max(fullestHost, vmMemory.total() / Math.max(1, hosts.size() - 1) + vmMemory.largest());
        Optional<Long> smallestKnown = hosts.stream()
                .flatMap(host -> Stream.ofNullable(host.source().memoryBytes()))
                .min(Long::compare)
                .filter(bytes -> bytes >= fullestHost);
        long assumedMemory = smallestKnown.orElse(
                Math.ceilDiv(needed + Math.max(1, answers.hostReserveBytes(limits)), MEMORY_STEP) * MEMORY_STEP);
        boolean hasSites =
                hosts.stream().map(host -> host.source().site()).distinct().count() > 1;
        Map<String, String> sites = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        UniqueNames siteNames = UniqueNames.ofComputers("Default-Site");
        List<ProcessorName> stated = answers.get(PROCESSORS).orElse(List.of());
        List<EnvironmentHost> resolved = new ArrayList<>();
        for (NamedHost host : hosts) {
            InventoryHost source = host.source();
            Optional<Long> memory = Optional.ofNullable(source.memoryBytes()).or(() -> answers.get(HOST_MEMORY));
            resolved.add(new EnvironmentHost(
                    host.name(),
                    hasSites ? sites.computeIfAbsent(source.site(), siteNames::take) : "",
                    memory.orElse(assumedMemory),
                    memory.isPresent(),
                    Optional.ofNullable(source.cores()).or(() -> answers.get(HOST_CORES)),
                    ProcessorName.parse(source.processor())
                            .or(() -> stated.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(stated.get(resolved.size() % stated.size()))),
                    source));
        }
        remark(resolved, assumedMemory, smallestKnown.isPresent());
        String primary = Collections.max(
                        resolved.stream()
                                .collect(Collectors.groupingBy(
                                        EnvironmentHost::site, LinkedHashMap::new, Collectors.counting()))
                                .entrySet(),
                        Map.Entry.comparingByValue())
                .getKey();
        return resolved.stream()
                .sorted(Comparator.comparing(host -> !host.site().equals(primary)))
                .toList();
    }

    private List<NamedHost> assumedHosts(String cluster, UniqueNames names) {
        remarks.ask(HOSTS);
        long usual = limits.changed(ProductLimit.HOST_MEMORY).orElse(USUAL_MEMORY);
        long size = answers.get(HOST_MEMORY).orElse(Math.max(usual, 2 * vmMemory.largest()));
        // Each host leaves room for the largest VM, but any VMs can be packed so that hosts are half full.
        long usable = Math.max(MEMORY_STEP / 4, size - Math.min(vmMemory.largest(), size / 2));
        long needed = Math.min(Math.ceilDiv(vmMemory.total(), usable), vmMemory.count());
        int most = Math.min(InventoryClusters.MAX_NODES, limits.get(ProductLimit.CLUSTER_NODES));
        int count = answers.get(HOSTS).orElse(Math.clamp(needed + 1, Math.min(USUAL_HOSTS, most), most));
        if (!answers.has(HOSTS)) {
            remarks.assume("The inventory names no hosts. " + count + " hosts are assumed.");
        }
        return IntStream.rangeClosed(1, count)
                .mapToObj(number ->
                        names.takeOnce("host " + number + " of " + cluster, (number < 10 ? "HV0" : "HV") + number))
                .map(name -> new NamedHost(name, InventoryHost.named(name, "")))
                .toList();
    }

    private void remark(List<EnvironmentHost> hosts, long assumedMemory, boolean likeSmallest) {
        if (hosts.stream().anyMatch(host -> host.source().memoryBytes() == null)) {
            remarks.ask(HOST_MEMORY);
        }
        if (hosts.stream().anyMatch(host -> host.source().cores() == null)) {
            remarks.ask(HOST_CORES);
        }
        if (hosts.stream()
                .anyMatch(host -> ProcessorName.parse(host.source().processor()).isEmpty())) {
            remarks.ask(PROCESSORS);
        }
        List<String> withoutMemory = names(hosts, host -> !host.memoryKnown());
        if (!withoutMemory.isEmpty()) {
            remarks.assume("The memory of " + ImportRemarks.some(withoutMemory, "host") + " is unknown. "
                    + Units.size(assumedMemory) + " each is assumed, "
                    + (likeSmallest ? "as in the smallest other host." : "which is enough for all VMs."));
        }
        List<String> withoutProcessor = names(hosts, host -> host.processor().isEmpty());
        if (!withoutProcessor.isEmpty()) {
            remarks.assume("The processor of " + ImportRemarks.some(withoutProcessor, "host")
                    + " is unknown. "
                    + standInProcessor(hosts).map(ProcessorName::display).orElse("Intel Ice Lake") + " is simulated.");
        }
        hosts.stream()
                .flatMap(host -> host.processor().flatMap(ProcessorName::warning).stream())
                .forEach(remarks::warn);
    }

    /// Returns the processor that is simulated in hosts whose own is unknown: the first that is known.
    static Optional<ProcessorName> standInProcessor(List<EnvironmentHost> hosts) {
        return hosts.stream().flatMap(host -> host.processor().stream()).findFirst();
    }

    private static List<String> names(List<EnvironmentHost> hosts, Predicate<EnvironmentHost> selected) {
        return hosts.stream().filter(selected).map(EnvironmentHost::name).toList();
    }
}
