package io.faultline.planning.simulation;

import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.ActualLayout.ActualSite;
import io.faultline.advisor.ActualLayout.HostDetails;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The lists of one blueprint, and the names that its designs share. The second site of one design may be the cluster
/// of another, which then writes those hosts and their VMs.
final class BlueprintEntries {

    final SequencedSet<String> sites = new LinkedHashSet<>();
    final List<Page> clusters = new ArrayList<>();
    final List<String> hosts = new ArrayList<>();
    final List<String> storage = new ArrayList<>();
    final List<String> vms = new ArrayList<>();

    /// The disks of all VMs, which a volume for replicas can hold.
    final long diskBytes;

    /// Whether the blueprint has one design only.
    final boolean single;

    private final boolean imported;
    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> brokers = new HashMap<>();
    private final Map<String, String> siteOfHost = new HashMap<>();
    private final Map<String, Long> standInMemory = new HashMap<>();
    private final Set<String> receivers = new HashSet<>();

    /// For each host, the first host of the design that writes it.
    private final Map<String, String> writers = new HashMap<>();

    BlueprintEntries(List<InfrastructureDesign> designs) {
        imported = designs.getFirst().isCurrent();
        single = designs.size() == 1;
        diskBytes = designs.stream()
                .flatMap(design -> design.vms().stream())
                .mapToLong(DesignVm::diskBytes)
                .sum();
        designs.forEach(this::register);
    }

    private void register(InfrastructureDesign design) {
        ActualLayout layout = design.layout();
        for (ActualSite site : List.of(layout.primary(), layout.second())) {
            taken.addAll(List.of(site.cluster(), site.broker()));
            if (!site.broker().isEmpty()) {
                brokers.putIfAbsent(site.cluster(), site.broker());
            }
        }
        design.vms().forEach(vm -> taken.add(vm.name()));
        layout.volumes().forEach(volume -> taken.add(volume.name()));
        String first = design.hosts().getFirst().name();
        for (DesignHost host : design.hosts()) {
            HostDetails details = layout.host(host.name());
            taken.add(host.name());
            details.residents().forEach(vm -> taken.add(vm.name()));
            writers.merge(host.name(), first, (earlier, _) -> details.role() == HostRole.MEMBER ? first : earlier);
            if (details.role() == HostRole.STAND_IN) {
                standInMemory.merge(host.name(), host.memoryBytes(), Long::sum);
            } else if (details.role() == HostRole.RECOVERY && design.replicatesVms()) {
                receivers.add(layout.second().cluster());
                // Of two clusters that replicate to each other, the first stays at the primary site.
                if (!siteOfHost.containsKey(first)) {
                    siteOfHost.put(host.name(), details.site());
                }
            }
        }
    }

    /// Returns whether a host is a node of a separate cluster at the second site.
    static boolean isRecoveryNode(InfrastructureDesign design, DesignHost host) {
        return !host.runsProduction()
                && design.topology().secondaryHosts() > 0
                && !design.layout().second().cluster().isEmpty()
                && design.layout().host(host.name()).role() != HostRole.STAND_IN;
    }

    boolean isWrittenBy(InfrastructureDesign design, DesignHost host) {
        return design.hosts().getFirst().name().equals(writers.get(host.name()));
    }

    String siteOf(InfrastructureDesign design, DesignHost host) {
        if (!imported) {
            return DesignBlueprint.siteName(design, host.primarySite());
        }
        String own = design.layout().host(host.name()).site();
        return design.topology().stretched() ? own : siteOfHost.getOrDefault(host.name(), own);
    }

    /// Returns the memory of a host. One that stands in for a Replica server holds the replicas of all designs.
    long memoryOf(DesignHost host) {
        return standInMemory.getOrDefault(host.name(), host.memoryBytes());
    }

    boolean receivesReplicas(String cluster) {
        return receivers.contains(cluster);
    }

    String broker(String cluster) {
        return Page.name(brokers.computeIfAbsent(cluster, _ -> freeName("BROKER")));
    }

    /// Returns the first of `CLU1`, `CLU2` and so on that nothing else has.
    String freeName(String prefix) {
        int number = 1;
        while (!taken.add(prefix + number)) {
            number++;
        }
        return prefix + number;
    }

    String name(String name) {
        return imported ? ScenarioText.quoted(name) : Page.name(name);
    }

    /// Returns a YAML list; empty without names.
    String names(Collection<String> names) {
        return names.isEmpty() ? "" : names.stream().map(this::name).collect(Collectors.joining(", ", "[", "]"));
    }

    Page appendTo(Page page) {
        if (clusters.size() == 1 && !imported) {
            page.nest("cluster", clusters.getFirst());
        } else {
            page.list(
                    "clusters",
                    clusters.stream()
                            .map(cluster -> cluster.toString().indent(4).strip())
                            .toList());
        }
        return page.list("hosts", hosts).list("storage", storage).list("vms", vms);
    }
}
