package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.coverage.VmLimitation;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.VmFigures.SizedVm;
import io.faultline.planning.design.host.HostNames;
import io.faultline.planning.design.host.HostProcessors;
import io.faultline.planning.design.replication.ReplicationPlan;
import io.faultline.spaces.Resiliency;
import io.faultline.units.Units;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns a scenario and an architecture into an [InfrastructureDesign], assuming only what the design needs.
final class DesignBuilder {

    private final Holdings given;
    private final Scenario scenario;
    private final Architecture architecture;
    private final ProductLimits limits;
    private final Holdings stated;
    private final ActualEnvironment actual;
    private final Assumptions values;
    private final long reserveBytes;
    private final List<GroupOutline> outlines;
    private final List<Map<Need, Technology>> technologies;
    private final Set<Technology> used = EnumSet.noneOf(Technology.class);
    private final Map<ScenarioField<?>, String> conflicts = new LinkedHashMap<>();

    DesignBuilder(Holdings given, Scenario scenario, Architecture architecture, ProductLimits limits) {
        this.given = given;
        this.scenario = scenario;
        this.architecture = architecture;
        this.limits = limits;
        stated = scenario.have();
        actual = scenario.actual();
        values = new Assumptions(stated);
        reserveBytes = HostMemoryReserve.bytes(
                stated, architecture.pooled() || actual.clusterStorage() == ClusterStorage.POOL, limits);
        outlines = GroupOutline.of(scenario);
        technologies = outlines.stream().map(this::technologiesOf).toList();
        technologies.forEach(ofGroup -> used.addAll(ofGroup.values()));
    }

    InfrastructureDesign build() {
        boolean current = actual.layout().current();
        Topology topology = current ? CurrentDesign.topology(scenario) : topology();
        WindowsVersion windows = values.resolve(
                WINDOWS,
                stated.get(SECOND_SITE_WINDOWS)
                        .filter(_ -> topology.secondaryHosts() > 0 && !current)
                        .orElse(WindowsVersion.WS2025));
        VmPopulation.Bounds bounds = bounds(topology);
        VmFigures figures = actual.vms().isEmpty() && !current
                ? new VmPopulation(outlines, stated, bounds, conflicts)
                : new ActualVms(outlines, scenario, bounds.writeBytesPerSecond(), conflicts);
        List<VmGroup> groups =
                outlines.stream().map(outline -> group(outline, figures)).toList();
        List<SizedVm> listed = groups.stream()
                .flatMap(group -> figures.vms(group.index()).stream())
                .sorted(
                        current
                                ? CurrentDesign.listedOrder(actual)
                                : Comparator.comparingLong(SizedVm::memoryBytes).reversed())
                .toList();
        List<SizedVm> sized = current ? listed : VmSeparation.withDomainControllerClass(listed, groups);
        long[] memory = sized.stream().mapToLong(SizedVm::memoryBytes).toArray();
        long[] writes = sized.stream().mapToLong(SizedVm::writeBytesPerSecond).toArray();
        values.resolve(VM_COUNT, sized.size());
        values.resolve(VM_MEMORY, Arrays.stream(memory).sum());
        values.resolve(LARGEST_VM, Arrays.stream(memory).max().orElse(0));
        values.resolve(WRITES, Arrays.stream(writes).sum());

        long[] recovered = sized.stream()
                .filter(vm -> actual.vms().isEmpty()
                        || topology.stretched()
                        || groups.get(vm.group()).usesSecondSite())
                .mapToLong(vm -> vm.settings().restartBytes(vm.memoryBytes()))
                .toArray();
        var processors = new HostProcessors(
                given,
                scenario,
                values.stated(),
                usual -> values.resolve(ScenarioField.PROCESSORS, usual),
                limits.get(ProductLimit.DISCONTINUED_PROCESSORS));
        List<DesignHost> hosts = new HostBuilder(given, actual, values, topology, reserveBytes)
                .build(processors, windows, memory, recovered);
        StorageBuilder storage = new StorageBuilder(values, limits, topology, sized, scenario, given, conflicts);
        var placed = new InitialPlacement(
                sized, hosts, scenario.keepsHostFree() ? actual.withFreeHost() : actual, reserveBytes);
        List<DesignVm> vms = IntStream.range(0, sized.size())
                .mapToObj(vm -> new DesignVm(
                        actual.vms().isEmpty()
                                ? HostNames.numbered("VM", vm)
                                : sized.get(vm).name(),
                        sized.get(vm).group(),
                        placed.hostOf(vm),
                        storage.volume(vm),
                        memory[vm],
                        storage.diskBytes(vm),
                        writes[vm],
                        placed.isRunning(vm),
                        sized.get(vm).settings(),
                        VmLimitation.of(sized.get(vm).settings().traits())))
                .toList();
        if (stated.has(AVERAGE_WRITES)) {
            compareWriteRates();
        }
        var settings = new AssumedSettings(values, limits, used);
        settings.assumeCluster(topology, windows);
        settings.assumeLinks(topology, groups, Arrays.stream(writes).sum());
        settings.assumeTimes(groups);
        return new InfrastructureDesign(
                scenario,
                architecture,
                new DesignValues(
                        given, stated, values.assumed(), actual.layout().read(), List.of(), List.of()),
                topology,
                hosts,
                groups,
                vms,
                storage.layout(),
                Collections.unmodifiableMap(conflicts),
                ReplicationPlan.NONE,
                limits);
    }

