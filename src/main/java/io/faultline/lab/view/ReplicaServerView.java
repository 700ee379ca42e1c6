package io.faultline.lab.view;

import io.faultline.fabric.HostId;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The Replica server settings of a host. Public API of every lab, as [LabView] is.
///
/// @param enabled   whether the host accepts replicas
/// @param kerberos  whether it allows Kerberos authentication
/// @param anyServer whether every authenticated server may replicate to it
/// @param entries   the primary servers of its authorization entries
/// @param httpOpen  whether the firewall rule of the HTTP listener is enabled
/// @param httpsOpen the same for HTTPS
/// @param broker    the name of its cluster's Hyper-V Replica Broker; empty if none is online
@NullMarked
public record ReplicaServerView(
        boolean enabled,
        boolean kerberos,
        boolean anyServer,
        List<String> entries,
        boolean httpOpen,
        boolean httpsOpen,
        String broker) {

    static ReplicaServerView of(FabricState state, HostId host) {
        ReplicaServer server = state.replicas().ground().server(host);
        String broker = state.replicas().ground().brokers().stream()
                .filter(candidate -> candidate.online()
                        && state.isNode(host)
                        && state.node(host).cluster().equals(candidate.cluster()))
                .map(ReplicaBroker::name)
                .findFirst()
                .orElse("");
        return new ReplicaServerView(
                server.enabled(),
                server.authentication() != ReplicationAuthentication.CERTIFICATE,
                server.anyServer(),
                server.entries().stream()
                        .map(ReplicaServer.AuthorizationEntry::primary)
                        .toList(),
                new HostFirewall(state, server.host()).allowsReplication(false),
                new HostFirewall(state, server.host()).allowsReplication(true),
                broker);
    }
}
