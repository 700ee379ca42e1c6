package io.faultline.advisor;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.Quorum;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.StoragePool;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What a running fabric tells of itself. Each cluster that is not in the second site is asked by itself; one with a
/// storage pool asks for no SAN. What the nouns do not say (licences, how fast people decide) stays unknown.
final class FabricScenario {

    private final FabricState state;
    private final Optional<Cluster> cluster;
    private final Optional<StoragePool> pool;
    private final List<Host> hosts;
    private final ElsewhereOfFabric elsewhere;
    private final boolean alone;

    /// @param alone no other cluster is asked, so that all VMs and volumes of the fabric are meant
    private FabricScenario(FabricState state, ElsewhereOfFabric elsewhere, Optional<Cluster> cluster, boolean alone) {
        this.state = state;
        this.elsewhere = elsewhere;
        this.cluster = cluster;
        this.alone = alone;
        pool = cluster.flatMap(one -> state.storage().poolOf(one.id()));
        hosts = cluster.map(one -> one.nodes().stream().map(state::host).toList())
                .orElseGet(() -> owned(state).stream()
                        .filter(host -> !elsewhere.has(host))
                        .toList());
    }

    static List<Scenario> all(FabricState state, String name) {
        ElsewhereOfFabric elsewhere = ElsewhereOfFabric.of(state);
        List<Cluster> clusters = state.clusters().stream()
                .filter(one -> !one.nodes().stream().map(state::host).allMatch(elsewhere::has))
                .toList();
        if (clusters.size() < 2) {
            return List.of(
                    of(new FabricScenario(state, elsewhere, clusters.stream().findFirst(), true), name));
        }
        return clusters.stream()
                .map(one -> of(
                        new FabricScenario(state, elsewhere, Optional.of(one), false),
                        one.id().name()))
                .toList();
    }

    private static Scenario of(FabricScenario read, String name) {
        Map<Need, Demand> demands = new EnumMap<>(Need.class);
        if (read.cluster.isPresent()) {
            List.of(Need.PLANNED_HOST_MAINTENANCE, Need.UNPLANNED_HOST_FAILURE)
                    .forEach(need -> demands.put(need, Demand.of(need, Told.YES)));
        }
        if (read.elsewhere.isUsed()) {
            demands.put(Need.SITE_DISASTER, Demand.of(Need.SITE_DISASTER, Told.YES));
        }
        if (read.pool.isPresent()) {
            demands.put(Need.NO_EXTERNAL_SAN, Demand.of(Need.NO_EXTERNAL_SAN, Told.YES));
        }
        return new Scenario(name, demands, read.holdings(), List.of());
    }

    private Holdings holdings() {
        Holdings have = elsewhere
                .holdings()
                .with(
                        ScenarioField.SPARE_MEMORY_FOR_ONE_HOST,
                        hosts.size() < 2 ? Told.UNKNOWN : Told.of(hosts.stream().allMatch(this::fitsElsewhere)))
                .with(ScenarioField.SECOND_VOLUME, volumes() == 0 ? Told.UNKNOWN : Told.of(volumes() > 1))
                .with(ScenarioField.SECOND_SITE, secondSite())
                .with(ScenarioField.AZURE, state.sites().stream().anyMatch(Site::azure) ? Told.YES : Told.UNKNOWN)
                .with(
                        ScenarioField.GUEST_BOOT,
                        answer(
                                state.vms().stream()
                                        .filter(vm -> alone ? !state.isAzure(vm.owner()) : isNode(vm.owner()))
                                        .map(vm -> vm.spec().guest().boot())
                                        .max(Comparator.naturalOrder()),
                                Function.<Duration>identity()));
        if (!hosts.isEmpty()) {
            have = have.with(ScenarioField.HOSTS, inFirstSite())
                    .with(
                            ScenarioField.PROCESSORS,
                            processors().stream().map(ProcessorName::of).toList());
        }
        if (inFirstSite() < hosts.size()) {
            have = have.with(ScenarioField.SECOND_SITE_HOSTS, hosts.size() - inFirstSite());
        }
        if (pool.isPresent()) {
            have = have.overriddenBy(PoolOfFabric.plan(state, pool.get()))
                    .with(ScenarioField.DATACENTER_EDITION, true)
                    .with(ScenarioField.LOCAL_DRIVES, true);
        }
        return cluster.map(this::clusterHoldings).map(have::overriddenBy).orElse(have);
    }

