package io.faultline.ui.lab.map;

import io.faultline.connectivity.Connectivity;
import io.faultline.connectivity.MigrationNetworks;
import io.faultline.connectivity.NetworkHealth;
import io.faultline.connectivity.NetworkState;
import io.faultline.connectivity.WitnessAccess;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.network.Line;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.precondition.MigrationLogon;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.EmptyView;
import io.faultline.ui.fabric.view.HostView;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.MeterView;
import io.faultline.ui.fabric.view.MigrationView;
import io.faultline.ui.fabric.view.NetworkView;
import io.faultline.ui.fabric.view.PartView;
import io.faultline.ui.fabric.view.VmView;
import io.faultline.ui.fabric.view.VolumeView;
import io.faultline.ui.fabric.view.WitnessView;
import io.faultline.ui.lab.migration.MigrationViews;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.BrokerFacts;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.ui.lab.words.Sites;
import io.faultline.ui.lab.words.States;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.time.LocalTime;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The fabric as the map draws it. Both pairs of eyes are in one view: the browser switches between them.
public final class MapViews {

    /// The length at which the subtitle reaches the witness in a window of 1280 pixels.
    private static final int NOTE_LENGTH_BESIDE_WITNESS = 56;
    private static final EmptyView NO_HOSTS = new EmptyView("This environment has no hosts.");

    private MapViews() {}

    public static MapView of(Glance glance, LocalTime startsAt) {
        return of(glance, startsAt, LearnerView.SANDBOX);
    }

    /// Leaves out what would answer an open question.
    static MapView of(Glance glance, LocalTime startsAt, LearnerView viewer) {
        return of(glance, startsAt, new Grounds(glance.view().state(), false), viewer);
    }

    /// Also draws the sites without hosts, which would only take up space in a running lab.
    static MapView withEmptySites(Glance glance, LocalTime startsAt) {
        return of(glance, startsAt, new Grounds(glance.view().state(), true), LearnerView.SANDBOX);
    }

    private static MapView of(Glance glance, LocalTime startsAt, Grounds grounds, LearnerView viewer) {
        FabricState state = glance.view().state();
        Optional<Cluster> cluster = state.clusters().stream().findFirst();
        boolean alone = state.clusters().size() == 1;
        var faults = new OwnFaults(glance);
        return new MapView(
                Moments.clock(glance.view(), startsAt),
                cluster.isEmpty()
                        ? null
                        : String.join(
                                ", ",
                                state.clusters().stream()
                                        .map(c -> c.id().name())
                                        .toList()),
                note(state, cluster),
                cluster.filter(c -> alone).map(States::of).orElse(null),
                state.hosts().isEmpty() ? NO_HOSTS : null,
                networks(state, cluster),
                hosts(glance, grounds, faults),
                vms(state, faults),
                brokers(state),
                volumes(glance.view()),
                migrations(glance),
                cluster.filter(c -> alone).map(c -> witness(state, c)).orElse(null),
                parts(glance, cluster.filter(c -> alone), grounds),
                PoolDrawing.drives(glance.view()),
                PoolVolumeViews.of(state, viewer.allows(Aid.FORECASTS)),
                ReplicaArrows.of(glance.view(), viewer));
    }

    /// The parts of a cluster that is cut, else the places.
    private static @Nullable SortedMap<String, PartView> parts(
            Glance glance, Optional<Cluster> cluster, Grounds grounds) {
        SortedMap<String, PartView> cut = cluster.map(c -> Parts.of(glance, c)).orElse(null);
        return cut == null && grounds.areSeveral() ? grounds.of(glance.view()) : cut;
    }

    /// Only time has passed since then, and what flows has flowed.
    static MapView later(MapView before, Glance glance, LearnerView viewer) {
        BenchView view = glance.view();
        boolean flows = !view.flows().isEmpty();
        return before.at(
                view.now().micros(),
                flows ? volumes(view) : before.volumes(),
                flows ? migrations(glance) : before.migrations(),
                flows ? PoolDrawing.drives(view) : before.drives(),
                ReplicaArrows.of(view, viewer));
    }

