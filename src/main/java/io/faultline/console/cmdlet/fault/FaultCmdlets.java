package io.faultline.console.cmdlet.fault;

import io.faultline.console.NameList;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.cmdlet.cluster.ClusterCaveats;
import io.faultline.console.cmdlet.storage.StorageCmdlets;
import io.faultline.console.rows.Kind;
import io.faultline.copying.GuestMemory;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.storage.DriveCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Our own module: what goes wrong, and its repair, with verbs that PowerShell approves.
public final class FaultCmdlets {
    private FaultCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                new Cmdlet(
                        "Invoke-Fault",
                        Module.FAULTLINE,
                        "Injects a fault into the simulated environment.",
                        "Invoke-Fault -PowerLoss HV02",
                        with(
                                both(NetworkFaults.toBreak(), ReplicaFaults.toBreak()),
                                Parameter.of(
                                                "GuestCrash",
                                                Names.VM,
                                                "Specifies the virtual machines whose guest operating system crashes with a stop error.")
                                        .list(),
                                Parameter.of(
                                                "UpdateFails",
                                                Names.HOST,
                                                "Specifies the hosts on which updates fail to install.")
                                        .list(),
                                Parameter.whole(
                                        "Times",
                                        1,
                                        64,
                                        "Specifies the number of update attempts that fail. By default, all attempts fail until the fault is repaired."),
                                Parameter.of(
                                                "StoragePath",
                                                Names.NODE,
                                                "Specifies the nodes that lose their path to the SAN.")
                                        .list(),
                                Parameter.of(
                                                "Volume",
                                                Names.VOLUME,
                                                "Specifies the volumes whose storage fails. With -StoragePath, specifies the volumes to which the path is lost.")
                                        .list(),
                                Parameter.of("FullVolume", Names.VOLUME, "Specifies the volumes that run out of space.")
                                        .list(),
                                Parameter.of(
                                                "Drive",
                                                Names.DRIVE,
                                                "Specifies the drives that fail. Use -Condition to select the type of failure.")
                                        .list()
                                        .piped(Kind.PHYSICAL_DISK),
                                Parameter.choice(
                                        "Condition",
                                        "Faultline.DriveCondition",
                                        DriveCondition.values(),
                                        "Specifies whether the drives fail completely, become slow, predict a failure or are removed. The default is Dead."),
                                Parameter.of(
                                                "SharePermission",
                                                Names.HOST,
                                                "Specifies the hosts that lose their permissions on a file share. Use -Volume to select the share.")
                                        .list(),
                                Parameter.of("PowerLoss", Names.HOST, "Specifies the hosts that lose power.")
                                        .list(),
                                Parameter.of(
                                                "Hang",
                                                Names.HOST,
                                                "Specifies the hosts that stop responding but remain powered on.")
                                        .list(),
                                Parameter.of(
                                                "BlueScreen",
                                                Names.HOST,
                                                "Specifies the hosts that crash with a stop error and restart.")
                                        .list(),
                                Parameter.of(
                                                "ClusterService",
                                                Names.NODE,
                                                "Specifies the nodes on which the Cluster service terminates unexpectedly.")
                                        .list(),
                                Parameter.of(
                                                "Witness",
                                                Names.CLUSTER,
                                                "Specifies the clusters whose witness becomes unreachable from all nodes.")
                                        .list(),
                                Parameter.of(
                                                "MigrationPort",
                                                Names.HOST,
                                                "Specifies the hosts whose firewall blocks the live migration port, TCP 6600.")
                                        .list(),
                                Parameter.of(
                                                "LogonRight",
                                                Names.HOST,
                                                "Specifies the hosts on which Group Policy removes the 'Log on as a service' right (SeServiceLogonRight) from NT VIRTUAL MACHINE\\Virtual Machines. Other rights, such as 'Create symbolic links', are not simulated.")
                                        .list(),
                                Parameter.of(
                                                "Partition",
                                                Names.OTHER,
                                                "Specifies the groups of nodes in a network partition, such as 'HV01,HV02','HV03,HV04'. The groups cannot communicate with each other.")
                                        .list(),
                                Clusters.parameter()),
                        (Body.Action) call -> {
                            List<Command> commands = new ArrayList<>(hosts(call, "PowerLoss", Incident.FailHost::new));
                            commands.addAll(hosts(call, "Hang", Incident.HangHost::new));
                            commands.addAll(hosts(call, "BlueScreen", Incident.CrashHost::new));
                            commands.addAll(hosts(call, "ClusterService", Incident.KillService::new));
                            commands.addAll(crashes(call));
                            int times =
                                    call.number("Times").map(Number::intValue).orElse(-1);
                            commands.addAll(hosts(call, "UpdateFails", host -> new Incident.SpoilUpdates(host, times)));
                            commands.addAll(hosts(
                                    call, "MigrationPort", host -> new HardwareCommand.SetMigrationPort(host, false)));
                            commands.addAll(
                                    hosts(call, "LogonRight", host -> new DirectoryCommand.SetLogonRight(host, false)));
                            commands.addAll(partition(call));
                            commands.addAll(NetworkFaults.broken(call));
                            commands.addAll(StorageCmdlets.broken(call));
                            commands.addAll(ReplicaFaults.commands(call, false));
                            commands.addAll(witness(call, Incident.FailWitness::new)); // last: counted with the rest
                            ClusterCaveats.ofFault(call, commands);
                            return some(call, commands);
                        }),
                new Cmdlet(
                        "Repair-Fault",
                        Module.FAULTLINE,
                        "Repairs an injected fault as a technician would, for example by replacing a drive.",
                        "Repair-Fault -Name HV02",
                        with(
                                both(NetworkFaults.toMend(), ReplicaFaults.toMend()),
                                Parameter.of(
                                                "UpdateFails",
                                                Names.HOST,
                                                "Specifies the hosts on which updates can be installed again.")
                                        .list(),
                                Parameter.of(
                                                "MigrationPort",
                                                Names.HOST,
                                                "Specifies the hosts on which the live migration port is unblocked.")
                                        .list(),
                                Parameter.of(
                                                "LogonRight",
                                                Names.HOST,
                                                "Specifies the hosts on which the 'Log on as a service' right (SeServiceLogonRight) of virtual machines is restored.")
                                        .list(),
                                Parameter.of(
                                                "StoragePath",
                                                Names.NODE,
                                                "Specifies the nodes whose path to the SAN is restored.")
                                        .list(),
                                Parameter.of(
                                                "Volume",
                                                Names.VOLUME,
                                                "Specifies the volumes whose storage is restored. With -StoragePath, specifies the volumes to which the path is restored.")
                                        .list(),
                                Parameter.of(
                                                "FullVolume",
                                                Names.VOLUME,
                                                "Specifies the volumes whose free space is restored.")
                                        .list(),
                                Parameter.of(
                                                "Drive",
                                                Names.DRIVE,
                                                "Specifies the drives to reinsert. Drives that failed completely are replaced with new ones.")
                                        .list()
                                        .piped(Kind.PHYSICAL_DISK),
                                Parameter.of(
                                                "SharePermission",
                                                Names.HOST,
                                                "Specifies the hosts whose permissions on a file share are restored. Use -Volume to select the share.")
                                        .list(),
                                Parameter.of(
                                                "Name",
                                                Names.HOST,
                                                "Specifies the hosts to restore, regardless of the type of fault.")
                                        .at(0)
                                        .list()
                                        .piped(Kind.NODE, Kind.VM_HOST),
                                Parameter.of("PowerLoss", Names.HOST, "Specifies the hosts whose power is restored.")
                                        .list(),
                                Parameter.of("Hang", Names.HOST, "Specifies the unresponsive hosts to reset.")
                                        .list(),
                                Parameter.of(
                                                "Witness",
                                                Names.CLUSTER,
                                                "Specifies the clusters whose witness becomes reachable again.")
                                        .list(),
                                Parameter.of(
                                                "Partition",
                                                Names.CLUSTER,
                                                "Specifies the clusters whose network partition is repaired.")
                                        .list()),
                        (Body.Action) call -> {
                            List<Command> commands = new ArrayList<>(hosts(call, "Name", Incident.RepairHost::new));
                            commands.addAll(hosts(call, "PowerLoss", Incident.RepairHost::new));
                            commands.addAll(hosts(call, "Hang", Incident.RepairHost::new));
                            commands.addAll(hosts(call, "UpdateFails", Incident.RepairUpdates::new));
                            commands.addAll(hosts(
                                    call, "MigrationPort", host -> new HardwareCommand.SetMigrationPort(host, true)));
                            commands.addAll(
                                    hosts(call, "LogonRight", host -> new DirectoryCommand.SetLogonRight(host, true)));
                            commands.addAll(witness(call, Incident.RepairWitness::new));
                            commands.addAll(StorageCmdlets.repaired(call));
                            call.texts("Partition")
                                    .forEach(name -> commands.addAll(
                                            SiteLineFaults.whole(call.state(), Lookup.cluster(call, name))));
                            commands.addAll(NetworkFaults.mended(call));
                            commands.addAll(ReplicaFaults.commands(call, true));
                            return some(call, commands);
                        }),
                Cmdlet.of(
                        "Set-VMLoad",
                        Module.FAULTLINE,
                        "Sets the simulated memory and disk write load of a virtual machine.",
                        "Set-VMLoad -Name SQL01 -WorkingSet 2GB -DirtyRate 100MB",
                        (Body.Action) FaultCmdlets::load,
                        Parameter.of("Name", Names.VM, "Specifies the virtual machines.")
                                .at(0)
                                .required()
                                .list()
                                .piped(Kind.VM, Kind.GROUP),
                        Parameter.amount(
                                "WorkingSet", "Specifies the amount of memory that the guest writes to repeatedly."),
                        Parameter.amount(
                                "DirtyRate",
                                "Specifies the rate at which the guest writes to memory, in bytes per second."),
                        Parameter.amount(
                                "ChangeRate",
                                "Specifies the rate at which the guest writes new data to its disks, in bytes per second. On a thinly provisioned volume, this data consumes space."),
                        VmNames.computer()));
    }

    private static List<Parameter> both(List<Parameter> first, List<Parameter> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Parameter> with(List<Parameter> more, Parameter... first) {
        List<Parameter> all = new ArrayList<>(List.of(first));
        all.addAll(more);
        return all;
    }

    private static List<Command> hosts(Call call, String parameter, Function<HostId, Command> command) {
        return call.texts(parameter).stream()
                .map(name -> command.apply(Lookup.host(call, name)))
                .toList();
    }

    private static List<Command> witness(Call call, Function<ClusterId, Command> command) {
        return call.texts("Witness").stream()
                .map(name -> command.apply(Lookup.cluster(call, name)))
                .toList();
    }

    private static List<Command> crashes(Call call) {
        return call.texts("GuestCrash").stream()
                .flatMap(name -> Lookup.vms(call, name).stream())
                .map(vm -> (Command) new Incident.CrashGuest(vm))
                .toList();
    }

    private static List<Command> partition(Call call) {
        List<String> parts = call.texts("Partition");
        if (parts.isEmpty()) {
            return List.of();
        }
        List<List<HostId>> nodes = parts.stream()
                .map(part -> NameList.split(part).stream()
                        .map(name -> Lookup.node(call, name))
                        .toList())
                .toList();
        return List.of(new Incident.CutNetwork(Clusters.cluster(call).id(), nodes));
    }

    private static List<Command> some(Call call, List<Command> commands) {
        if (commands.isEmpty()) {
            throw call.oneSet();
        }
        return commands;
    }

    /// What is not said stays as it is.
    private static List<Command> load(Call call) {
        List<Command> commands = new ArrayList<>();
        for (String name : call.texts("Name")) {
            Lookup.vms(call, name).forEach(id -> {
                GuestMemory memory = call.state().memory(id);
                call.number("ChangeRate")
                        .ifPresent(rate -> commands.add(new HardwareCommand.SetChangeRate(id, rate.doubleValue())));
                if (call.has("ChangeRate") && !call.has("WorkingSet") && !call.has("DirtyRate")) {
                    return;
                }
                commands.add(new Incident.ChangeVmLoad(
                        id,
                        call.number("WorkingSet").map(Number::longValue).orElse(memory.workingSetBytes()),
                        call.number("DirtyRate").map(Number::doubleValue).orElse(memory.dirtyBytesPerSecond())));
            });
        }
        return commands;
    }
}
