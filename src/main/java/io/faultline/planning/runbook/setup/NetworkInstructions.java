package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.runbook.RunbookContext;

/// Describes the host networking that a design implies. The design has no addresses or VLANs to script it with.
final class NetworkInstructions {

    private NetworkInstructions() {}

    /// Returns the sentences for the site of a host, each followed by a space.
    static String of(RunbookContext context, HostId host) {
        boolean embedded = context.target().host(host).windows().compareTo(WindowsVersion.WS2016) >= 0;
        var text = new StringBuilder("Create an external virtual switch with the same name on each host, on ");
        text.append(
                embedded
                        ? "a Switch Embedded Teaming (SET) team of identical adapters (New-VMSwitch -EnableEmbeddedTeaming $true). "
                        : "a NIC team (New-NetLbfoTeam). ");
        text.append(
                "Connect the team members to different physical switches if you have two, and allow the VMs' VLANs on them. ");
        if (!context.target().isNode(host)) {
            return text + "Add a management network, and enable live migration if VMs move between the hosts. ";
        }
        text.append(
                "Give management, cluster traffic and live migration a VLAN and subnet each, and enable live migration. ");
        if (context.productionHosts().contains(host)) {
            text.append(
                    context.design().storage().kind() == StorageLayout.Kind.POOL
                            ? "Give each Storage Spaces Direct storage adapter its own VLAN and subnet. If all physical adapters are in the team, "
                                    + "add one host virtual adapter for each (Add-VMNetworkAdapter -ManagementOS, Set-VMNetworkAdapterTeamMapping). "
                            : "Keep any iSCSI adapters out of the team, and use MPIO for a SAN. ");
            if (context.design().values().isYes(ScenarioField.RDMA)) {
                text.append(
                        "Enable RDMA (Enable-NetAdapterRdma). For RoCE, configure Data Center Bridging (DCB) identically on hosts and switches: "
                                + "a QoS policy for SMB Direct (port 445) with Priority Flow Control and reserved bandwidth. For iWARP, DCB is optional. "
                                + "Check the result with Get-SmbClientNetworkInterface. ");
            }
        }
        return text.toString();
    }
}