    private static @Nullable WitnessView witness(FabricState state, Cluster cluster) {
        Witness witness = cluster.quorum().witness();
        if (witness == null) {
            return null;
        }
        WitnessView.Kind kind = switch (witness.kind()) {
            case DISK -> WitnessView.Kind.DISK;
            case FILE_SHARE -> WitnessView.Kind.SHARE;
            case CLOUD -> WitnessView.Kind.CLOUD;
        };
        boolean online = WitnessAccess.isOnline(state, cluster);
        String note = witness.kind().toString() + (online ? "" : ", offline");
        return new WitnessView(
                witness.name(), note, kind, online ? cluster.quorum().cast() : 0);
    }

    /// Returns how many VMs are the replica of another.
    static long countReplicas(FabricState state) {
        return state.replicas().current().stream().filter(Replication::isWhole).count();
    }

    private static String note(FabricState state, Optional<Cluster> cluster) {
        long hosts =
                state.hosts().stream().filter(host -> !state.isAzure(host.id())).count();
        int nodes = state.clusters().stream().mapToInt(c -> c.nodes().size()).sum();
        String servers = nodes == 0 || nodes == hosts
                ? Plural.grouped(hosts, "host")
                : Plural.grouped(nodes, "node") + ", " + Plural.grouped(hosts - nodes, "standalone host");
        long replicas = countReplicas(state);
        String vms = ", " + Plural.grouped(state.vms().size() - replicas, "VM")
                + (replicas == 0 ? "" : " with " + Plural.grouped(replicas, "replica"));
        String version = cluster.map(c -> ", Windows Server " + c.version()).orElse("");
        boolean crowded = cluster.filter(c -> c.quorum().hasWitness()).isPresent()
                && (servers + vms + version).length() >= NOTE_LENGTH_BESIDE_WITNESS;
        return (crowded ? Plural.grouped(hosts, "host") : servers) + vms + version;
    }

    private static SortedMap<String, NetworkView> networks(FabricState state, Optional<Cluster> cluster) {
        SortedMap<String, NetworkView> views = new TreeMap<>();
        for (Network network : state.networks()) {
            boolean heartbeats = network.usedByCluster() && cluster.isPresent();
            NetworkView.Kind kind = MigrationNetworks.isDedicated(state, network)
                    ? NetworkView.Kind.MIGRATION
                    : network.usedByCluster() ? NetworkView.Kind.CLUSTER : NetworkView.Kind.OTHER;
            String note = kind == NetworkView.Kind.CLUSTER && heartbeats
                    ? heartbeat(cluster.orElseThrow())
                    : speed(state, network);
            String said = trouble(state, network).orElse(note);
            String subnet = network.subnet().isEmpty() ? said : network.subnet() + ", " + said;
            views.put(network.clusterName(), new NetworkView(network.id().index(), subnet, kind));
        }
        return views;
    }

    private static Optional<String> trouble(FabricState state, Network network) {
        if (!network.up()) {
            return Optional.of("switch failed");
        }
        Optional<NetworkState> carries = state.clusters().stream()
                .map(c -> NetworkHealth.of(state, network.id(), state.members(c)))
                .filter(NetworkState::isBroken)
                .findFirst();
        if (carries.isPresent()) {
            return carries.map(NetworkState::toString);
        }
        Line line = network.line();
        return line.equals(Line.CLEAR)
                ? Optional.empty()
                : Optional.of(line.lossPercent() + "% packet loss, " + line.latencyMillis() + " ms latency");
    }

    private static String heartbeat(Cluster cluster) {
        int delay = cluster.settings().get(ClusterProperty.SAME_SUBNET_DELAY);
        return delay == 1_000 ? "heartbeat every second" : "heartbeat every " + delay + " ms";
    }

    private static String speed(FabricState state, Network network) {
        return state.hosts().stream()
                .flatMap(host -> host.nicOn(network.id()).stream())
                .map(Nic::bytesPerSecond)
                .findFirst()
                .map(Amounts::speed)
                .orElse("not connected");
    }

