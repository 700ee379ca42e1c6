package io.faultline.fabric.replica;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.host.HostCertificate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What must be there before a VM can be replicated; it seldom changes.
///
/// @param clock        what the clock on the wall showed at time zero
/// @param servers      hosts that have been set up as Replica servers, in order
/// @param brokers      one a cluster at most
/// @param certificates of hosts that have one
/// @param inspected    a proxy between the sites opens HTTPS, which breaks it
/// @param brokerDenied clusters that cannot create the computer account of a new broker
/// @param activeTransfers `MaximumActiveTransfers` of every host; 0 for the default of its version
public record ReplicaGround(
        LocalTime clock,
        List<ReplicaServer> servers,
        List<ReplicaBroker> brokers,
        List<HostCertificate> certificates,
        boolean inspected,
        List<ClusterId> brokerDenied,
        int activeTransfers) {

    /// The highest value of `MaximumActiveTransfers`.
    public static final int MOST_ACTIVE_TRANSFERS = 1_024;
    public static final ReplicaGround NONE =
            new ReplicaGround(LocalTime.of(9, 0), List.of(), List.of(), List.of(), false);

    public ReplicaGround {
        servers = List.copyOf(servers);
        brokers = List.copyOf(brokers);
        certificates = List.copyOf(certificates);
        brokerDenied = List.copyOf(brokerDenied);
    }

    public ReplicaGround(
            LocalTime clock,
            List<ReplicaServer> servers,
            List<ReplicaBroker> brokers,
            List<HostCertificate> certificates,
            boolean inspected) {
        this(clock, servers, brokers, certificates, inspected, List.of());
    }

    public ReplicaGround(
            LocalTime clock,
            List<ReplicaServer> servers,
            List<ReplicaBroker> brokers,
            List<HostCertificate> certificates,
            boolean inspected,
            List<ClusterId> brokerDenied) {
        this(clock, servers, brokers, certificates, inspected, brokerDenied, 0);
    }

    /// Returns how many VMs a host sends at a time by default (`05_replica/registry`).
    public static int defaultTransfers(WindowsVersion windows) {
        return windows == WindowsVersion.WS2012 ? 3 : 6;
    }

    /// Returns how many VMs a host of this version sends at a time.
    public int transfers(WindowsVersion windows) {
        return activeTransfers > 0 ? activeTransfers : defaultTransfers(windows);
    }

    public ReplicaGround withActiveTransfers(int most) {
        return new ReplicaGround(clock, servers, brokers, certificates, inspected, brokerDenied, most);
    }

    public ReplicaServer server(HostId host) {
        for (ReplicaServer server : servers) {
            if (server.host().index() == host.index()) {
                return server;
            }
        }
        return ReplicaServer.off(host);
    }

    public Optional<ReplicaBroker> broker(ClusterId cluster) {
        return brokers.stream()
                .filter(broker -> broker.cluster().equals(cluster))
                .findFirst();
    }

    public Optional<HostCertificate> certificate(HostId host) {
        return certificates.stream()
                .filter(certificate -> certificate.host().equals(host))
                .findFirst();
    }

    public ReplicaGround with(LocalTime next) {
        return new ReplicaGround(next, servers, brokers, certificates, inspected, brokerDenied, activeTransfers);
    }

    public ReplicaGround with(ReplicaServer next) {
        List<ReplicaServer> all = new ArrayList<>(servers);
        all.removeIf(other -> other.host().equals(next.host()));
        all.add(next);
        all.sort(Comparator.comparingInt(server -> server.host().index()));
        return new ReplicaGround(clock, all, brokers, certificates, inspected, brokerDenied, activeTransfers);
    }

    public ReplicaGround with(ReplicaBroker next) {
        List<ReplicaBroker> all = new ArrayList<>(brokers);
        all.removeIf(other -> other.cluster().equals(next.cluster()));
        all.add(next);
        return new ReplicaGround(clock, servers, all, certificates, inspected, brokerDenied, activeTransfers);
    }

    public ReplicaGround withoutBroker(ClusterId cluster) {
        return new ReplicaGround(
                clock,
                servers,
                brokers.stream()
                        .filter(broker -> !broker.cluster().equals(cluster))
                        .toList(),
                certificates,
                inspected,
                brokerDenied,
                activeTransfers);
    }

    public ReplicaGround with(HostCertificate next) {
        List<HostCertificate> all = new ArrayList<>(certificates);
        all.removeIf(other -> other.host().equals(next.host()));
        all.add(next);
        all.sort(Comparator.comparingInt(certificate -> certificate.host().index()));
        return new ReplicaGround(clock, servers, brokers, all, inspected, brokerDenied, activeTransfers);
    }

    public ReplicaGround withInspected(boolean on) {
        return new ReplicaGround(clock, servers, brokers, certificates, on, brokerDenied, activeTransfers);
    }

    public ReplicaGround withBrokerPermission(ClusterId cluster, boolean granted) {
        List<ClusterId> denied = new ArrayList<>(brokerDenied);
        denied.remove(cluster);
        if (!granted) {
            denied.add(cluster);
        }
        return new ReplicaGround(clock, servers, brokers, certificates, inspected, denied, activeTransfers);
    }
}