    private void compareWriteRates() {
        Holdings all = scenario.together().have();
        if (InputBounds.of(all, AVERAGE_WRITES).least()
                        > InputBounds.of(all, WRITES).most()
                && (stated.has(WRITES)
                        || outlines.size() == scenario.workloads().size())) {
            conflicts.put(
                    AVERAGE_WRITES,
                    "The average write rate ("
                            + Units.byteRate(all.get(AVERAGE_WRITES).orElseThrow()) + ") exceeds the peak ("
                            + all.display(WRITES).orElse("") + ").");
        }
    }

    private Map<Need, Technology> technologiesOf(GroupOutline outline) {
        Map<Need, Technology> chosen = new EnumMap<>(Need.class);
        for (Demand demand : outline.demands()) {
            architecture
                    .technology(outline.index(), demand.need())
                    .ifPresent(technology -> chosen.put(demand.need(), technology));
        }
        return Collections.unmodifiableMap(chosen);
    }

    private boolean covers(Need need, Technology technology) {
        return technologies.stream().anyMatch(ofGroup -> ofGroup.get(need) == technology);
    }

    private Topology topology() {
        boolean campus = used.contains(Technology.CAMPUS_CLUSTER);
        boolean needsCluster = campus
                || used.contains(Technology.FAILOVER_CLUSTERING)
                || used.contains(Technology.STRETCHED_CLUSTER)
                || used.contains(Technology.STORAGE_SPACES_DIRECT)
                || covers(Need.PLANNED_SITE_MOVE, Technology.LIVE_MIGRATION);
        Told shared = stated.sharedStorage();
        boolean stretched = stated.stretched() == Told.YES && (needsCluster || shared != Told.NO);
        int usualHosts = stated.get(RESILIENCY).map(Resiliency::minimumServers).orElse(stretched ? 2 : 3);
        if (!stretched && !campus) {
            usualHosts = Math.max(
                    usualHosts,
                    Math.min(
                            actual.layout()
                                    .assumed()
                                    .get(HOSTS)
                                    .filter(count -> count > 3)
                                    .orElse(0),
                            mostNodes()));
        }
        if (stretched && !stated.has(SECOND_SITE_HOSTS)) {
            // Both sites are assumed to have the same number of hosts, so it must suffice for the smaller ones.
            usualHosts = enoughHosts(stated.get(SECOND_SITE_HOST_MEMORY), usualHosts, 0);
        }
        int primary = values.resolve(
                HOSTS,
                stated.get(SECOND_SITE_HOSTS)
                        .filter(_ -> campus)
                        .orElse(enoughHosts(stated.get(HOST_MEMORY), usualHosts, 1)));
        Told oneCluster = stated.told(ONE_CLUSTER);
        // Replication between the hosts replaces a cluster that is only assumed, or if the user asks for a replica
        // pair.
        boolean replaced = covers(Need.UNPLANNED_HOST_FAILURE, Technology.HYPER_V_REPLICA)
                && (oneCluster != Told.YES || namesReplicaPair());
        boolean likelyCluster = primary > 1
                && oneCluster != Told.NO
                && shared != Told.NO
                && !replaced
                && (shared == Told.YES || oneCluster == Told.YES || used.contains(Technology.LIVE_MIGRATION));
        boolean keptCluster = actual.clusterStorage() != ClusterStorage.NONE
                && primary > 1
                && (!replaced || (oneCluster == Told.YES && actual.clusterStorage() == ClusterStorage.POOL));
        boolean keptPool = ExistingPool.isStatedIn(scenario) && !replaced;
        boolean clustered = needsCluster || stretched || likelyCluster || keptCluster || keptPool;
        boolean twoSites = stretched
                || ExistingReplicas.anyAtSecondSite(
                        actual, group -> replicaTarget(technologies.get(group)) == ReplicaTarget.NONE)
                || technologies.stream().anyMatch(this::usesSecondSite);
        int secondary = twoSites ? values.resolve(SECOND_SITE_HOSTS, stretched ? primary : recoveryHosts(primary)) : 0;
        StorageLayout.Kind storage;
        if (clustered) {
            boolean pooled = needsCluster
                    ? architecture.pooled() || campus
                    : keptPool || actual.clusterStorage() == ClusterStorage.POOL;
            storage = pooled ? StorageLayout.Kind.POOL : StorageLayout.Kind.SAN;
        } else {
            storage = shared == Told.YES ? StorageLayout.Kind.FILE_SHARE : StorageLayout.Kind.LOCAL_DISKS;
        }
        return new Topology(primary, secondary, clustered, stretched, campus && stretched, storage);
    }