    private Holdings clusterHoldings(Cluster of) {
        return Holdings.UNKNOWN
                .with(ScenarioField.WINDOWS, of.version())
                .with(ScenarioField.ONE_CLUSTER, true)
                .with(ScenarioField.STRETCHED, sites(hosts) > 1)
                .with(
                        ScenarioField.SHARED_STORAGE,
                        state.volumes().stream()
                                .anyMatch(volume -> of.id().equals(volume.cluster()) && !volume.isPooled()))
                .with(ScenarioField.SHARED_VOLUMES, positive(sharedVolumes(of)))
                .with(ScenarioField.CLUSTER_NETWORKS, positive(networks(of)))
                .with(ScenarioField.WITNESS, of.quorum().hasWitness())
                .with(
                        ScenarioField.WITNESS_KIND,
                        answer(
                                Optional.of(of.quorum())
                                        .filter(Quorum::hasWitness)
                                        .map(Quorum::witness),
                                Witness::kind));
    }

    private static Answer<Integer> positive(int count) {
        return count > 0 ? Answer.of(count) : Answer.unknown();
    }

    private int inFirstSite() {
        return (int) hosts.stream()
                .filter(host -> host.site().equals(hosts.getFirst().site()))
                .count();
    }

    private boolean isNode(HostId host) {
        return cluster.orElseThrow().nodes().contains(host);
    }

    private long volumes() {
        return alone ? state.volumes().size() : sharedVolumes(cluster.orElseThrow());
    }

    private List<Processor> processors() {
        return hosts.stream()
                .map(host -> new Processor(host.cpu().vendor(), generation(host)))
                .distinct()
                .sorted(Comparator.comparing(Processor::maker).thenComparing(Processor::generation))
                .toList();
    }

    /// A host that keeps some of its generation back is of no generation that the rules know.
    private static String generation(Host host) {
        return host.cpu().lacking().isEmpty() ? host.cpu().name() : "";
    }

    /// Whether the memory of what runs on a host is free on the others.
    private boolean fitsElsewhere(Host lost) {
        long free = hosts.stream()
                .filter(host -> !host.id().equals(lost.id()) && host.isRunning())
                .mapToLong(host -> Math.max(0, state.memoryFree(host.id())))
                .sum();
        return state.memoryUsed(lost.id()) <= free;
    }

    private int sharedVolumes(Cluster of) {
        return (int) state.volumes().stream()
                .filter(volume -> of.id().equals(volume.cluster()))
                .count();
    }

    /// Those that carry heartbeats and reach every node.
    private int networks(Cluster of) {
        return (int) state.networks().stream()
                .filter(network -> network.in(of.id()).usedByCluster()
                        && of.nodes().stream()
                                .allMatch(node ->
                                        state.host(node).nicOn(network.id()).isPresent()))
                .count();
    }

    /// Azure is nobody's host and nobody's site.
    private static List<Host> owned(FabricState state) {
        return state.hosts().stream().filter(host -> !state.isAzure(host.id())).toList();
    }

    private static long sites(Collection<Host> of) {
        return of.stream().map(Host::site).distinct().count();
    }

    /// One site in the fabric does not say that there is no other.
    private Told secondSite() {
        return sites(owned(state)) > 1 ? Told.YES : Told.UNKNOWN;
    }

    private static <S, T> Answer<T> answer(Optional<S> told, Function<S, T> value) {
        return told.map(value).map(Answer::of).orElseGet(Answer::unknown);
    }
}
