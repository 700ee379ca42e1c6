package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HyperV;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import java.util.List;

/// On which TCP ports a computer that answers takes connections. What a guest serves is not told: it takes all.
public final class Ports {
    /// RPC, SMB, VMConnect, RDP and WinRM.
    private static final List<Integer> WINDOWS = List.of(135, 139, 445, 2179, 3389, 5985);

    private static final int VM_CONNECT = 2179;
    private static final int CLUSTER = 3343;
    private static final int MIGRATION = 6600;

    private Ports() {}

    public static boolean isOpen(FabricState state, Computer computer, int port) {
        return switch (computer) {
            case Computer.Management _ -> WINDOWS.contains(port);
            case Computer.Server(HostId host, var _) -> isOpen(state, state.host(host), port);
            case Computer.Guest _ -> true;
            case Computer.ClusterName _, Computer.Broker _ ->
                NameDirectory.addressOwner(state, computer)
                        .filter(owner -> isOpen(state, state.host(owner), port))
                        .isPresent();
            case Computer.FileServer _ -> WINDOWS.contains(port) && port != VM_CONNECT;
            case Computer.StorageAccount _ -> port == 80 || port == 443;
            case Computer.Nobody _ -> false;
        };
    }

    private static boolean isOpen(FabricState state, Host host, int port) {
        HyperV hyperV = host.software().hyperV();
        ReplicaServer replicas = state.replicas().ground().server(host.id());
        boolean replica = replicas.enabled()
                && (port == replicas.httpPort() && new HostFirewall(state, replicas.host()).allowsReplication(false)
                        || port == replicas.httpsPort()
                                && new HostFirewall(state, replicas.host()).allowsReplication(true));
        return switch (port) {
            case CLUSTER -> host.node() != null && host.node().isMember();
            case MIGRATION ->
                new HostFirewall(state, host.id()).allowsMigration()
                        && (host.node() != null || hyperV.migration().enabled());
            default -> WINDOWS.contains(port) || replica;
        };
    }
}
