package io.faultline.replica;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NameDirectory;
import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.fabric.storage.Volume;
import java.util.List;
import java.util.Optional;

/// Who takes a replica: the host that was named, or a node of the cluster whose broker was.
public final class ReplicaReceiver {
    private ReplicaReceiver() {}

    /// Hosts that could take it, in order; empty when nobody has that name.
    public static List<HostId> named(FabricState state, String name) {
        String bare = bare(name);
        if (NameDirectory.findNetworkName(state, name).orElse(null) instanceof Computer.Broker broker) {
            return NameDirectory.owner(state, broker).isEmpty()
                    ? List.of()
                    : state.cluster(broker.cluster()).nodes().stream()
                            .filter(n -> state.node(n).state() == NodeState.UP)
                            .toList();
        }
        return state.hosts().stream()
                .map(Host::id)
                .filter(host -> host.name().equalsIgnoreCase(bare)
                        || name.equalsIgnoreCase(host + "." + state.directory().domainOf(host)))
                .toList();
    }

    /// `HV03` of `HV03.contoso.com`.
    public static String bare(String name) {
        return NameDirectory.withoutDefaultDomain(name);
    }

    /// Why a host does not take changes in the way in which they would come; asked at every cycle.
    public static Optional<Refusal> refusal(FabricState state, HostId from, HostId to, ReplicationSettings settings) {
        ReplicaServer server = state.replicas().ground().server(to);
        boolean http = settings.authentication() == ReplicationAuthentication.KERBEROS;
        int port = http ? server.httpPort() : server.httpsPort();
        if (!server.enabled()) {
            return Optional.of(new Refusal(
                    "0x00002EFD",
                    "NotAReplicaServer",
                    "Hyper-V cannot connect to the Replica server: " + to
                            + " is not configured to receive replication."));
        }
        if (!server.authentication().allows(settings.authentication()) || port != settings.port()) {
            return Optional.of(new Refusal(
                    "0x00002EFD",
                    "AuthenticationNotAllowed",
                    to + " does not accept " + settings.authentication() + " authentication on port " + settings.port()
                            + "."));
        }
        if (!new HostFirewall(state, to).allowsReplication(!http)) {
            return Optional.of(new Refusal(
                    "0x00002EE2",
                    "FirewallClosed",
                    "The operation timed out: the firewall on " + to + " blocks the Hyper-V Replica listener on port "
                            + port + "."));
        }
        if (!server.anyServer()
                && ReplicaAuthorization.entry(state, from, server).isEmpty()) {
            return Optional.of(new Refusal(
                    "0x80070005",
                    "NotAuthorized",
                    to + " does not allow replication from " + from + ": no authorization entry matches that server."));
        }
        return http ? kerberos(state, from, to) : ReplicaCertificates.refusal(state, from, to);
    }

    private static Optional<Refusal> kerberos(FabricState state, HostId from, HostId to) {
        return state.directory().shareDomain(from, to)
                ? Optional.empty()
                : Optional.of(
                        new Refusal(
                                "0x80090303",
                                "NoCommonDomain",
                                "Kerberos authentication requires " + from + " and " + to
                                        + " to be in the same domain or in trusted domains. Use certificate-based authentication instead."));
    }

    /// Where the replica of a VM from another host lies: where the entry says that let it in, else as for all.
    public static Optional<VolumeId> volume(FabricState state, HostId from, HostId host) {
        ReplicaServer server = state.replicas().ground().server(host);
        return server.anyServer()
                ? volume(state, host)
                : ReplicaAuthorization.entry(state, from, server)
                        .flatMap(entry -> Optional.ofNullable(entry.storage()))
                        .map(volume -> resolveOn(state, volume, host))
                        .filter(volume -> StorageAccess.has(state, state.volume(volume), host))
                        .or(() -> volume(state, host));
    }

    /// Where replicas lie on a host: where its server says, else the first volume that the host reaches.
    public static Optional<VolumeId> volume(FabricState state, HostId host) {
        VolumeId told = state.replicas().ground().server(host).storage();
        if (told != null && StorageAccess.has(state, state.volume(resolveOn(state, told, host)), host)) {
            return Optional.of(resolveOn(state, told, host));
        }
        return state.volumes().stream()
                .filter(volume -> isOf(state, volume, host) && StorageAccess.has(state, volume, host))
                .map(Volume::id)
                .findFirst();
    }

    /// A CSV for a node, a disk of its own for a host that stands alone.
    public static boolean isOf(FabricState state, Volume volume, HostId host) {
        return state.isNode(host)
                ? volume.isCsv() && state.node(host).cluster().equals(volume.cluster())
                : volume.cluster() == null && (volume.share() || host.equals(volume.coordinator()));
    }

    /// Returns the volume that a configured path names on a host. All nodes share the path, but each has its own C:.
    static VolumeId resolveOn(FabricState state, VolumeId configured, HostId host) {
        return !SystemVolumes.isSystem(state.volume(configured))
                ? configured
                : state.volumes().stream()
                        .filter(volume -> SystemVolumes.isSystem(volume) && host.equals(volume.coordinator()))
                        .map(Volume::id)
                        .findFirst()
                        .orElse(configured);
    }
}
