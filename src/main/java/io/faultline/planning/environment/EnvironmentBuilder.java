package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.planning.design.CurrentDesign;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.environment.ClusterMembers.NamedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Builds one [Environment]. The inventory's hosts and VMs outrank the scenario's totals; the scenario's settings and
/// its write rate outrank the inventory's, so that users can try another witness or a measured peak.
final class EnvironmentBuilder {

    private static final Set<InventorySource> MAY_OMIT_CLUSTERS =
            EnumSet.of(InventorySource.TABLE, InventorySource.VMWARE_TABLE, InventorySource.AZURE_MIGRATE);

    private final Inventory inventory;
    private final ClusterMembers members;
    private final Scenario scenario;
    private final NameSpaces names;
    private final ProductLimits limits;
    private final Holdings have;
    private final StorageResolver storage;
    private final ImportRemarks remarks = new ImportRemarks();

    /// The names that must be unique across the environments of one blueprint.
    record NameSpaces(UniqueNames computers, UniqueNames volumes) {}

    EnvironmentBuilder(
            Inventory inventory, ClusterMembers members, Scenario scenario, NameSpaces names, ProductLimits limits) {
        this.inventory = inventory;
        this.members = members;
        this.scenario = scenario.forCluster(members.title());
        this.names = names;
        this.limits = limits;
        storage = new StorageResolver(inventory, members, remarks);
        Holdings read = storage.values().overriddenBy(members.cluster().have());
        have = (scenario.have().told(WITNESS) == Told.NO ? read.without(WITNESS_KIND) : read)
                .overriddenBy(scenario.have());
    }

    /// @param second the cluster that is the second site
    Environment build(boolean includePoweredOff, Optional<ClusterMembers> second) {
        var vms = new VmSelection(
                inventory.source(), members.vms(), includePoweredOff, scenario.withHoldings(have), limits, remarks);
        List<EnvironmentHost> hosts = hosts(vms);
        InventoryCluster cluster = cluster(hosts, vms.included);
        if (second.isPresent() && !hosts.getFirst().site().isEmpty()) {
            remarks.warn("The hosts already span two sites, so " + second.get().title()
                    + " is not used as the second site.");
        }
        Optional<RecoverySite> recovery = second.filter(
                        _ -> hosts.getFirst().site().isEmpty())
                .map(other -> RecoverySite.of(inventory, other, includePoweredOff, names.computers(), limits, remarks));
        var replicas = new ReplicaResolver(inventory, vms, hosts, cluster, recovery, names.computers(), remarks);
        StorageResolver.Volumes volumes = storage.resolve(cluster, hosts, vms, names.volumes());
        remarkOnSettings(
                cluster, hosts, vms.included, recovery.map(RecoverySite::values).orElse(Holdings.UNKNOWN));
        remarks.assume("In the failure results, VM load balancing is off, and each host of known size keeps "
                + Units.size(have.hostReserveBytes(limits))
                + (have.has(ScenarioField.HOST_MEMORY_RESERVE) ? "" : " (by default)")
                + " of memory for itself, or what its VMs leave if that is less.");
        var actual = new ActualEnvironmentBuilder(
                cluster,
                hosts,
                !members.hosts().isEmpty(),
                vms,
                volumes,
                replicas,
                inventory.source().isVmware());
        InfrastructureDesign current =
                CurrentDesign.of(new InventoryScenario(actual, true, limits).apply(scenario, remarks), limits);
        Scenario inScope = new InventoryScenario(actual, false, limits).apply(scenario, remarks);
        if (inventory.source().isVmware() && !scenario.target().is(TargetHardware.Strategy.REPLACE)) {
            // No VM migrates live from ESXi to the planned hosts. A replacement reads their processor, but compares
            // none.
            inScope = inScope.withHoldings(inScope.have().without(ScenarioField.NEW_HOSTS));
        }
        CurrentStateRemarks.add(current, remarks);
        List<PlacedVm> placed = new ArrayList<>();
        for (int index = 0; index < current.vms().size(); index++) {
            DesignVm vm = current.vms().get(index);
            int listed = current.scenario().actual().vms().get(index).host();
            placed.add(new PlacedVm(vm, current.group(vm).name(), vms.source(index), listed));
        }
        CurrentStateRemarks.missingHosts(placed, hosts.size()).ifPresent(remarks::warn);
        return new Environment(
                inventory.source(),
                cluster,
                hosts,
                storage.sizedVolumes(),
                storage.otherClustersBytes(inventory),
                current,
                List.copyOf(placed),
                List.copyOf(vms.omitted),
                recovery.map(site -> site.members().title()).orElse(""),
                recovery.map(RecoverySite::environment),
                inScope,
                remarks.questions(),
                remarks.assumptions(),
                remarks.warnings());
    }

    private List<EnvironmentHost> hosts(VmSelection vms) {
        ToIntFunction<String> hostIndex = members.hostIndex();
        long[] load = new long[members.hosts().size()];
        for (int vm : vms.indexes(true)) {
            int host = hostIndex.applyAsInt(vms.source(vm).host());
            if (host >= 0) {
                load[host] += vms.memory.of(vm);
            }
        }
        return new HostResolver(have, vms.memory, limits, remarks)
                .resolve(
                        members.title(),
                        members.hosts(),
                        Arrays.stream(load).max().orElse(0),
                        names.computers());
    }

