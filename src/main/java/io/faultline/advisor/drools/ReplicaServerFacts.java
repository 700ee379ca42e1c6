package io.faultline.advisor.drools;

import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaGround;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import java.util.List;
import java.util.Optional;

/// What replicas need of their hosts as facts: who takes them, on which ports, by which certificates and brokers.
/// Nobody here sets up Azure.
record ReplicaServerFacts(FabricState state, ReplicaGround ground, ReplicaPlaces places) {

    private static final List<ReplicationAuthentication> WAYS =
            List.of(ReplicationAuthentication.KERBEROS, ReplicationAuthentication.CERTIFICATE);

    static void add(ReplicaPlaces places, List<Fact> facts) {
        FabricState state = places.state();
        ReplicaServerFacts read = new ReplicaServerFacts(state, state.replicas().ground(), places);
        List<ReplicaServer> servers = read.ground.servers().stream()
                .filter(server -> server.enabled() && !state.isAzure(server.host()))
                .toList();
        servers.stream()
                .map(server -> new Receiver(places.place(server.host()), server.anyServer()))
                .distinct()
                .forEach(facts::add);
        servers.forEach(server -> read.listeners(server, facts));
        read.ground.certificates().stream()
                .filter(one -> read.shows(one.host()))
                .forEach(one ->
                        facts.add(new Identity(one.host().toString(), one.flaw().toString())));
        state.clusters().stream().filter(read::takesPart).forEach(cluster -> facts.add(read.broker(cluster)));
    }

    /// Of a server that takes both ways, only those that are gone.
    private void listeners(ReplicaServer server, List<Fact> facts) {
        for (ReplicationAuthentication way : WAYS) {
            String place = places.place(server.host());
            if (server.authentication() == way
                    || server.authentication().allows(way)
                            && places.all().stream()
                                    .anyMatch(one -> one.settings().authentication() == way
                                            && places.place(places.to(one)).equals(place))) {
                boolean http = way == ReplicationAuthentication.KERBEROS;
                facts.add(new Listener(
                        server.host().toString(),
                        place,
                        http ? server.httpPort() : server.httpsPort(),
                        new HostFirewall(state, server.host()).allowsReplication(!http)));
            }
        }
    }

    /// Whether anybody looks at its certificate.
    private boolean shows(HostId host) {
        ReplicaServer server = ground.server(host);
        return server.enabled() && server.authentication() == ReplicationAuthentication.CERTIFICATE
                || places.all().stream()
                        .anyMatch(one -> one.settings().authentication() == ReplicationAuthentication.CERTIFICATE
                                && (places.from(one).equals(host)
                                        || places.to(one).equals(host)));
    }

    private boolean takesPart(Cluster cluster) {
        return cluster.nodes().stream().anyMatch(node -> ground.server(node).enabled())
                || places.all().stream()
                        .anyMatch(one -> cluster.nodes().contains(places.from(one))
                                || cluster.nodes().contains(places.to(one)));
    }

    private Broker broker(Cluster cluster) {
        Optional<ReplicaBroker> broker = ground.broker(cluster.id());
        return new Broker(
                cluster.id().toString(),
                broker.map(ReplicaBroker::name).orElse(""),
                broker.map(ReplicaBroker::online).orElse(false));
    }
}
