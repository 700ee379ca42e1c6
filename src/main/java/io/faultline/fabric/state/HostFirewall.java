package io.faultline.fabric.state;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.CustomFirewallRule;
import io.faultline.fabric.replica.ReplicaServer;
import java.util.List;

/// The inbound ports of a host. A port is open if its built-in rule or a custom rule is enabled.
public record HostFirewall(FabricState state, HostId host) {
    public static final int MIGRATION_PORT = 6600;
    public static final int REMOTE_DESKTOP_PORT = 3389;

    public boolean allowsMigration() {
        return state.host(host).software().hyperV().migrationPort() || hasCustomRule(MIGRATION_PORT);
    }

    public boolean allowsRemoteDesktop() {
        return state.host(host).software().hyperV().remoteDesktopPort() || hasCustomRule(REMOTE_DESKTOP_PORT);
    }

    public boolean allowsReplication(boolean https) {
        ReplicaServer server = state.replicas().ground().server(host);
        return https
                ? server.httpsOpen() || hasCustomRule(server.httpsPort())
                : server.httpOpen() || hasCustomRule(server.httpPort());
    }

    public List<CustomFirewallRule> customRules() {
        return state.directory().access().firewallRules().stream()
                .filter(rule -> rule.host().equals(host))
                .toList();
    }

    private boolean hasCustomRule(int port) {
        return customRules().stream()
                .anyMatch(rule -> rule.enabled() && rule.ports().contains(port));
    }
}
