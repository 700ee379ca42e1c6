package io.faultline.blueprint;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.host.HostCertificate.Flaw;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaGround;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicaServer.AuthorizationEntry;
import io.faultline.fabric.replica.ReplicaServer.Monitoring;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.state.FabricState;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads who takes replicas: `replicaServer:`, `certificate:` and `domain:` of hosts, `replicaBroker:` of clusters.
final class ReplicaGroundReader {
    private static final int PORTS = 65_535;

    private final Draft draft;

    ReplicaGroundReader(Draft draft) {
        this.draft = draft;
    }

    FabricState read(YamlNode root, FabricState state) {
        ReplicaGround ground = state.replicas()
                .ground()
                .withActiveTransfers(root.optional("maximumActiveTransfers")
                        .map(node -> (int) node.number(1, ReplicaGround.MOST_ACTIVE_TRANSFERS))
                        .orElse(0));
        for (ClusterId cluster : draft.brokers.keySet()) {
            ground = ground.with(broker(cluster, draft.brokers.get(cluster)));
        }
        List<Directory.Outsider> outsiders = new ArrayList<>();
        for (HostId host : draft.hostFields.keySet()) {
            Fields fields = draft.hostFields.get(host);
            Optional<ReplicaServer> server = fields.find("replicaServer").flatMap(node -> server(host, node));
            ground = server.map(ground::with).orElse(ground);
            ground = fields.find("certificate")
                    .map(node -> certificate(host, node))
                    .map(ground::with)
                    .orElse(ground);
            fields.find("domain")
                    .filter(node -> !node.text().equalsIgnoreCase(Directory.DOMAIN))
                    .ifPresent(node -> outsiders.add(new Directory.Outsider(host, node.text())));
        }
        return state.withReplicas(state.replicas().with(together(state, ground)))
                .withDirectory(state.directory().withOutsiders(outsiders));
    }

    /// A broker tells all nodes of its cluster the same: what is said of one holds for those of which nothing is said.
    private ReplicaGround together(FabricState state, ReplicaGround said) {
        ReplicaGround ground = said;
        for (ClusterId cluster : draft.brokers.keySet()) {
            List<HostId> nodes = state.cluster(cluster).nodes();
            List<ReplicaServer> told = said.servers().stream()
                    .filter(server -> nodes.contains(server.host()))
                    .toList();
            for (HostId node : told.isEmpty() ? List.<HostId>of() : nodes) {
                boolean own = told.stream().anyMatch(server -> server.host().equals(node));
                ground = own ? ground : ground.with(told.getFirst().at(node));
            }
        }
        return ground;
    }

    private static ReplicaBroker broker(ClusterId cluster, YamlNode node) {
        Fields fields = Fields.of(node, Optional.empty(), Keys.REPLICA_BROKER);
        String name = fields.name().text();
        if (name.isBlank() || name.length() > ReplicaBroker.LONGEST_NAME) {
            fields.name()
                    .report(
                            "A computer name must have 1 to " + ReplicaBroker.LONGEST_NAME + " characters.",
                            "Use a name such as BROKER1.");
        }
        return new ReplicaBroker(cluster, name, fields.get("account", YamlNode::bool, true));
    }

    private Optional<ReplicaServer> server(HostId host, YamlNode node) {
        if (node.isText()) {
            return node.bool()
                    ? Optional.of(ReplicaServer.on(host, ReplicationAuthentication.EITHER, null))
                    : Optional.of(ReplicaServer.off(host));
        }
        Fields fields = new Fields(node.onlyKeys(Keys.REPLICA_SERVER), Optional.empty());
        List<AuthorizationEntry> entries = fields.find("entries").map(YamlNode::list).orElse(List.of()).stream()
                .map(this::entry)
                .toList();
        boolean open = fields.get("firewall", YamlNode::bool, true);
        return Optional.of(new ReplicaServer(
                host,
                true,
                fields.get(
                        "authentication",
                        n -> Fields.word(n, ReplicationAuthentication.class),
                        ReplicationAuthentication.EITHER),
                fields.get("kerberosPort", n -> (int) n.number(1, PORTS), 80),
                fields.get("certificatePort", n -> (int) n.number(1, PORTS), 443),
                entries.isEmpty(),
                fields.find("storage").flatMap(draft.volumeNames::find).orElse(null),
                entries,
                open,
                open,
                new Monitoring(
                        fields.get("monitoringInterval", ReplicaGroundReader::minutes, Monitoring.USUAL.minutes()),
                        fields.get("monitoringStartTime", BlueprintReader::clock, Monitoring.USUAL.start()))));
    }

    private static int minutes(YamlNode node) {
        long minutes = node.duration().toMinutes();
        if (minutes < Monitoring.LEAST || minutes > Monitoring.MOST) {
            node.report(
                    node.path() + " '" + node.text() + "' is not between 1h and 168h.", "Use a duration such as 12h.");
            return Monitoring.USUAL.minutes();
        }
        return (int) minutes;
    }

    private AuthorizationEntry entry(YamlNode node) {
        Fields fields = Fields.of(node, Optional.empty(), Keys.AUTHORIZATION_ENTRY);
        YamlNode primary = node.isText() ? node : node.required("primary");
        @Nullable
        VolumeId storage =
                fields.find("storage").flatMap(draft.volumeNames::find).orElse(null);
        return new AuthorizationEntry(primary.text(), storage, fields.get("trustGroup", YamlNode::text, "DEFAULT"));
    }

    private static HostCertificate certificate(HostId host, YamlNode node) {
        HostCertificate good = HostCertificate.of(host, Flaw.NONE);
        if (node.isText()) {
            return HostCertificate.of(host, Fields.word(node, Flaw.class));
        }
        Fields fields = new Fields(node.onlyKeys(Keys.CERTIFICATE), Optional.empty());
        return new HostCertificate(
                host,
                fields.get("subject", YamlNode::text, good.subject()),
                fields.get("flaw", n -> Fields.word(n, Flaw.class), Flaw.NONE));
    }
}
