package io.faultline.ui.lab.incident;

import io.faultline.connectivity.NetworkHealth;
import io.faultline.connectivity.NetworkRole;
import io.faultline.connectivity.NetworkState;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.replica.ReplicationMode;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.incident.StatusTable.Item;
import io.faultline.ui.lab.words.ClusterStatus;
import io.faultline.ui.lab.words.PoolStates;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.ui.lab.words.States;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.model.BenchView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The Storage, Networks and Replication lists of the status panel.
final class ResourceTables {
    private ResourceTables() {}

    static List<StatusTable> storage(BenchView view) {
        FabricState state = view.state();
        Stream<Item> local = state.volumes().stream()
                .filter(volume -> volume.cluster() == null && !volume.share())
                .filter(volume -> Stream.ofNullable(volume.coordinator())
                        .anyMatch(host -> state.host(host).isRunning() && !state.isAzure(host)))
                .map(volume -> disk(state, volume));
        return Stream.concat(
                        StatusTable.perCluster(state, cluster -> clusterStorage(state, cluster)),
                        Stream.of(StatusTable.of(OverviewTables.HOSTS, "Volume", "Host", local)))
                .toList();
    }

    private static Stream<StatusTable> clusterStorage(FabricState state, Cluster cluster) {
        Stream<Item> disks = state.volumes().stream()
                .filter(volume -> cluster.id().equals(volume.cluster()))
                .map(volume -> disk(state, volume));
        Stream<Item> pools = state.storage().pools().stream()
                .filter(pool -> pool.cluster().equals(cluster.id()))
                .map(pool -> new Item(
                        pool.id().name(),
                        PoolStates.of(state, pool),
                        Long.toString(state.storage().fitted().stream()
                                .filter(drive -> pool.id().equals(drive.pool()))
                                .count())));
        String name = cluster.id().name();
        return Stream.of(
                StatusTable.of(name, "Disk", "Owner Node", disks),
                StatusTable.of(name, "Pool", "Physical Disks", pools));
    }

    private static Item disk(FabricState state, Volume volume) {
        StateView status;
        if (volume.coordinator() == null
                || volume.trouble().lost()
                || ClusterStatus.ofInactiveDisk(state, volume).isPresent()) {
            status = States.of(state, volume);
        } else {
            status = StateView.of(Mark.UP, volume.trouble().redirected() ? "Online (Redirected access)" : "Online");
        }
        String name = volume.id().name();
        String owner = Objects.toString(ClusterStatus.owner(state, volume), "");
        return new Item(name, status, owner, Optional.of(Things.volume(name)));
    }

    static List<StatusTable> networks(BenchView view) {
        FabricState state = view.state();
        return StatusTable.perCluster(
                        state,
                        cluster -> Stream.of(StatusTable.of(
                                cluster.id().name(),
                                "Network",
                                "Cluster Use",
                                state.networks().stream()
                                        .filter(network -> cluster.nodes().stream()
                                                .anyMatch(node -> state.host(node)
                                                        .nicOn(network.id())
                                                        .isPresent()))
                                        .map(network -> network(state, cluster, network.in(cluster.id()))))))
                .toList();
    }

    private static Item network(FabricState state, Cluster cluster, Network network) {
        NetworkState status = NetworkHealth.of(state, network.id(), state.members(cluster));
        return new Item(
                network.clusterName(),
                ClusterStatus.of(status),
                NetworkRole.of(state, network).label());
    }

    static List<StatusTable> replication(BenchView view) {
        FabricState state = view.state();
        return state.hosts().stream()
                .filter(host -> host.isRunning() && !state.isAzure(host.id()))
                .map(host -> new StatusTable(
                        host.id().name(), List.of("VM", "Health", "Mode"), replicatedVms(view, host.id()), ""))
                .toList();
    }

    private static List<Item> replicatedVms(BenchView view, HostId host) {
        return view.state().replicas().current().stream()
                .flatMap(pair -> Stream.of(pair.primary(), pair.replica())
                        .filter(vm -> view.state().vm(vm).owner().equals(host))
                        .map(vm -> new Item(
                                vm.title(),
                                ReplicaWords.health(pair, vm, view.now()),
                                ReplicationMode.of(pair, vm).toString(),
                                Optional.of(Things.vm(vm.name())))))
                .toList();
    }
}
