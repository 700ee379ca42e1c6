package io.faultline.ui.fabric.text;

import io.faultline.fabric.event.NetworkEvent;
import io.faultline.units.Units;

/// What happened to the wiring, as one short sentence.
final class NetworkWords {
    private NetworkWords() {}

    static String of(NetworkEvent event, DisplayNames names) {
        return switch (event) {
            case NetworkEvent.SwitchEvent e -> SwitchDescriptions.describe(e, names);
            case NetworkEvent.NetworkLost(var network) -> "The switch of " + names.network(network) + " failed";
            case NetworkEvent.ClusterNetworkRoleSet(var network, int role, var _) ->
                "The cluster network " + names.network(network) + " now has Role " + role;
            case NetworkEvent.ClusterNetworkRenamed(var network, String name, var _) ->
                "The cluster network of the " + network + " adapters was renamed to " + name;
            case NetworkEvent.NetworkReturned(var network) -> names.network(network) + " is up again";
            case NetworkEvent.PortLost(var host, var network, boolean sends, boolean hears) ->
                "The port of " + host + " on " + names.network(network)
                        + (sends ? " cannot receive" : hears ? " cannot send" : " failed");
            case NetworkEvent.PortReturned(var host, var network) ->
                "The port of " + host + " on " + names.network(network) + " was restored";
            case NetworkEvent.NetAdapterSet(var host, var network, boolean enabled) ->
                "The network adapter " + network + " of " + host + (enabled ? " is enabled" : " is disabled");
            case NetworkEvent.LineChanged(var network, int loss, int latency) ->
                loss == 0 && latency == 0
                        ? names.network(network) + " no longer has packet loss or added latency"
                        : names.network(network) + " has " + loss + "% packet loss and a latency of " + latency + " ms";
            case NetworkEvent.SiteLineLost(var site, var other) ->
                "The WAN link between " + site + " and " + other + " is down";
            case NetworkEvent.SiteLineReturned(var site, var other) ->
                "The WAN link between " + site + " and " + other + " was restored";
            case NetworkEvent.SiteLineChanged(var site, var other, int loss, int latency, long speed) ->
                "The WAN link between " + site + " and " + other + " has " + loss + "% packet loss, a latency of "
                        + latency + " ms and runs at " + (speed == 0 ? "full bandwidth" : Units.bitRate(speed));
            case NetworkEvent.SiteLineHoursBegan(var site, var other, long speed) ->
                "The WAN link between " + site + " and " + other + " now runs at "
                        + (speed == 0 ? "network adapter speed" : Units.bitRate(speed));
        };
    }
}
