package io.faultline.planning.environment;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.ClusterMembers.NamedHost;
import io.faultline.planning.environment.ClusterMembers.NamedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/// Divides an inventory into its clusters, and builds the [Environment] of each.
public final class InventoryClusters {

    public static final String STANDALONE = "Standalone hosts";

    static final int MAX_NODES = 64;

    public static final String UNNAMED = "No cluster name";

    private final Inventory inventory;
    private final ProductLimits limits;
    private final List<ClusterMembers> clusters = new ArrayList<>();
    private final UniqueNames hostNames = UniqueNames.ofComputers("Host");
    private final UniqueNames titles = UniqueNames.ofLabels("Cluster");

    /// The name and size of a cluster.
    ///
    /// @param vms all entries, including those that are left out
    public record Summary(String name, int hosts, int vms) {}

    private InventoryClusters(Inventory inventory, ProductLimits limits) {
        this.inventory = inventory;
        this.limits = limits;
        Map<String, List<InventoryHost>> hosts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, String> clusterOfHost = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (InventoryHost host : inventory.hosts()) {
            hosts.computeIfAbsent(host.cluster(), _ -> new ArrayList<>()).add(host);
            clusterOfHost.put(host.name(), host.cluster());
            clusterOfHost.putIfAbsent(ClusterMembers.withoutDomain(host.name()), host.cluster());
        }
        Map<String, List<NamedVm>> vms = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        String onlyCluster = hosts.size() == 1 ? hosts.keySet().iterator().next() : "";
        UniqueNames vmNames = UniqueNames.ofLabels("VM");
        // Running VMs come first, so that a template or replica of the same name is the one that is renamed.
        for (InventoryVm vm : inventory.vms().stream()
                .sorted(Comparator.comparing(InventoryVm::status))
                .toList()) {
            String cluster = !vm.cluster().isEmpty()
                    ? vm.cluster()
                    : clusterOfHost.getOrDefault(
                            vm.host(), clusterOfHost.getOrDefault(ClusterMembers.withoutDomain(vm.host()), ""));
            if (cluster.isEmpty() && vm.host().isEmpty()) {
                cluster = onlyCluster;
            }
            vms.computeIfAbsent(cluster, _ -> new ArrayList<>()).add(new NamedVm(vmNames.take(vm.name()), vm));
            hosts.putIfAbsent(cluster, List.of());
        }
        hosts.forEach((name, members) -> add(name, members, vms.getOrDefault(name, List.of())));
        clusters.sort(Comparator.comparingInt(cluster -> -cluster.vms().size()));
    }

    /// Groups an inventory where no rule folder is in use, or no environment is built.
    public static InventoryClusters of(Inventory inventory) {
        return of(inventory, ProductLimits.shipped());
    }

    /// Groups the hosts and VMs of an inventory.
    ///
    /// @param limits supply the values that its environments assume
    /// @throws ProblemException if the inventory has no VMs
    public static InventoryClusters of(Inventory inventory, ProductLimits limits) {
        if (inventory.vms().isEmpty()) {
            throw ProblemException.of(Problem.at("the inventory", 0, "", "No VMs were found.")
                    .maybe("Add the file that lists the VMs, such as the vInfo sheet or an export of Get-VM."));
        }
        return new InventoryClusters(inventory, limits);
    }

    private void add(String name, List<InventoryHost> listed, List<NamedVm> vms) {
        InventoryCluster cluster = inventory.clusters().stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseGet(() -> InventoryCluster.named(name));
        List<NamedHost> hosts = withHostsOfVms(name, listed, vms).stream()
                .map(host -> new NamedHost(hostNames.take(ClusterMembers.withoutDomain(host.name())), host))
                .toList();
        String title = !name.isEmpty() ? name : UNNAMED;
        var whole = new ClusterMembers(titles.take(title), cluster, hosts, vms, false);
        if (name.isEmpty() || hosts.size() <= MAX_NODES) {
            clusters.add(whole);
        } else {
            split(whole);
        }
    }

    /// Adds the hosts that only VMs name. In an anonymized RVTools export those are the listed hosts under other names,
    /// so there they count only if no host is listed.
    private List<InventoryHost> withHostsOfVms(String cluster, List<InventoryHost> listed, List<NamedVm> vms) {
        if (!listed.isEmpty() && inventory.source() == InventorySource.RVTOOLS) {
            return listed;
        }
        List<InventoryHost> hosts = new ArrayList<>(listed);
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        listed.forEach(host -> known.add(ClusterMembers.withoutDomain(host.name())));
        for (NamedVm vm : vms) {
            String host = vm.source().host();
            if (!host.isEmpty() && known.add(ClusterMembers.withoutDomain(host))) {
                hosts.add(InventoryHost.named(host, cluster));
            }
        }
        return hosts;
    }

