package io.faultline.ui.lab.actions;

import io.faultline.fabric.DriveId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.pool.DriveLoss;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.lab.actions.Action.Plain;
import io.faultline.ui.lab.actions.Action.Risky;
import io.faultline.ui.lab.actions.Action.Warning;
import java.util.ArrayList;
import java.util.List;

/// What can be done to a drive of a pool, and what the weather may do to it.
public final class DriveActions {
    private DriveActions() {}

    static List<ActionGroup> of(FabricState state, Drive drive) {
        var faults = new ActionGroup(ActionGroup.FAULTS, incidents(state, drive));
        return isManageable(state, drive.host())
                ? List.of(ActionGroup.inline(usage(state, drive)), ActionGroup.inline(maintenance(drive)), faults)
                : List.of(faults);
    }

    /// Storage cmdlets connect to the host or to its cluster.
    private static boolean isManageable(FabricState state, HostId host) {
        return state.host(host).isRunning()
                || (state.isNode(host)
                        && state.members(state.clusterOf(host)).stream()
                                .anyMatch(node -> state.host(node).isRunning()));
    }

    private static List<Action> usage(FabricState state, Drive drive) {
        DriveId id = drive.id();
        List<Action> found = new ArrayList<>();
        if (drive.pool() == null) {
            return found;
        }
        boolean retired = drive.usage() == DriveUsage.RETIRED;

        if (drive.isCapacity()) {
            found.add(
                    retired
                            ? new Plain(
                                    "Return Drive to Service",
                                    new PoolCommand.SetDriveUsage(id, DriveUsage.AUTO_SELECT),
                                    "")
                            : new Plain("Retire Drive", new PoolCommand.SetDriveUsage(id, DriveUsage.RETIRED), ""));
        }
        found.add(new Plain("Remove from Pool", new PoolCommand.RemoveDrive(id), ""));
        return found;
    }

    private static List<Action> maintenance(Drive drive) {
        boolean on = drive.contact().maintenance();
        return drive.pool() == null || !drive.condition().answers()
                ? List.of()
                : List.of(new Plain(
                        on ? "Stop Maintenance Mode" : "Start Maintenance Mode",
                        new PoolCommand.SetDriveMaintenance(drive.id(), !on, true),
                        ""));
    }

    /// All drives that a server has in a pool.
    static List<Action> maintenance(FabricState state, Host host) {
        List<Drive> drives = state.storage().drives().stream()
                .filter(drive -> drive.host().equals(host.id()) && drive.pool() != null)
                .toList();
        boolean on = drives.stream().anyMatch(drive -> drive.contact().maintenance());
        return drives.isEmpty() || !isManageable(state, host.id())
                ? List.of()
                : List.of(new Plain(
                        on ? "Stop Storage Maintenance Mode" : "Start Storage Maintenance Mode",
                        new PoolCommand.SetServerMaintenance(host.id(), !on, true),
                        ""));
    }

    public static List<Action> incidents(FabricState state, Drive drive) {
        DriveId id = drive.id();
        return switch (drive.condition()) {
            case DEAD ->
                drive.replaced() ? List.of() : List.of(new Plain("Replace drive", new Incident.MendDrive(id), ""));
            case PULLED -> List.of(new Plain("Reinsert drive", new Incident.MendDrive(id), ""));
            case SLOW, FAILING ->
                List.of(new Plain("Repair drive", new Incident.MendDrive(id), ""), dies(state, drive));
            case WORKING ->
                List.of(
                        dies(state, drive),
                        new Plain("Pull drive", new Incident.StrikeDrive(id, DriveCondition.PULLED), ""),
                        new Plain("High drive latency", new Incident.StrikeDrive(id, DriveCondition.SLOW), ""),
                        new Plain(
                                "Predictive drive failure", new Incident.StrikeDrive(id, DriveCondition.FAILING), ""));
        };
    }

    private static Action dies(FabricState state, Drive drive) {
        List<String> lost = drive.pool() == null
                ? List.of()
                : DriveLoss.of(state, drive.pool(), List.of(drive.id())).stream()
                        .map(disk -> disk.name())
                        .toList();
        long held = state.storage().disks().stream()
                .map(VirtualDisk::layout)
                .filter(layout -> layout.piecesOn(drive.id().index()) > 0)
                .count();
        return new Risky(
                "Drive failure…",
                new Incident.StrikeDrive(drive.id(), DriveCondition.DEAD),
                "",
                new Warning(
                        "Fail drive " + drive.id() + "?",
                        "The drive fails permanently, and the data on it is lost.",
                        "Fail drive " + drive.id(),
                        "Cancel",
                        held == 0
                                ? "No volume has data on this drive."
                                : lost.isEmpty()
                                        ? "Other drives hold redundant copies."
                                        : "There is not enough redundancy left for " + Amounts.names(lost) + "."));
    }
}
