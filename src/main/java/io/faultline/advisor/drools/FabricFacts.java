package io.faultline.advisor.drools;

import io.faultline.advisor.network.SwitchUplinks;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.fabric.cluster.Placement;
import io.faultline.fabric.cluster.Route;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.SwitchStatus;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.PlacementRules;
import io.faultline.processor.CpuCompatibility;
import io.faultline.quorum.QuorumArithmetic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Flattens a running fabric into facts, by the questions that fabric answers: votes, placement, processors, settings.
final class FabricFacts {

    private static final long MB = 1L << 20;

    private final List<Fact> facts = new ArrayList<>();
    private final FabricState state;

    private FabricFacts(FabricState state) {
        this.state = state;
    }

    /// @param selected the hosts whose clusters and switches are described
    static List<Fact> of(FabricState state, SimTime now, Predicate<HostId> selected) {
        FabricFacts all = new FabricFacts(state);
        state.clusters().stream()
                .filter(cluster -> cluster.nodes().stream().anyMatch(selected))
                .forEach(all::cluster);
        state.hosts().stream()
                .filter(host -> host.isRunning() && selected.test(host.id()))
                .forEach(all::switches);
        ReplicaFacts.add(state, now, all.facts);
        return all.facts;
    }

    private void cluster(Cluster cluster) {
        String name = cluster.id().toString();
        QuorumArithmetic votes = QuorumArithmetic.of(state, cluster);
        facts.add(new ClusterVotes(name, votes.total(), votes.held(), votes.needed(), votes.spare()));
        facts.add(detection(cluster));
        facts.add(new Heartbeats(name, (int) state.networks().stream()
                .filter(network -> network.in(cluster.id()).usedByCluster() && reaches(cluster, network))
                .count()));
        List<Volume> shared = state.volumes().stream()
                .filter(volume -> cluster.id().equals(volume.cluster()) && !volume.isPooled())
                .toList();
        facts.add(new SharedDisks(name, shared.size(), (int)
                shared.stream().map(Volume::storage).distinct().count()));
        for (HostId node : cluster.nodes()) {
            facts.add(new NodeNow(node.toString(), state.node(node).state()));
            facts.add(lost(cluster, node));
            state.vmsOn(node).forEach(vm -> facts.add(machine(cluster, vm)));
        }
        new NetworkFacts(state, cluster).addTo(facts);
        new MoveFacts(state, cluster).addTo(facts);
        PlacementFacts.of(state, cluster).addTo(facts);
        new CareFacts(state, cluster).addTo(facts);
        PoolFacts.add(state, cluster, facts);
    }

    private void switches(Host host) {
        for (SwitchStatus each : SwitchStatus.of(host, state.networks())) {
            if (!each.uplinks().isEmpty()) {
                long vms = state.vmsOn(host.id()).stream()
                        .filter(vm -> each.name()
                                .equalsIgnoreCase(vm.spec().hardware().virtualSwitch()))
                        .count();
                facts.add(new SwitchUplinks(
                        host.id().name(),
                        each.name(),
                        each.uplinks().size(),
                        each.linked().size(),
                        (int) vms));
            }
        }
    }

    private Detection detection(Cluster cluster) {
        ClusterSettings usual = ClusterSettings.defaultsOf(cluster.version());
        return new Detection(
                state.clusters().size() > 1 ? cluster.id().name() : "",
                (int) cluster.settings().detection(Route.SAME_SUBNET).toSeconds(),
                (int) cluster.settings().resiliency(cluster.version()).toSeconds(),
                (int) usual.detection(Route.SAME_SUBNET).toSeconds(),
                (int) usual.resiliency(cluster.version()).toSeconds());
    }

    private boolean reaches(Cluster cluster, Network network) {
        return cluster.nodes().stream()
                .allMatch(node -> state.host(node).nicOn(network.id()).isPresent());
    }

    private LostNode lost(Cluster cluster, HostId lost) {
        long free = cluster.nodes().stream()
                .filter(node -> !node.equals(lost) && state.takesRoles(node))
                .mapToLong(node -> Math.max(0, state.memoryFree(node)))
                .sum();
        return new LostNode(lost.toString(), state.memoryUsed(lost) / MB, free / MB);
    }

    private Machine machine(Cluster cluster, Vm vm) {
        Host owner = state.host(vm.owner());
        List<HostId> restarts = PlacementRules.table(state, vm, Optional.of(vm.owner())).stream()
                .filter(Placement::isPossible)
                .map(Placement::node)
                .toList();
        int moves = (int) restarts.stream()
                .filter(node -> CpuCompatibility.way(state, vm, node) == CpuCompatibility.Way.LIVE)
                .count();
        return new Machine(
                vm.id().toString(),
                owner.id().toString(),
                vm.isClustered(),
                cluster.nodes().size() - 1,
                restarts.size(),
                moves);
    }
}
