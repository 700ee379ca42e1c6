package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ExistingReplica;
import io.faultline.planning.design.VmFigures.SizedVm;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds the design that an inventory describes: the technologies that are in place, and no others.
public final class CurrentDesign {

    private CurrentDesign() {}

    /// Builds the current state of a scenario whose layout is [ActualLayout#current()].
    public static InfrastructureDesign of(Scenario scenario, ProductLimits limits) {
        Topology topology = topology(scenario);
        Architecture architecture = architecture(
                scenario,
                topology,
                (group, need) ->
                        inPlace(need, group, scenario, topology, replicaTarget(scenario.actual(), group.index())));
        return InfrastructureDesign.build(scenario.have(), scenario, architecture, limits);
    }

    /// Returns a design with further requirements, for which it uses only the technologies that it has in place.
    public static InfrastructureDesign withRequirements(InfrastructureDesign design, Collection<Demand> added) {
        Map<Need, Demand> demands = new EnumMap<>(design.scenario().demands());
        added.forEach(demand -> demands.merge(demand.need(), demand, Demand::stricter));
        if (demands.equals(design.scenario().demands())) {
            return design;
        }
        Scenario scenario = design.scenario().withDemands(demands);
        Architecture architecture = architecture(scenario, design.topology(), (outline, need) -> {
            VmGroup group = design.groups().get(outline.index());
            return group.demands().stream().anyMatch(demand -> demand.need() == need)
                    ? group.technologies().get(need)
                    : inPlace(need, outline, scenario, design.topology(), group.replicaTarget());
        });
        return InfrastructureDesign.build(design.values().given(), scenario, architecture, design.limits());
    }

    /// Returns a design under other requirements, for all of which it uses the technologies that it has in place.
    public static InfrastructureDesign under(InfrastructureDesign design, Scenario scenario) {
        Architecture architecture = architecture(
                scenario,
                design.topology(),
                (outline, need) -> inPlace(
                        need, outline, scenario, design.topology(), replicaTarget(scenario.actual(), outline.index())));
        return InfrastructureDesign.build(design.values().given(), scenario, architecture, design.limits());
    }

    private static Architecture architecture(
            Scenario scenario, Topology topology, BiFunction<GroupOutline, Need, @Nullable Technology> choice) {
        Map<Need, Technology> usual = new EnumMap<>(Need.class);
        Map<Architecture.WorkloadNeed, Technology> exceptions = new LinkedHashMap<>();
        Set<Architecture.WorkloadNeed> uncovered = new LinkedHashSet<>();
        for (GroupOutline group : GroupOutline.of(scenario)) {
            for (Demand demand : group.demands()) {
                var key = new Architecture.WorkloadNeed(group.index(), demand.need());
                Technology technology = choice.apply(group, demand.need());
                if (technology == null) {
                    uncovered.add(key);
                } else if (usual.computeIfAbsent(demand.need(), _ -> technology) != technology) {
                    exceptions.put(key, technology);
                }
            }
        }
        return new Architecture(usual, topology.storage() == StorageLayout.Kind.POOL, exceptions, uncovered);
    }

    private static @Nullable Technology inPlace(
            Need need, GroupOutline group, Scenario scenario, Topology topology, ReplicaTarget replicas) {
        boolean application = group.workload().applicationReplication() == Told.YES;
        boolean failsOver = topology.clustered() && topology.storage() != StorageLayout.Kind.LOCAL_DISKS;
        boolean spansSites = failsOver && topology.stretched();
        Technology betweenSites = null;
        if (replicas == ReplicaTarget.SECONDARY_SITE) {
            betweenSites = Technology.HYPER_V_REPLICA;
        } else if (scenario.have().told(COPIED_DISKS) == Told.YES && hasSecondSiteHosts(scenario, topology)) {
            betweenSites = Technology.STORAGE_REPLICA;
        }
        return switch (need) {
            case PLANNED_HOST_MAINTENANCE -> Technology.LIVE_MIGRATION;
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> Technology.STORAGE_LIVE_MIGRATION;
            case NO_EXTERNAL_SAN ->
                topology.storage() == StorageLayout.Kind.POOL ? Technology.STORAGE_SPACES_DIRECT : null;
            case PLANNED_SITE_MOVE -> {
                if (spansSites) {
                    yield Technology.LIVE_MIGRATION;
                }
                yield application && topology.secondaryHosts() > 0 ? Technology.APPLICATION_AVAILABILITY : betweenSites;
            }
            case UNPLANNED_HOST_FAILURE -> {
                if (application || failsOver) {
                    yield application ? Technology.APPLICATION_AVAILABILITY : Technology.FAILOVER_CLUSTERING;
                }
                yield switch (replicas) {
                    case NONE -> null;
                    case AZURE_REGION -> Technology.AZURE_SITE_RECOVERY;
                    case LOCAL_HOST, SECONDARY_SITE -> Technology.HYPER_V_REPLICA;
                };
            }
            case SITE_DISASTER -> {
                if (application && topology.secondaryHosts() > 0) {
                    yield Technology.APPLICATION_AVAILABILITY;
                }
                if (spansSites) {
                    yield Technology.STRETCHED_CLUSTER;
                }
                yield betweenSites == null && scenario.have().has(BACKUP_INTERVAL) ? Technology.BACKUP : betweenSites;
            }
        };
    }

    /// The topology of a typed environment has a second site only once a technology uses it.
    private static boolean hasSecondSiteHosts(Scenario scenario, Topology topology) {
        return topology.secondaryHosts() > 0
                || (!scenario.actual().layout().current()
                        && scenario.have()
                                .get(SECOND_SITE_HOSTS)
                                .filter(hosts -> hosts > 0)
                                .isPresent());
    }

    static Topology topology(Scenario scenario) {
        ActualEnvironment actual = scenario.actual();
        boolean clustered = !actual.site(true).cluster().isEmpty();
        int primary =
                (int) actual.hosts().stream().filter(ActualHost::primarySite).count();
        int members = (int) actual.hosts().stream()
                .filter(host -> actual.layout().host(host.name()).role() == HostRole.MEMBER)
                .count();
        boolean stretched = clustered && members > primary;
        StorageLayout.Kind storage = switch (actual.clusterStorage()) {
            case POOL -> StorageLayout.Kind.POOL;
            case SHARED -> StorageLayout.Kind.SAN;
            case NONE ->
                actual.layout().volumes().isEmpty() ? StorageLayout.Kind.LOCAL_DISKS : StorageLayout.Kind.FILE_SHARE;
        };
        int secondary = (stretched ? members : actual.hosts().size()) - primary;
        return new Topology(primary, secondary, clustered, stretched, false, storage);
    }

    static ReplicaTarget replicaTarget(ActualEnvironment actual, int group) {
        Set<String> hosts = actual.vms().stream()
                .filter(vm -> vm.workload() == group)
                .flatMap(vm -> vm.settings().replica().stream())
                .map(ExistingReplica::host)
                .collect(Collectors.toSet());
        if (hosts.isEmpty()) {
            return ReplicaTarget.NONE;
        }
        return actual.hosts().stream().anyMatch(host -> !host.primarySite() && hosts.contains(host.name()))
                ? ReplicaTarget.SECONDARY_SITE
                : ReplicaTarget.LOCAL_HOST;
    }

    static Comparator<SizedVm> listedOrder(ActualEnvironment actual) {
        Map<String, Integer> positions = new HashMap<>();
        actual.vms().forEach(vm -> positions.put(vm.name(), positions.size()));
        return Comparator.comparingInt(vm -> positions.getOrDefault(vm.name(), 0));
    }
}