    private InventoryCluster cluster(List<EnvironmentHost> hosts, List<NamedVm> vms) {
        InventoryCluster read = members.cluster();
        boolean clustered = !read.name().isEmpty();
        if (!clustered) {
            boolean likely = hosts.size() <= InventoryClusters.MAX_NODES
                    && (members.hosts().isEmpty()
                            || (MAY_OMIT_CLUSTERS.contains(inventory.source()) && hosts.size() > 1)
                            || vms.stream()
                                    .anyMatch(vm -> Boolean.TRUE.equals(
                                            vm.source().settings().clustered())));
            clustered = have.get(ONE_CLUSTER).orElse(likely);
            remarks.ask(ONE_CLUSTER);
            if (!have.has(ONE_CLUSTER)) {
                remarks.assume("The inventory names no cluster for these VMs. The hosts are assumed to be "
                        + (clustered ? "nodes of one failover cluster." : "standalone."));
            }
        } else if (members.divided()) {
            remarks.warn("A failover cluster has at most 64 nodes, so " + read.name() + " is divided into parts.");
            // Stored answers refer to the names of the parts, so a rule folder must not change them.
            limits.changed(ProductLimit.CLUSTER_NODES)
                    .ifPresent(nodes -> remarks.warn("The division does not follow the rule folder's limit of " + nodes
                            + " nodes. To divide the hosts differently, change their cluster names in the inventory."));
        }
        if (clustered && hosts.size() > InventoryClusters.MAX_NODES) {
            throw ProblemException.of(Problem.at(
                            "the scenario", 0, "", "A failover cluster has at most 64 nodes, not " + hosts.size() + ".")
                    .maybe("Use fewer hosts, or add a Cluster column to the inventory."));
        }
        String name = !clustered
                ? ""
                : names.computers()
                        .takeOnce(
                                "cluster " + members.title(),
                                read.name().isEmpty() ? "Unnamed-cluster" : members.title());
        return new InventoryCluster(name, have, storage.isPooled(), read.settings(), read.preferredSite());
    }

    private void remarkOnSettings(
            InventoryCluster cluster, List<EnvironmentHost> hosts, List<NamedVm> vms, Holdings secondSite) {
        Holdings read = storage.values().overriddenBy(members.cluster().have()).overriddenBy(secondSite);
        boolean twoSites = have.overriddenBy(secondSite).told(SECOND_SITE) == Told.YES;
        List<ScenarioField<?>> needed = new ArrayList<>(List.of(WINDOWS, GUEST_BOOT, STORAGE_NETWORK));
        assumeUnless(WINDOWS, "Windows Server 2025 is assumed.");
        assumeUnless(
                GUEST_BOOT,
                "Each VM is assumed to boot in " + Units.duration(limits.get(ProductLimit.GUEST_BOOT)) + ".");
        assumeUnless(STORAGE_NETWORK, "The network between the hosts is assumed to run at 10 Gbit/s.");
        if (!cluster.storageSpacesDirect()) {
            needed.add(SHARED_STORAGE);
        } else {
            needed.addAll(List.of(CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE));
        }
        if (!cluster.name().isEmpty()) {
            needed.add(WITNESS);
            remarkOnWitness();
            if (!have.has(WITNESS_KIND)) {
                assumeUnless(WITNESS, "The cluster is assumed to have no quorum witness.");
            }
        }
        boolean stretched = hosts.stream().anyMatch(host -> !host.site().isEmpty());
        boolean replicates = vms.stream()
                .anyMatch(vm -> !vm.source().settings().replicaServer().isEmpty());
        if (stretched) {
            remarks.assume("The storage of this stretch cluster is assumed to survive the loss of either site.");
        } else {
            needed.add(SECOND_SITE);
            if (twoSites) {
                needed.addAll(List.of(SECOND_SITE_HOSTS, SECOND_SITE_HOST_MEMORY));
            }
        }
        if (stretched || replicates || twoSites) {
            needed.addAll(List.of(BETWEEN_SITES, ROUND_TRIP));
        }

        if (stretched || replicates) {
            assumeUnless(BETWEEN_SITES, "The link between the sites is assumed to be as fast as the LAN.");
        }
        needed.stream().filter(field -> !read.has(field)).forEach(remarks::ask);
    }

    private void remarkOnWitness() {
        boolean before2016 = have.get(WINDOWS)
                .filter(version -> !version.isAtLeast(WindowsVersion.WS2016))
                .isPresent();
        if (have.told(WITNESS) == Told.YES) {
            assumeUnless(WITNESS_KIND, "The quorum witness is assumed to be a file share.");
        }
        if (before2016
                && have.told(WITNESS) != Told.NO
                && have.get(WITNESS_KIND).equals(Optional.of(Witness.Kind.CLOUD))) {
            remarks.warn(
                    "A cloud witness requires Windows Server 2016 or later. The current state is simulated with a file share witness.");
        }
    }

    private void assumeUnless(ScenarioField<?> field, String assumption) {
        if (!have.has(field)) {
            remarks.assume(assumption);
        }
    }
}
