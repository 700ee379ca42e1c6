package io.faultline.console.cmdlet.storage;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Moments;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.fabric.storage.StoragePool;
import java.util.List;

/// Steps of the documented repair and upgrade procedures of Storage Spaces Direct.
public final class StorageServicingCmdlets {
    private static final String END_MAINTENANCE = "DisableStorageMaintenanceMode";

    private StorageServicingCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Connect-VirtualDisk",
                        Module.STORAGE,
                        "Verifies that a virtual disk is attached. The cluster attaches it as soon as enough drives are available.",
                        "Get-VirtualDisk | Connect-VirtualDisk",
                        (Body.Action) StorageServicingCmdlets::connect,
                        PoolVolumeCmdlets.disks()),
                Cmdlet.of(
                        "Update-StoragePool",
                        Module.STORAGE,
                        "Upgrades a storage pool. In this simulator, a pool always has the version of its cluster.",
                        "Get-StoragePool S2D* | Update-StoragePool",
                        (Body.Action) StorageServicingCmdlets::update,
                        PoolVolumeCmdlets.pool("FriendlyName").at(0).list().called("InputObject", "UniqueId")),
                Cmdlet.of(
                        "Repair-ClusterStorageSpacesDirect",
                        Module.FAILOVER_CLUSTERS,
                        "Takes the drives of a cluster or node out of storage maintenance mode.",
                        "Repair-ClusterStorageSpacesDirect -DisableStorageMaintenanceMode",
                        (Body.Action) StorageServicingCmdlets::endMaintenance,
                        Parameter.flag(END_MAINTENANCE, "Ends storage maintenance mode."),
                        Parameter.of("Node", Names.NODE, "Specifies the node. The default is all nodes."),
                        Clusters.parameter().called("CimSession")),
                Cmdlet.of(
                        "Get-StorageHealthAction",
                        Module.STORAGE,
                        "Gets the running Health Service actions: restoring resiliency and rebalancing.",
                        "Get-StorageSubSystem Cluster* | Get-StorageHealthAction",
                        (Body.Query) StorageServicingCmdlets::actions,
                        Related.subsystem().called("InputObject"),
                        Related.disk()),
                Cmdlet.of(
                        "Remove-StoragePool",
                        Module.STORAGE,
                        "Deletes a storage pool that has no virtual disks. In this simulator, it also disables Storage Spaces Direct.",
                        "Get-StoragePool -IsPrimordial $false | Remove-StoragePool -Confirm:$false",
                        (Body.Action) StorageServicingCmdlets::removePool,
                        PoolVolumeCmdlets.pool("FriendlyName").at(0).called("InputObject", "UniqueId")),
                StorageHealthReport.cmdlet(),
                identification("Enable", "on"),
                identification("Disable", "off"));
    }

    private static Cmdlet identification(String verb, String state) {
        String name = verb + "-PhysicalDiskIdentification";
        return Cmdlet.of(
                name,
                Module.STORAGE,
                "Turns the identification LED of a drive " + state + ". Simulated drives have none, so it only warns.",
                "Get-PhysicalDisk -SerialNumber FL00000001 | " + name,
                (Body.Action) call -> {
                    call.texts("FriendlyName").stream()
                            .flatMap(pattern -> Pools.drives(call, pattern).stream())
                            .forEach(drive -> call.warn(drive + " has no identification LED in this simulator."));
                    return List.of();
                },
                DriveCmdlets.drives("FriendlyName").at(0).called("InputObject", "UniqueId"));
    }

    private static List<Command> connect(Call call) {
        for (String name : call.texts("FriendlyName")) {
            for (VirtualDiskId disk : Pools.disks(call, name)) {
                if (!call.state().storage().disk(disk).isAttached()) {
                    throw call.fails(
                            ShellError.Kind.STATE,
                            "Detached",
                            "Detached",
                            "The virtual disk " + disk
                                    + " cannot be attached because too few of its drives are available.",
                            "Run Get-PhysicalDisk, and bring the missing drives back online.");
                }
            }
        }
        return List.of();
    }

    private static List<Command> update(Call call) {
        for (String name : Pools.concreteNames(call, "FriendlyName")) {
            StoragePool pool = call.state().storage().pool(Pools.pool(call, name));
            if (!pool.quorate()) {
                throw call.fails(
                        ShellError.Kind.STATE,
                        "ReadOnly",
                        "ReadOnly",
                        "The storage pool " + pool.id() + " is read-only.",
                        "Bring a majority of its drives back online.");
            }
        }
        return List.of();
    }

    private static List<Command> removePool(Call call) {
        StoragePool pool = call.state().storage().pool(Pools.namedOrOnly(call, "FriendlyName"));
        if (call.state().storage().disks().stream().anyMatch(disk -> disk.pool().equals(pool.id()))) {
            throw call.fails(
                    ShellError.Kind.STATE,
                    "VolumesThere",
                    "VolumesThere",
                    "The storage pool cannot be deleted, because it contains virtual disks.",
                    "Run Remove-VirtualDisk first.");
        }
        call.warn("In this simulator, removing the pool also disables Storage Spaces Direct.");
        return List.of(new PoolCommand.DisableSpacesDirect(pool.cluster()));
    }

    private static List<Command> endMaintenance(Call call) {
        if (!call.has(END_MAINTENANCE)) {
            throw call.notSupported("Recovering drives with this cmdlet", "Use -" + END_MAINTENANCE + ".");
        }
        List<HostId> all = Clusters.answering(call).nodes();
        List<HostId> nodes =
                call.text("Node").map(name -> List.of(Lookup.node(call, name))).orElse(all);
        return call.state().storage().drives().stream()
                .filter(drive -> drive.contact().maintenance() && nodes.contains(drive.host()))
                .map(Drive::host)
                .distinct()
                .<Command>map(node -> new PoolCommand.SetServerMaintenance(node, false, true))
                .toList();
    }

    private static Listing actions(Call call) {
        return Listing.of(call.state().storage().jobs().stream()
                .filter(job -> job.isUnderWay() && job.kind() != StorageJob.Kind.REPAIR)
                .filter(job -> Related.isAsked(call, call.state().storage().disk(job.disk())))
                .map(job -> Row.of(Kind.HEALTH_ACTION)
                        .with(
                                "Reason",
                                (job.kind() == StorageJob.Kind.REBALANCE
                                                ? "Rebalancing "
                                                : "Restoring the resiliency of ")
                                        + job.disk())
                        .with("State", "Running")
                        .with("PercentComplete", StorageJobRows.row(call, job).get("PercentComplete"))
                        .with("StartTime", Moments.dateTime(call, job.startedAt())))
                .toList());
    }
}
