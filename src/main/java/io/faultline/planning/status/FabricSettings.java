package io.faultline.planning.status;

import static io.faultline.advisor.ScenarioField.AUTHENTICATION;
import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.CLUSTER_NETWORKS;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.DECIMAL_DRIVE_SIZES;
import static io.faultline.advisor.ScenarioField.DOMAIN;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY_RESERVE;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.MACHINES_APART;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PERFORMANCE_OPTION;
import static io.faultline.advisor.ScenarioField.RDMA;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.REFS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.SHARED_VOLUMES;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.fabric.Edition;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.FileSystem;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.simulation.LiveFailures;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The scenario values of a running cluster, or of the standalone hosts. What is not alike for all stays unknown.
final class FabricSettings {
    private static final int BITS = 8;

    private final FabricState state;
    private final List<Host> hosts;
    private final List<Vm> vms;
    private final Optional<Cluster> cluster;
    private final Optional<StoragePool> pool;

    FabricSettings(FabricState state, List<Host> hosts) {
        this.state = state;
        this.hosts = hosts;
        vms = hosts.stream().flatMap(host -> state.vmsOn(host.id()).stream()).toList();
        cluster = Optional.ofNullable(hosts.getFirst().node()).map(node -> state.cluster(node.cluster()));
        pool = cluster.flatMap(one -> state.storage().poolOf(one.id()));
    }

    InventoryCluster toCluster(String name) {
        Holdings have = hosts().overriddenBy(storage()).overriddenBy(sites());
        have = cluster.map(this::cluster).map(have::overriddenBy).orElse(have);
        have = pool.map(this::drives).map(have::overriddenBy).orElse(have);
        Map<String, Integer> properties = new TreeMap<>();
        cluster.ifPresent(one -> Stream.of(ClusterProperty.values())
                .filter(property ->
                        property.existsOn(one.version()) && property != ClusterProperty.RESILIENCY_DEFAULT_PERIOD)
                .forEach(property ->
                        properties.put(property.toString(), one.settings().get(property))));
        return new InventoryCluster(
                name,
                have,
                pool.isPresent(),
                properties,
                cluster.map(one -> one.settings().preferredSite()).orElse(""));
    }

    /// Returns the cluster's volumes, and the file shares that hold VMs of these hosts.
    List<Volume> sharedVolumes() {
        return state.volumes().stream()
                .filter(volume ->
                        cluster.filter(one -> one.id().equals(volume.cluster())).isPresent()
                                || (volume.share()
                                        && vms.stream().anyMatch(vm -> vm.spec().uses(volume.id()))))
                .toList();
    }

    private Holdings hosts() {
        return Holdings.UNKNOWN
                // The simulator gives all memory of a host to VMs. A design's sandbox has already subtracted the
                // reserve.
                .with(HOST_MEMORY_RESERVE, 0L)
                .with(ONE_CLUSTER, cluster.isPresent())
                .with(WINDOWS, Collections.min(hosts.stream().map(Host::windows).toList()))
                .with(DATACENTER_EDITION, all(host -> host.software().edition() == Edition.DATACENTER))
                .with(
                        DOMAIN,
                        all(host -> state.directory()
                                        .shareDomain(host.id(), hosts.getFirst().id())
                                && !state.directory().domainOf(host.id()).equals(Directory.WORKGROUP)))
                .with(
                        AUTHENTICATION,
                        Answer.alike(
                                hosts,
                                host -> host.software().hyperV().migration().authentication()))
                .with(
                        PERFORMANCE_OPTION,
                        Answer.alike(
                                hosts,
                                host -> host.software().hyperV().migration().performanceOn(host.windows())))
                .with(RDMA, all(host -> host.nics().stream().anyMatch(Nic::rdma)))
                .with(
                        STORAGE_NETWORK,
                        speed(hosts.stream()
                                .mapToDouble(host -> host.nics().stream()
                                        .mapToDouble(Nic::bytesPerSecond)
                                        .max()
                                        .orElse(0))
                                .min()
                                .orElse(0)))
                .with(
                        GUEST_BOOT,
                        known(vms.stream().map(vm -> vm.spec().guest().boot()).max(Comparator.naturalOrder())))
                .with(
                        MACHINES_APART,
                        vms.stream()
                                .anyMatch(
                                        vm -> !vm.spec().policy().antiAffinity().isEmpty()));
    }

    private Holdings cluster(Cluster of) {
        Optional<Witness> witness = Optional.ofNullable(of.quorum().witness());
        int networks = (int) state.networks().stream()
                .filter(network -> network.in(of.id()).usedByCluster()
                        && all(host -> host.nicOn(network.id()).isPresent()))
                .count();
        return Holdings.UNKNOWN
                .with(WITNESS, witness.isPresent())
                .with(WITNESS_KIND, known(witness.map(Witness::kind)))
                .with(
                        WITNESS_APART,
                        known(witness.filter(_ -> siteCount(hosts) > 1)
                                .map(one -> all(host -> !host.site().equals(one.site())))))
                .with(CLUSTER_NETWORKS, positive(networks))
                .with(RESILIENCY_PERIOD, of.settings().resiliency(of.version()));
    }

