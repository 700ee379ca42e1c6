package io.faultline.fabric.event;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.network.InterfacePath;
import io.faultline.fabric.network.SwitchType;
import io.faultline.fabric.network.Teaming;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.kernel.Aside;
import java.util.List;

/// What happens to switches, ports and lines, whoever has noticed.
public sealed interface NetworkEvent extends Event {
    /// Its switch is gone: nobody is heard over it.
    record NetworkLost(NetworkId network) implements NetworkEvent {}

    record NetworkReturned(NetworkId network) implements NetworkEvent {}

    /// A port fails, in one direction or both.
    ///
    /// @param sends what leaves the host still arrives
    /// @param hears what is meant for the host still arrives
    record PortLost(HostId host, NetworkId network, boolean sends, boolean hears) implements NetworkEvent {}

    record PortReturned(HostId host, NetworkId network) implements NetworkEvent {}

    /// Windows uses a host's adapter on a network, or no more.
    record NetAdapterSet(HostId host, NetworkId network, boolean enabled) implements NetworkEvent {}

    /// A network loses packets or takes long from now on; nothing of both is a clear line.
    record LineChanged(NetworkId network, int lossPercent, int latencyMillis) implements NetworkEvent {}

    /// Nothing gets through between two sites.
    record SiteLineLost(SiteId site, SiteId other) implements NetworkEvent {}

    record SiteLineReturned(SiteId site, SiteId other) implements NetworkEvent {}

    /// A fault slows the line between two sites down, or is mended.
    ///
    /// @param bitsPerSecond each way that are left of its speed; 0 when nothing holds it back
    record SiteLineChanged(SiteId site, SiteId other, int lossPercent, int latencyMillis, long bitsPerSecond)
            implements NetworkEvent {}

    /// Hours begin or end in which the line between two sites has another bandwidth.
    ///
    /// @param bitsPerSecond each way from now on; 0 for as fast as the ports
    record SiteLineHoursBegan(SiteId site, SiteId other, long bitsPerSecond) implements NetworkEvent {}

    /// An administrator changed the role of a cluster network.
    ///
    /// @param networkRole 0 for None, 1 for Cluster, 3 for ClusterAndClient
    record ClusterNetworkRoleSet(
            NetworkId network, int networkRole, @Aside ClusterId cluster) implements NetworkEvent {}

    /// An administrator renamed a cluster network.
    record ClusterNetworkRenamed(
            NetworkId network,
            String clusterNetworkName,
            @Aside ClusterId cluster) implements NetworkEvent {}

    /// What happens to the virtual switches and physical adapters of a host.
    sealed interface SwitchEvent extends NetworkEvent {
        HostId host();
    }

    /// The configuration of a new or changed switch; the fields are those of [VirtualSwitch].
    record VirtualSwitchConfigured(
            HostId host,
            String switchName,
            SwitchType switchType,
            List<String> netAdapterNames,
            Teaming embeddedTeaming,
            boolean allowManagementOs,
            String bandwidthReservationMode,
            String switchNotes)
            implements SwitchEvent {
        public static VirtualSwitchConfigured of(HostId host, VirtualSwitch next) {
            return new VirtualSwitchConfigured(
                    host,
                    next.name(),
                    next.type(),
                    next.uplinks(),
                    next.teaming(),
                    next.managementOs(),
                    next.bandwidthMode(),
                    next.notes());
        }

        public VirtualSwitch configuration() {
            return new VirtualSwitch(
                    switchName,
                    switchType,
                    netAdapterNames,
                    embeddedTeaming,
                    allowManagementOs,
                    bandwidthReservationMode,
                    switchNotes);
        }
    }

    record VirtualSwitchRenamed(HostId host, String switchName, String newSwitchName) implements SwitchEvent {}

    record VirtualSwitchRemoved(HostId host, String switchName) implements SwitchEvent {}

    /// The state of an adapter changed, and no IP interface of the host depends on that adapter alone.
    record PhysicalAdapterChanged(HostId host, String netAdapterName, boolean enabled, boolean adapterIntact)
            implements SwitchEvent {}

    /// A virtual switch changed how the host itself reaches a network.
    record HostInterfaceChanged(HostId host, NetworkId network, InterfacePath interfacePath, boolean interfaceUp)
            implements SwitchEvent {}

    /// What happens to the switch port of a VM.
    sealed interface VmPortEvent extends SwitchEvent {
        VmId vm();
    }

    record VmPortSet(VmId vm, HostId host, boolean clusterMonitored, int accessVlanId) implements VmPortEvent {}

    /// A running VM cannot reach the physical network.
    ///
    /// @param missingVlanId the VLAN that its uplink does not carry; 0 if no uplink has a link
    record VmNetworkLost(VmId vm, HostId host, String switchName, int missingVlanId) implements VmPortEvent {}

    record VmNetworkRestored(VmId vm, HostId host) implements VmPortEvent {}

    /// The cluster live migrates a VM because its protected network is disconnected.
    record ProtectedNetworkMoveBegan(VmId vm, HostId host, HostId to) implements VmPortEvent {}

    /// No other node can take a VM whose protected network is disconnected.
    record ProtectedNetworkMoveBlocked(
            VmId vm, HostId host, @Aside List<Refusal> refusals) implements VmPortEvent {}
}
