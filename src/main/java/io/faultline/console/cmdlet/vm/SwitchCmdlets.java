package io.faultline.console.cmdlet.vm;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.connectivity.Echo;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The virtual switches of hosts, and which VM is on which. A VM has one adapter here.
public final class SwitchCmdlets {
    private SwitchCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-VMSwitch",
                        Module.HYPER_V,
                        "Gets the virtual switches of hosts.",
                        "Get-VMSwitch -ComputerName HV01",
                        (Body.Query) SwitchCmdlets::switches,
                        Parameter.of(
                                        "Name",
                                        Names.OTHER,
                                        "Specifies the virtual switches to get. By default, all are returned. Wildcards are permitted.")
                                .at(0)
                                .list(),
                        Parameter.of(
                                        "ComputerName",
                                        Names.HOST,
                                        "Specifies the hosts. The default is the current host.")
                                .list()
                                .piped(Kind.NODE, Kind.VM_HOST)),
                Cmdlet.of(
                        "Get-VMNetworkAdapter",
                        Module.HYPER_V,
                        "Gets the network adapters of virtual machines and the virtual switches they are connected to.",
                        "Get-VMNetworkAdapter -VMName WEB01",
                        (Body.Query) call -> Listing.of(vms(call)
                                .map(vm -> row(call.state(), call.state().vm(vm)))
                                .toList()),
                        names(),
                        VmNames.computer()),
                Cmdlet.of(
                        "Connect-VMNetworkAdapter",
                        Module.HYPER_V,
                        "Connects virtual machines to a virtual switch on their host.",
                        "Connect-VMNetworkAdapter -VMName WEB01 -SwitchName vSwitch",
                        (Body.Action)
                                call -> connected(call, call.text("SwitchName").orElseThrow()),
                        names(),
                        Parameter.of("SwitchName", Names.OTHER, "Specifies the virtual switch to connect to.")
                                .required(),
                        VmNames.computer()),
                Cmdlet.of(
                        "Disconnect-VMNetworkAdapter",
                        Module.HYPER_V,
                        "Disconnects virtual machines from their virtual switch.",
                        "Disconnect-VMNetworkAdapter -VMName WEB01",
                        (Body.Action) call -> connected(call, ""),
                        names(),
                        VmNames.computer()));
    }

    private static Parameter names() {
        return Parameter.of("VMName", Names.VM, "Specifies the virtual machines. Wildcards are permitted.")
                .called("VM")
                .at(0)
                .required()
                .list()
                .piped(Kind.VM, Kind.VM_ADAPTER);
    }

    private static Stream<VmId> vms(Call call) {
        return call.texts("VMName").stream().flatMap(name -> Lookup.vms(call, name).stream());
    }

    private static List<Command> connected(Call call, String to) {
        return vms(call)
                .<Command>map(vm -> new HardwareCommand.ConnectVm(vm, to))
                .toList();
    }

    /// A guest that has not booted has told no address yet.
    static Row row(FabricState state, Vm vm) {
        Computer guest = new Computer.Guest(vm.id());
        return Row.of(Kind.VM_ADAPTER)
                .with("Name", "Network Adapter")
                .with("IsManagementOs", false)
                .with("VMName", vm.id().title())
                .with("SwitchName", vm.spec().hardware().virtualSwitch())
                .with("TestReplicaSwitchName", vm.spec().guest().network().testSwitch())
                .with("Status", vm.isRunning() ? "Ok" : "")
                .with(
                        "IPAddresses",
                        Echo.of(state, vm.owner(), guest).answers() ? List.of(Addresses.of(state, guest)) : List.of())
                .with("ComputerName", vm.owner().name())
                .with("VMId", VmNames.guid(vm.id()))
                .with("Connected", !vm.spec().hardware().virtualSwitch().isEmpty())
                .known(VmNames.handle(vm));
    }

    private static Listing switches(Call call) {
        List<String> names = call.texts("ComputerName");
        List<Row> rows = new ArrayList<>();
        for (String name : names.isEmpty() ? List.of(Reachability.defaultHost(call)) : names) {
            Host host = call.state().host(Lookup.host(call, name));
            host.software()
                    .hyperV()
                    .switches()
                    .forEach(each -> rows.add(Row.of(Kind.VM_SWITCH)
                            .with("Name", each)
                            .with("SwitchType", "External")
                            .with("ComputerName", host.id().name())));
        }
        return Clusters.named(
                call, rows, "InvalidParameter", "Hyper-V was unable to find a virtual switch with the specified name.");
    }
}
