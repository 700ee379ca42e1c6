package io.faultline.lab.view;

import io.faultline.connectivity.NetworkRole;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.ClusterAccount;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The networks, accounts and placement rules of a cluster. Public API of every lab, as [LabView] is.
///
/// @param networkRoles      `None`, `Cluster Only` or `Cluster and Client`, by network
/// @param migrationExcluded the networks of MigrationExcludeNetworks
/// @param faultyAccounts    the computer accounts of all clusters and Replica Brokers that cannot authenticate
/// @param offlineResources  the core resources that are offline
/// @param affinityRules     the enabled rules without their names, such as `DifferentNode for DC01, DC02`
public record ClusterConfigView(
        Map<String, String> networkRoles,
        List<String> migrationExcluded,
        List<String> faultyAccounts,
        List<String> offlineResources,
        List<String> affinityRules) {

    static final ClusterConfigView NONE = new ClusterConfigView(Map.of(), List.of(), List.of(), List.of(), List.of());

    static ClusterConfigView of(FabricState state, Cluster cluster) {
        Map<String, String> roles = new TreeMap<>();
        state.networks()
                .forEach(network -> roles.put(
                        network.id().name(),
                        NetworkRole.of(state, network.in(cluster.id())).label()));

        return new ClusterConfigView(
                roles,
                state.networks().stream()
                        .filter(network -> !cluster.settings().migration().allows(network))
                        .map(network -> network.id().name())
                        .toList(),
                state.directory().access().accounts().stream()
                        .map(ClusterAccount::name)
                        .toList(),
                cluster.rules().offline().stream().map(Object::toString).toList(),
                cluster.rules().affinity().stream()
                        .filter(rule -> rule.enabled() && !rule.groups().isEmpty())
                        .map(rule -> rule.type() + " for "
                                + rule.groups().stream()
                                        .map(VmId::name)
                                        .sorted()
                                        .collect(Collectors.joining(", ")))
                        .toList());
    }
}