    private Holdings storage() {
        List<Volume> shared = sharedVolumes();
        return Holdings.UNKNOWN
                .with(SHARED_STORAGE, shared.stream().anyMatch(volume -> !volume.isPooled()))
                .with(SHARED_VOLUMES, positive((int)
                        shared.stream().filter(Volume::isCsv).count()))
                .with(REFS, Answer.alike(shared, volume -> volume.fileSystem() == FileSystem.REFS))
                .with(
                        SECOND_VOLUME,
                        vms.stream()
                                .anyMatch(vm ->
                                        LiveFailures.findDestination(state, vm).isPresent()))
                .with(
                        LOCAL_DRIVES,
                        all(host -> state.storage().drives().stream()
                                .anyMatch(drive -> drive.host().equals(host.id()))));
    }

    /// A scenario has one set of drives for all nodes, so the node with the fewest stands for all.
    private Holdings drives(StoragePool of) {
        Map<Boolean, List<Drive>> byUse = state.storage().drives().stream()
                .filter(drive -> of.id().equals(drive.pool()) && !drive.replaced())
                .collect(Collectors.partitioningBy(Drive::isCapacity));
        List<Drive> cache = byUse.getOrDefault(false, List.of());
        List<Drive> capacity = byUse.getOrDefault(true, List.of());
        List<VirtualDisk> disks = state.storage().disks().stream()
                .filter(disk -> disk.pool().equals(of.id()))
                .toList();
        return Holdings.UNKNOWN
                .with(LOCAL_DRIVES, true)
                .with(DECIMAL_DRIVE_SIZES, false)
                .with(CAPACITY_DRIVES, positive(fewestPerServer(capacity)))
                .with(CAPACITY_DRIVE_SIZE, smallest(capacity))
                .with(
                        CAPACITY_MEDIA,
                        Answer.alike(capacity, drive -> drive.model().media()))
                .with(CACHE_DRIVES, fewestPerServer(cache))
                .with(CACHE_DRIVE_SIZE, smallest(cache))
                .with(RESILIENCY, Answer.alike(disks, VirtualDisk::resiliency));
    }

    private Holdings sites() {
        List<Host> owned =
                state.hosts().stream().filter(host -> !state.isAzure(host.id())).toList();
        Map<Boolean, List<SiteLine>> toAzure = state.places().lines().stream()
                .filter(line -> !all(
                        host -> !host.site().equals(line.one()) && !host.site().equals(line.other())))
                .collect(Collectors.partitioningBy(line -> isAzure(line.one()) || isAzure(line.other())));
        boolean azure = state.sites().stream().anyMatch(Site::azure);
        List<SiteLine> between = toAzure.getOrDefault(false, List.of());
        List<Replication> replications = vms.stream()
                .flatMap(vm -> state.replicas().from(vm.id()).stream())
                .toList();
        return Holdings.UNKNOWN
                // A sandbox with one site does not say that its owner has no other.
                .with(SECOND_SITE, known(Optional.of(true).filter(_ -> siteCount(owned) > 1)))
                .with(AZURE, known(Optional.of(true).filter(_ -> azure)))
                .with(BETWEEN_SITES, siteCount(owned) > 1 ? slowest(between) : Answer.unknown())
                .with(TO_AZURE, azure ? slowest(toAzure.getOrDefault(true, List.of())) : Answer.unknown())
                .with(
                        ROUND_TRIP,
                        known(between.stream()
                                .map(line -> line.plan().line().latencyMillis())
                                .max(Comparator.naturalOrder())
                                .map(millis -> Duration.ofMillis(Math.max(1, millis)))))
                .with(
                        RECOVERY_POINTS,
                        Answer.alike(replications, one -> one.settings().recoveryHistory()));
    }

    /// A link without a limit is as fast as the hosts' adapters.
    private Answer<Long> slowest(List<SiteLine> lines) {
        double adapters = hosts.stream()
                .flatMap(host -> host.nics().stream())
                .mapToDouble(Nic::bytesPerSecond)
                .max()
                .orElse(0);
        return speed(
                lines.stream().mapToDouble(line -> line.plan().bytesPerSecond()).reduce(adapters, Math::min));
    }

    private boolean all(Predicate<Host> condition) {
        return hosts.stream().allMatch(condition);
    }

    private boolean isAzure(SiteId site) {
        return state.sites().get(site.index()).azure();
    }

    private static long siteCount(List<Host> hosts) {
        return hosts.stream().map(Host::site).distinct().count();
    }

    private static int fewestPerServer(List<Drive> drives) {
        return drives.stream().collect(Collectors.groupingBy(Drive::host)).values().stream()
                .mapToInt(List::size)
                .min()
                .orElse(0);
    }

    private static Answer<Long> smallest(List<Drive> drives) {
        return known(drives.stream().map(drive -> drive.model().sizeBytes()).min(Comparator.naturalOrder()));
    }

    private static Answer<Long> speed(double bytesPerSecond) {
        return bytesPerSecond > 0 ? Answer.of(Math.round(bytesPerSecond * BITS)) : Answer.unknown();
    }

    private static Answer<Integer> positive(int count) {
        return count > 0 ? Answer.of(count) : Answer.unknown();
    }

    private static <T> Answer<T> known(Optional<T> value) {
        return value.map(Answer::of).orElseGet(Answer::unknown);
    }
}