    private static SortedMap<String, HostView> hosts(Glance glance, Grounds grounds, OwnFaults faults) {
        FabricState state = glance.view().state();
        boolean crowd = Crowd.isIn(state);
        SortedMap<String, String> cut = Parts.names(state);
        boolean torn = !cut.isEmpty() && state.clusters().size() == 1;
        SortedMap<String, String> parts = !torn && grounds.areSeveral() ? grounds.names() : cut;
        SortedMap<String, HostView> views = new TreeMap<>();
        for (Host host : state.hosts()) {
            Node node = host.node();
            SortedMap<String, Boolean> links = new TreeMap<>();
            host.nics()
                    .forEach(nic -> links.put(
                            state.network(nic.network()).clusterName(),
                            host.isRunning() && Connectivity.carries(state, host.id(), nic.network())));
            views.put(
                    host.id().name(),
                    new HostView(
                            host.id().index(),
                            node != null,
                            node == null ? null : node.cluster().name(),
                            parts.get(host.id().name()),
                            Sites.name(state, host),
                            crowd ? Crowd.on(state, host) : null,
                            faults.of(host),
                            States.truth(host),
                            node == null ? null : node.vote(),
                            null, // the load of a processor is not modelled
                            ProcessorNames.on(state, host),
                            memory(state, host),
                            Fuses.on(glance, host).orElse(null),
                            links,
                            node == null ? disks(state, host) : null,
                            SwitchViews.of(state, host)));
        }
        return views;
    }

    /// "local disk", and the file server of a share that its VMs lie on.
    private static String disks(FabricState state, Host host) {
        if (state.isAzure(host.id())) {
            return "managed disks";
        }
        return state.vmsOn(host.id()).stream()
                .flatMap(vm -> vm.spec().volumes().stream().map(state::volume))
                .filter(Volume::share)
                .map(volume -> "local disk, " + MigrationLogon.path(volume))
                .findFirst()
                .orElse("local disk");
    }

    private static @Nullable MeterView memory(FabricState state, Host host) {
        if (state.isAzure(host.id())) {
            return null;
        }
        double used = host.isRunning() ? state.memoryUsed(host.id()) : 0;
        return new MeterView(
                Math.min(1, used / host.memoryBytes()),
                Units.number(used / Amounts.GIB) + "/" + Units.number(host.memoryBytes() / Amounts.GIB) + " GB");
    }

    private static SortedMap<String, VmView> vms(FabricState state, OwnFaults faults) {
        SortedMap<String, VmView> views = new TreeMap<>();
        if (Crowd.isIn(state)) {
            return views;
        }
        for (Vm vm : state.vms()) {
            views.put(
                    vm.id().name(),
                    new VmView(
                            vm.id().index(),
                            faults.of(state, vm),
                            States.truth(state, vm),
                            vm.owner().name(),
                            Units.size(vm.spec().memory().bytes()),
                            vm.id().shown().isEmpty() ? null : vm.id().title(),
                            ReplicaWords.tag(state, vm.id()).orElse(null)));
        }
        return views;
    }

    private static @Nullable SortedMap<String, VmView> brokers(FabricState state) {
        SortedMap<String, VmView> views = new TreeMap<>();
        BrokerFacts.roles(state).forEach(broker -> {
            String owner = BrokerFacts.owner(state, broker);
            // A role without an owner is drawn on the first node, so that its menu stays in reach.
            String node = owner.isEmpty()
                    ? state.cluster(broker.cluster()).nodes().getFirst().name()
                    : owner;
            views.put(
                    broker.name(),
                    new VmView(views.size(), BrokerFacts.status(state, broker), null, node, "", null, "broker"));
        });
        return views.isEmpty() ? null : views;
    }

    private static SortedMap<String, VolumeView> volumes(BenchView view) {
        FabricState state = view.state();
        SortedMap<String, VolumeView> views = new TreeMap<>();
        for (Volume volume : state.volumes()) {
            if (volume.cluster() != null) {
                views.put(volume.id().name(), VolumeViews.of(view, volume, state.cluster(volume.cluster())));
            } else if (volume.isOnSharedStorage() && !volume.share()) {
                views.put(volume.id().name(), VolumeViews.free(view, volume));
            }
        }
        return views;
    }

    private static SortedMap<String, MigrationView> migrations(Glance glance) {
        SortedMap<String, MigrationView> views = new TreeMap<>();
        glance.view().state().migrations().forEach(m -> views.put(m.vm().name(), MigrationViews.of(glance.view(), m)));
        return views;
    }
}
