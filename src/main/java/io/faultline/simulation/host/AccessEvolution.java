package io.faultline.simulation.host;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.event.AccessEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.host.AccessSettings;
import io.faultline.fabric.host.ClusterAccount;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import java.util.stream.Stream;

/// Applies the events that change cluster accounts, their permissions, and certificates.
public final class AccessEvolution {

    private AccessEvolution() {}

    public static FabricState evolve(FabricState state, AccessEvent event) {
        AccessSettings access = state.directory().access();
        return switch (event) {
            case AccessEvent.ClusterAccountSet e -> failNetworkName(withAccount(state, e.computerAccount()), e);
            case AccessEvent.FirewallRuleSet(var rule) ->
                state.withDirectory(
                        state.directory().with(state.directory().access().with(rule)));
            case AccessEvent.ClusterShareAccessSet e ->
                with(state, access.withPermission(e.cluster(), e.sharePath(), e.granted()));
            case AccessEvent.WitnessAccessLost _ -> state;
            case AccessEvent.FormerWitnessesRepaired e -> {
                Cluster cluster = state.cluster(e.cluster());
                yield state.withCluster(
                        cluster.withQuorum(cluster.quorum().withFormerRepaired(e.witnessConnections())));
            }
            case AccessEvent.CertificateIssued e ->
                with(
                        state,
                        access.withUnusedCertificates(
                                Stream.concat(access.unusedCertificates().stream(), Stream.of(e.certificate()))
                                        .toList()));
        };
    }

    /// A broker that comes online owns its account. One that fails has lost it, or could not create it.
    public static FabricState brokerSet(FabricState state, ReplicationEvent.ReplicaBrokerSet event) {
        boolean existed = state.replicas().ground().broker(event.cluster()).isPresent();
        ClusterAccount account = state.directory().access().account(event.broker());
        if (event.online()) {
            account = ClusterAccount.inUse(event.broker());
        } else if (account.canAuthenticate()) {
            account = account.with(existed ? ClusterAccount.Status.DELETED : ClusterAccount.Status.MISSING);
        }
        return withBroker(
                withAccount(state, account), new ReplicaBroker(event.cluster(), event.broker(), event.online()));
    }

    private static FabricState withAccount(FabricState state, ClusterAccount account) {
        return with(state, state.directory().access().with(account));
    }

    private static FabricState failNetworkName(FabricState state, AccessEvent.ClusterAccountSet event) {
        ClusterId id = event.cluster();
        if (id == null || event.computerAccount().canAuthenticate()) {
            return state;
        }
        Cluster cluster = state.cluster(id);
        return id.name().equalsIgnoreCase(event.computerAccount().name())
                ? state.withCluster(cluster.withRules(cluster.rules().with(CoreResource.NAME, false)))
                : withBroker(
                        state,
                        new ReplicaBroker(
                                id,
                                state.replicas()
                                        .ground()
                                        .broker(id)
                                        .orElseThrow()
                                        .name(),
                                false));
    }

    private static FabricState withBroker(FabricState state, ReplicaBroker broker) {
        return state.withReplicas(
                state.replicas().with(state.replicas().ground().with(broker)));
    }

    private static FabricState with(FabricState state, AccessSettings access) {
        return state.withDirectory(state.directory().with(access));
    }
}
