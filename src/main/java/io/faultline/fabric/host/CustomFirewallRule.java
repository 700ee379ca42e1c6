package io.faultline.fabric.host;

import io.faultline.fabric.HostId;
import java.util.List;

/// An inbound rule that an administrator created to allow TCP ports.
///
/// @param name unique on its host
public record CustomFirewallRule(HostId host, String name, String displayName, List<Integer> ports, boolean enabled) {
    public CustomFirewallRule {
        ports = List.copyOf(ports);
    }

    public CustomFirewallRule withEnabled(boolean next) {
        return new CustomFirewallRule(host, name, displayName, ports, next);
    }
}
