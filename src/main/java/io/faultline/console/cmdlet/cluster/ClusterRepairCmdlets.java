package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.StorageAccess;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.cmdlet.Waiting;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ResourceType;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Cmdlets that look for leftover or stale configuration (ledger `cluster.repair-cmdlets`).
@NullMarked
public final class ClusterRepairCmdlets {
    private ClusterRepairCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Clear-ClusterNode",
                        Module.FAILOVER_CLUSTERS,
                        "Clears the cluster configuration from a node that was evicted.",
                        "Clear-ClusterNode -Name HV02 -Force",
                        (Body.Action) ClusterRepairCmdlets::clear,
                        Parameter.of("Name", Names.HOST, "Specifies the hosts. The default is the current host.")
                                .at(0)
                                .list()
                                .piped(Kind.NODE),
                        Parameter.flag("Force", "Runs the command without asking for confirmation."),
                        Waiting.seconds()),
                Cmdlet.of(
                        "Update-ClusterVirtualMachineConfiguration",
                        Module.FAILOVER_CLUSTERS,
                        "Refreshes the configuration of a clustered virtual machine. In this simulator, it is always current.",
                        "Update-ClusterVirtualMachineConfiguration -Name 'Virtual Machine Configuration SQL01'",
                        (Body.Query) ClusterRepairCmdlets::refresh,
                        Parameter.of("Name", Names.OTHER, "Specifies a resource of the virtual machine.")
                                .at(0)
                                .piped(Kind.RESOURCE),
                        Parameter.of("VMId", Names.OTHER, "Specifies the ID of the virtual machine.")
                                .piped(Kind.VM),
                        Clusters.parameter()));
    }

    private static List<Command> clear(Call call) {
        List<HostId> hosts = CimSession.hosts(call, "Name");
        if (!call.variables().options().journal()) {
            requireEvicted(call, hosts);
        }
        return hosts.stream().<Command>map(OperatorCommand.ClearNode::new).toList();
    }

    private static void requireEvicted(Call call, List<HostId> hosts) {
        for (HostId host : hosts) {
            if (!Reachability.reaches(call.state(), host)) {
                throw new ShellFailure(Remoting.silent(call, host));
            }
            if (call.state().isNode(host)) {
                throw call.notSupported(
                        "Clearing a node that has not been evicted", "Run Remove-ClusterNode " + host + " first.");
            }
        }
    }

    private static Listing refresh(Call call) {
        if (call.has("Name") == call.has("VMId")) {
            throw call.oneSet();
        }
        Cluster cluster = Clusters.answering(call);
        String name = call.text("Name")
                .or(() -> VmNames.byId(call).stream()
                        .findFirst()
                        .map(vm -> ResourceType.VM_CONFIGURATION + " " + vm.id()))
                .orElseThrow(() -> Lookup.unknownVm(call, call.text("VMId").orElse(""), ""));
        ClusterResource resource = ResourceLookup.of(call, name).resource();
        Vm vm = resource.vm();
        if (vm == null) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "0x80070057",
                    "NotAVirtualMachine",
                    "The resource '" + name + "' does not belong to a virtual machine.",
                    "");
        }
        if (!call.state().host(vm.owner()).isRunning()) {
            throw new ShellFailure(Remoting.silent(call, vm.owner()));
        }
        Optional<Refusal> refusal = StorageAccess.checkFiles(call.state(), vm);
        if (refusal.isPresent()) {
            throw call.fails(ShellError.Kind.CLUSTER, refusal.get(), "");
        }
        return Listing.of(List.of(ClusterRows.row(resource, cluster)));
    }
}
