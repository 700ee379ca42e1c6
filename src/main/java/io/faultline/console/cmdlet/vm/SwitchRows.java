package io.faultline.console.cmdlet.vm;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.connectivity.VmLink;
import io.faultline.console.Moment;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.eventlog.EventLogs;
import io.faultline.fabric.VmId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Uplinks;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmPort;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The objects for virtual switches, teams and virtual network adapters.
final class SwitchRows {
    static final String ADAPTER_NAME = "Network Adapter";
    private static final int MAC_POOL_SIZE = 0x4000;

    private SwitchRows() {}

    static Row virtualSwitch(Host host, VirtualSwitch each) {
        List<String> descriptions = descriptions(host, each);
        return Row.of(Kind.VM_SWITCH)
                .with("Name", each.name())
                .with("SwitchType", each.type())
                .with("ComputerName", host.id().name())
                .with(
                        "NetAdapterInterfaceDescription",
                        each.isTeam() ? "Teamed-Interface" : String.join("", descriptions))
                .with("NetAdapterInterfaceDescriptions", descriptions)
                .with("AllowManagementOS", each.managementOs())
                .with("EmbeddedTeamingEnabled", each.isTeam())
                .with("BandwidthReservationMode", each.bandwidthMode())
                .with("IovEnabled", false)
                .with("Notes", each.notes())
                .with("PSComputerName", host.id().name());
    }

    static Row team(Host host, VirtualSwitch each) {
        return Row.of(Kind.VM_SWITCH_TEAM)
                .with("Name", each.name())
                .with("NetAdapterInterfaceDescription", descriptions(host, each))
                .with("TeamingMode", "SwitchIndependent")
                .with("LoadBalancingAlgorithm", each.teaming())
                .with("ComputerName", host.id().name())
                .with("PSComputerName", host.id().name());
    }

    private static List<String> descriptions(Host host, VirtualSwitch each) {
        return each.uplinks().stream()
                .map(name -> Uplinks.description(host, name))
                .toList();
    }

    /// A guest reports its address once it has booted, even if its switch has no link.
    static Row adapter(FabricState state, Vm vm) {
        String switchName = vm.spec().hardware().virtualSwitch();
        VmLink link = VmLink.of(state, vm);
        boolean hasAddress = vm.isRunning()
                && vm.heartbeatOk()
                && (link != VmLink.ISOLATED
                        || state.host(vm.owner()).software().hyperV().has(switchName));
        return withDefaults(Row.of(Kind.VM_ADAPTER)
                        .with("Name", ADAPTER_NAME)
                        .with("IsManagementOs", false)
                        .with("VMName", vm.id().title())
                        .with("SwitchName", switchName)
                        .with(
                                "TestReplicaSwitchName",
                                vm.spec().guest().network().testSwitch())
                        .with("Status", vm.isRunning() ? status(link != VmLink.UPLINK_DOWN) : "")
                        .with(
                                "IPAddresses",
                                hasAddress ? List.of(Addresses.of(state, new Computer.Guest(vm.id()))) : List.of())
                        .with("ComputerName", vm.owner().name())
                        .with("VMId", VmNames.guid(vm.id()))
                        .with("Connected", !switchName.isEmpty() || link == VmLink.CONNECTED)
                        .with("ClusterMonitored", VmPort.of(vm).monitored())
                        .with("IsLegacy", !vm.spec().guest().network().synthetic())
                        .withDeferred("MacAddress", macAddress(vm.id()))
                        .with("VlanSetting", vlan(vm)))
                .known(VmNames.handle(vm));
    }

    /// Returns the virtual adapter that a host has on a switch.
    static Row managementAdapter(FabricState state, Host host, VirtualSwitch each) {
        boolean linked = each.uplinks().isEmpty()
                || !Uplinks.linked(host, each, state.networks()).isEmpty();
        return Row.of(Kind.HOST_ADAPTER)
                .with("Name", each.name())
                .with("IsManagementOs", true)
                .with("VMName", "")
                .with("SwitchName", each.name())
                .with("Status", status(linked))
                .with("ComputerName", host.id().name());
    }

    static Row vlan(Vm vm) {
        int vlan = VmPort.of(vm).vlan();
        return Row.of(Kind.VM_ADAPTER_VLAN)
                .with("VMName", vm.id().title())
                .with("OperationMode", vlan == 0 ? "Untagged" : "Access")
                .with("AccessVlanId", vlan)
                .with("NativeVlanId", 0)
                .with("ComputerName", vm.owner().name());
    }

    /// Adds the documented defaults of settings that no cmdlet of the simulator changes.
    private static Row withDefaults(Row adapter) {
        return adapter.with("DynamicMacAddressEnabled", true)
                .with("MacAddressSpoofing", "Off")
                .with("DhcpGuard", "Off")
                .with("RouterGuard", "Off")
                .with("AllowTeaming", "Off")
                .with("VmqWeight", 100)
                .with("IovWeight", 0);
    }

    /// A dynamic address is from the pool of the host on which the VM started. 00-15-5D is the prefix of Hyper-V.
    private static Function<Moment, @Nullable Object> macAddress(VmId vm) {
        return moment -> {
            var past = moment.past().get();
            Budget.work(past.size());
            int pool = EventLogs.findStartHost(moment.state(), past, vm).index() * MAC_POOL_SIZE;
            return String.format(Locale.ROOT, "00155D%06X", (pool + vm.index() + 1) & 0xFFFFFF);
        };
    }

    private static String status(boolean linked) {
        return linked ? "Ok" : "LostCommunication";
    }
}