    private boolean namesReplicaPair() {
        return Stream.concat(scenario.target().architecture().stream(), scenario.target().compared().stream())
                .anyMatch(StandardArchitecture.REPLICA_PAIR::equals);
    }

    private boolean usesSecondSite(Map<Need, Technology> ofGroup) {
        return VmGroup.needsSecondSite(ofGroup) || replicaTarget(ofGroup) == ReplicaTarget.SECONDARY_SITE;
    }

    /// Returns as many hosts as the primary site has. With an inventory, hosts of that site's size are counted for the
    /// protected VMs only.
    private int recoveryHosts(int primaryHosts) {
        if (actual.vms().isEmpty() || !stated.has(HOST_MEMORY) || stated.has(SECOND_SITE_HOST_MEMORY)) {
            return enoughHosts(stated.get(SECOND_SITE_HOST_MEMORY), primaryHosts, 0);
        }
        List<Boolean> recovered =
                technologies.stream().map(this::usesSecondSite).toList();
        LongSummaryStatistics vms = actual.vms().stream()
                .filter(vm -> recovered.get(vm.workload()))
                .mapToLong(ActualVm::memoryBytes)
                .summaryStatistics();
        long usable = Math.max(vms.getMax(), InputBounds.of(stated, HOST_MEMORY).least() - reserveBytes);
        long needed = Math.max(
                Math.ceilDiv(vms.getSum(), usable), Math.ceilDiv(vms.getCount(), limits.get(ProductLimit.HOST_VMS)));
        return Math.clamp(needed, 1, primaryHosts);
    }

