package io.faultline.console.cmdlet.cluster;

import io.faultline.console.Reply;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the cluster believes, asked of the cluster: without quorum it does not answer.
public final class ClusterQueries {
    private ClusterQueries() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-Cluster",
                        Module.FAILOVER_CLUSTERS,
                        "Gets a failover cluster and its common properties.",
                        "Get-Cluster | Format-List *",
                        (Body.Query) ClusterQueries::clusters,
                        Clusters.parameter("Name").at(0),
                        Parameter.of("Domain", Names.OTHER, "Specifies the domain whose clusters to get.")),
                query(
                        "Get-ClusterNode",
                        "Gets the nodes of a failover cluster and their state as reported by the cluster.",
                        "Get-ClusterNode HV01",
                        Names.NODE,
                        ClusterRows::nodes,
                        "0x800713B2",
                        "The cluster node is not found."),
                query(
                        "Get-ClusterGroup",
                        "Gets the clustered roles, with their owner node and state.",
                        "Get-ClusterGroup SQL01",
                        Names.ROLE,
                        ClusterRows::groups,
                        "0x80071395",
                        "The cluster group could not be found.",
                        Parameter.of("InputObject", Names.NODE, "Specifies the nodes whose roles to get.")
                                .list()
                                .piped(Kind.NODE),
                        machine()),
                query(
                        "Get-ClusterResource",
                        "Gets the resources of a failover cluster.",
                        "Get-ClusterResource",
                        Names.OTHER,
                        ClusterRows::resources,
                        "0x8007138F",
                        "The cluster resource could not be found.",
                        Parameter.of("InputObject", Names.ROLE, "Specifies the roles or nodes whose resources to get.")
                                .list()
                                .piped(Kind.GROUP, Kind.NODE),
                        machine()),
                query(
                        "Get-ClusterSharedVolume",
                        "Gets the Cluster Shared Volumes (CSVs) and their coordinator nodes.",
                        "Get-ClusterSharedVolume",
                        Names.VOLUME,
                        ClusterRows::volumes,
                        "0x8007138F",
                        "The cluster resource could not be found.",
                        Parameter.of("InputObject", Names.NODE, "Specifies the nodes whose volumes to get.")
                                .list()
                                .piped(Kind.NODE)),
                query(
                        "Get-ClusterNetwork",
                        "Gets the networks of a failover cluster.",
                        "Get-ClusterNetwork",
                        Names.NETWORK,
                        ClusterQueries::networks,
                        "0x800713B5",
                        "The cluster network was not found."),
                query(
                        "Get-ClusterNetworkInterface",
                        "Gets the network interfaces of the cluster nodes and their connectivity state.",
                        "Get-ClusterNetworkInterface -Node HV02",
                        Names.OTHER,
                        ClusterNetworkRows::interfaces,
                        "0x800713B6",
                        "The cluster network interface was not found.",
                        Parameter.of(
                                        "Node",
                                        Names.NODE,
                                        "Specifies the nodes whose interfaces to get. The default is all nodes.")
                                .list()
                                .piped(Kind.NODE),
                        Parameter.of(
                                        "Network",
                                        Names.NETWORK,
                                        "Specifies the networks whose interfaces to get. The default is all networks.")
                                .list()
                                .piped(Kind.NETWORK)),
                Cmdlet.of(
                        "Get-ClusterQuorum",
                        Module.FAILOVER_CLUSTERS,
                        "Gets the quorum configuration of a failover cluster.",
                        "Get-ClusterQuorum",
                        (Body.Query) call -> Listing.of(ClusterRows.quorum(call, Clusters.answering(call))),
                        Clusters.parameter().at(0)));
    }

    private static Listing clusters(Call call) {
        FabricState state = call.state();
        Optional<String> domain = call.text("Domain");
        if (domain.isEmpty() && call.text("Name").filter(Wildcard::isPattern).isEmpty()) {
            return Listing.of(List.of(ClusterRows.cluster(state, Clusters.answering(call))));
        }
        List<Row> rows = new ArrayList<>();
        for (Cluster cluster : state.clusters()) {
            String own = CommonProperties.domain(state, cluster);
            String wanted = domain.orElse(own);
            if (wanted.equalsIgnoreCase(own) || wanted.equalsIgnoreCase(own.split("\\.", 2)[0])) {
                // Active Directory has the name of a cluster that does not answer.
                boolean answers = cluster.up()
                        && state.members(cluster).stream().anyMatch(node -> Reachability.reaches(state, node));
                rows.add(
                        answers
                                ? ClusterRows.cluster(state, cluster)
                                : Row.of(Kind.CLUSTER).with("Name", cluster.id().name()));
            }
        }
        return Clusters.named(call, rows, "0x80070035", "The cluster could not be found.");
    }

    private static List<Row> networks(Call call, Cluster cluster) {
        List<String> names = call.texts("Name");
        for (Network network : call.state().networks(cluster.id())) {
            boolean listed =
                    names.isEmpty() || names.stream().anyMatch(name -> Clusters.matches(name, network.clusterName()));
            if (listed && network.isMigrationOnly()) {
                call.diagnose("In this simulator, '" + network.clusterName() + "' " + Reply.MIGRATION_ROLE_WARNING);
            }
        }
        return ClusterNetworkRows.networks(call.state(), cluster);
    }

    private static Parameter machine() {
        return Parameter.of("VMId", Names.OTHER, "Specifies the IDs of the clustered virtual machines.")
                .list()
                .piped(Kind.VM);
    }

    public static Cmdlet query(
            String name,
            String synopsis,
            String example,
            Names names,
            ClusterSource source,
            String code,
            String text,
            Parameter... more) {
        List<Parameter> parameters = new ArrayList<>(List.of(more));
        parameters.addFirst(Clusters.parameter());
        parameters.addFirst(Parameter.of(
                        "Name",
                        names,
                        "Specifies the names of the objects to get. By default, all are returned. Wildcards are permitted.")
                .at(0)
                .list());
        if (names == Names.VOLUME) {
            parameters.set(0, parameters.getFirst().piped(Kind.VIRTUAL_DISK));
        }
        return new Cmdlet(name, Module.FAILOVER_CLUSTERS, synopsis, example, parameters, (Body.Query)
                call -> Clusters.named(call, source.rows(call, Clusters.answering(call)), code, text));
    }

    /// Rows of one query.
    @FunctionalInterface
    public interface ClusterSource {
        List<Row> rows(Call call, Cluster cluster);
    }
}