    /// A vSphere cluster may have more hosts than a failover cluster has nodes.
    private void split(ClusterMembers whole) {
        int parts = Math.ceilDiv(whole.hosts().size(), MAX_NODES);
        ToIntFunction<String> index = whole.hostIndex();
        Map<Integer, List<NamedVm>> vms = new TreeMap<>();
        for (int i = 0; i < whole.vms().size(); i++) {
            int host = index.applyAsInt(whole.vms().get(i).source().host());
            vms.computeIfAbsent((host < 0 ? i : host) % parts, _ -> new ArrayList<>())
                    .add(whole.vms().get(i));
        }
        for (int part = 0; part < parts; part++) {
            clusters.add(new ClusterMembers(
                    titles.take(whole.title() + " part " + (part + 1) + " of " + parts),
                    whole.cluster(),
                    IntStream.iterate(part, host -> host < whole.hosts().size(), host -> host + parts)
                            .mapToObj(whole.hosts()::get)
                            .toList(),
                    vms.getOrDefault(part, List.of()),
                    true));
        }
    }

    /// Returns the clusters, the one with the most VMs first.
    public List<Summary> summaries() {
        return clusters.stream()
                .map(one ->
                        new Summary(one.title(), one.hosts().size(), one.vms().size()))
                .toList();
    }

    /// Returns the name under which a cluster is listed.
    ///
    /// @throws ProblemException if there is no such cluster
    public String titleOf(String name) {
        return find(name).title();
    }

    /// Returns the bytes of a cluster's shared volumes, if the inventory states their sizes.
    public Optional<Long> volumeBytes(String cluster) {
        return new StorageResolver(inventory, find(cluster), new ImportRemarks()).capacity();
    }

    /// Returns the entries of all clusters.
    public List<ListedVm> listedVms() {
        List<ListedVm> listed = new ArrayList<>();
        for (ClusterMembers cluster : clusters) {
            ToIntFunction<String> hostIndex = cluster.hostIndex();
            for (NamedVm vm : cluster.vms()) {
                int host = hostIndex.applyAsInt(vm.source().host());
                String hostName = host < 0 ? "" : cluster.hosts().get(host).name();
                listed.add(new ListedVm(cluster.title(), vm.name(), hostName, vm.source()));
            }
        }
        return listed;
    }

    /// Builds the environment of one cluster.
    ///
    /// @param scenario answers what the inventory lacks; its workloads are the tiers
    /// @throws ProblemException if there is no such cluster, or the scenario cannot apply to it
    public Environment environment(EnvironmentOptions options, Scenario scenario) {
        ClusterMembers members = options.cluster().isEmpty() ? clusters.getFirst() : find(options.cluster());
        return new EnvironmentBuilder(inventory, members, scenario, names(), limits)
                .build(options.includePoweredOff(), secondSite(members, options.secondSite()));
    }

    private Optional<ClusterMembers> secondSite(ClusterMembers primary, String name) {
        if (name.isEmpty()) {
            return RecoverySite.find(primary, clusters);
        }
        ClusterMembers second = find(name);
        boolean same = second.title().equals(primary.title());
        if (same || second.hosts().isEmpty()) {
            String reason =
                    same ? " cannot be its own second site." : " cannot be the second site, because it lists no hosts.";
            throw ProblemException.of(Problem.at("the inventory", 0, name, second.title() + reason)
                    .maybe("Name another cluster, or add the inventory of the second site."));
        }
        return Optional.of(second);
    }

    /// Builds the environments of all clusters, with names that do not collide in one blueprint.
    public List<Environment> environments(boolean includePoweredOff, Scenario scenario) {
        EnvironmentBuilder.NameSpaces names = names();
        return clusters.stream()
                .map(members -> new EnvironmentBuilder(inventory, members, scenario, names, limits)
                        .build(includePoweredOff, secondSite(members, "")))
                .toList();
    }

    private EnvironmentBuilder.NameSpaces names() {
        UniqueNames computers = UniqueNames.ofComputers("Cluster");
        clusters.forEach(cluster -> cluster.hosts().forEach(host -> computers.take(host.name())));
        return new EnvironmentBuilder.NameSpaces(computers, UniqueNames.ofLabels("Volume"));
    }

    private ClusterMembers find(String name) {
        return clusters.stream()
                .filter(one -> one.title().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> clusters.stream()
                        .filter(one -> one.cluster().name().equalsIgnoreCase(name))
                        .findFirst())
                .orElseThrow(() -> ProblemException.of(Problem.unknown(
                        "the inventory",
                        0,
                        "The cluster",
                        name,
                        clusters.stream().map(ClusterMembers::title).toList())));
    }
}