    /// Returns the usual number of hosts, or more if hosts of the stated size need more for the stated VM memory.
    private int enoughHosts(Optional<Long> hostMemory, int usual, int spare) {
        long vmMemory = Math.max(
                InputBounds.of(stated, VM_MEMORY).least(),
                scenario.workloads().stream()
                        .mapToLong(workload -> workload.memory().or(0L))
                        .sum());
        long usable = hostMemory.orElse(0L)
                - 2 * reserveBytes
                - InputBounds.of(stated, LARGEST_VM).least();
        long needed = usable <= 0 ? 0 : Math.ceilDiv(vmMemory, usable) + spare;
        return (int) Math.max(usual, Math.min(needed, mostNodes()));
    }

    private int mostNodes() {
        return limits.get(architecture.pooled() ? ProductLimit.S2D_MAXIMUM_NODES : ProductLimit.CLUSTER_NODES);
    }

    private ReplicaTarget replicaTarget(Map<Need, Technology> ofGroup) {
        if (ofGroup.get(Need.SITE_DISASTER) == Technology.HYPER_V_REPLICA
                || ofGroup.get(Need.PLANNED_SITE_MOVE) == Technology.HYPER_V_REPLICA) {
            return ReplicaTarget.SECONDARY_SITE;
        }
        if (ofGroup.containsValue(Technology.HYPER_V_REPLICA)) {
            // Of two hosts, a VM cannot live-migrate to the one with its replica.
            boolean keepsOtherHostFree = ofGroup.get(Need.PLANNED_HOST_MAINTENANCE) == Technology.LIVE_MIGRATION
                    && architecture.technologies().get(Need.SITE_DISASTER) == Technology.HYPER_V_REPLICA;
            boolean onlyElsewhere = stated.secondSite() == Told.YES
                    && stated.get(HOSTS)
                            .filter(hosts -> hosts == 1 || (hosts == 2 && keepsOtherHostFree))
                            .isPresent();
            return onlyElsewhere ? ReplicaTarget.SECONDARY_SITE : ReplicaTarget.LOCAL_HOST;
        }
        return ofGroup.containsValue(Technology.AZURE_SITE_RECOVERY) ? ReplicaTarget.AZURE_REGION : ReplicaTarget.NONE;
    }

    private VmPopulation.Bounds bounds(Topology topology) {
        long memory = stated.get(HOST_MEMORY)
                .map(mean -> actual.hosts().stream()
                        .mapToLong(host -> host.memoryBytes().or(mean))
                        .min()
                        .orElse(mean))
                .map(each -> topology.survivingHosts() * (each - reserveBytes))
                .orElse(Long.MAX_VALUE);
        if (topology.secondaryHosts() > 0 && stated.has(SECOND_SITE_HOST_MEMORY)) {
            long each = InputBounds.of(stated, SECOND_SITE_HOST_MEMORY).least();
            memory = Math.min(memory, topology.secondaryHosts() * (each - reserveBytes));
        }
        long slowestLink = Stream.of(BETWEEN_SITES, TO_AZURE, STORAGE_NETWORK)
                .flatMap(link -> stated.get(link).stream())
                .min(Comparator.naturalOrder())
                .orElse(Long.MAX_VALUE);
        return new VmPopulation.Bounds(
                2 * topology.primaryHosts(), limits.get(ProductLimit.CLUSTER_VMS), memory, slowestLink / Byte.SIZE);
    }

    private VmGroup group(GroupOutline outline, VmFigures population) {
        int index = outline.index();
        return new VmGroup(
                index,
                outline.workload().name(),
                outline.workload().kind(),
                outline.workload().applicationReplication() == Told.YES,
                outline.demands(),
                technologies.get(index),
                actual.layout().current()
                        ? CurrentDesign.replicaTarget(actual, index)
                        : replicaTarget(technologies.get(index)),
                population.workload(index));
    }
}
