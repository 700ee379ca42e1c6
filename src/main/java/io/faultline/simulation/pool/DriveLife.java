package io.faultline.simulation.pool;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.Incident.MendDrive;
import io.faultline.fabric.command.Incident.StrikeDrive;
import io.faultline.fabric.command.PoolCommand.AddDrive;
import io.faultline.fabric.command.PoolCommand.RemoveDrive;
import io.faultline.fabric.command.PoolCommand.ResetDrive;
import io.faultline.fabric.command.PoolCommand.SetDriveUsage;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.PoolEvent.DriveConditionChanged;
import io.faultline.fabric.event.PoolEvent.DriveInserted;
import io.faultline.fabric.event.PoolEvent.DriveRemoved;
import io.faultline.fabric.event.PoolEvent.DriveReset;
import io.faultline.fabric.event.PoolEvent.DriveUsageSet;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.kernel.Turn;
import io.faultline.pool.DriveLoss;
import io.faultline.precondition.PoolPreconditions;
import java.util.List;

/// A drive breaks, is replaced, retired, taken out of its pool.
///
/// ```
/// Working ── slow, failing ──► still answers ── mended ──► Working
///    ├── pulled ─► away ── put back ──► Working, its copies stale
///    └── dead ───► away for good ── replaced ──► another drive in the same server
/// ```
public final class DriveLife {
    private DriveLife() {}

    public static void strike(StrikeDrive c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        if (c.how() == DriveCondition.WORKING) {
            refuse(
                    turn,
                    c.drive(),
                    "NotAFault",
                    "NotAFault",
                    "Specify a failure condition for the drive. To repair a drive, run Repair-Fault -Drive " + c.drive()
                            + ".");
            return;
        }
        if (!drive.condition().answers() || c.how() == drive.condition()) {
            refuse(
                    turn,
                    c.drive(),
                    "AlreadyBroken",
                    "AlreadyBroken",
                    c.drive() + " is already in the state " + drive.condition() + ".");
            return;
        }
        change(c.drive(), c.how(), turn);
    }

    private static void change(DriveId drive, DriveCondition to, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new DriveConditionChanged(drive, to));
        turn.capacityChanged(Link.drivesOf(turn.state().storage().drive(drive).host()));
        turn.state().storage().disks().forEach(disk -> turn.capacityChanged(Link.disksOf(disk.volume())));
        DriveContact.cacheMayBeGone(turn.state().storage().drive(drive), turn);
        StorageRepair.interrupt(List.of(drive), turn);
        SpacesDirect.update(turn);
    }

    /// A dead drive is replaced by one of its kind, which its pool takes by itself.
    public static void mend(MendDrive c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        PoolId pool = drive.pool();
        if (drive.replaced()) {
            refuse(turn, c.drive(), "NothingToRepair", "NothingToRepair", c.drive() + " has already been replaced.");
        } else if (drive.condition() == DriveCondition.WORKING) {
            refuse(turn, c.drive(), "NothingToRepair", "NothingToRepair", c.drive() + " has no fault to repair.");
        } else if (drive.condition() != DriveCondition.DEAD) {
            change(c.drive(), DriveCondition.WORKING, turn);
        } else {
            if (pool != null) {
                turn.emit(new DriveRemoved(pool, c.drive()));
            }
            turn.emit(new DriveInserted(
                    next(turn.state(), drive),
                    drive.host(),
                    drive.model().media(),
                    drive.model().bus(),
                    drive.model().sizeBytes(),
                    c.drive()));
            StorageRepair.interrupt(List.of(c.drive()), turn);
            SpacesDirect.pool(drive.host(), turn);
            SpacesDirect.update(turn);
        }
    }

    /// The next one that comes into a server has the next number there.
    private static DriveId next(FabricState state, Drive drive) {
        long here = state.storage().drives().stream()
                .filter(other -> other.host().equals(drive.host()))
                .count();
        return new DriveId(
                drive.host() + "-" + (here + 1), state.storage().drives().size());
    }

    static void use(SetDriveUsage c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        if (drive.pool() == null && !turn.state().isNode(drive.host())) {
            refuse(turn, c.drive(), "NotInPool", "NotInPool", c.drive() + " is not in a storage pool.");
        } else if (drive.usage() == c.usage()) {
            refuse(
                    turn,
                    c.drive(),
                    "NothingToChange",
                    "NothingToChange",
                    "The usage of " + c.drive() + " is already " + c.usage() + ".");
        } else if (turn.state().isNode(drive.host()) && ScalingIn.isUnderWay(turn.state(), drive.host())) {
            refuse(
                    turn,
                    c.drive(),
                    "BeingRemoved",
                    "BeingRemoved",
                    drive.host()
                            + " is being removed from the cluster with its drives, so they cannot receive new data.");
        } else if (drive.isCapacity() == (c.usage() == DriveUsage.JOURNAL)) {
            refuse(
                    turn,
                    c.drive(),
                    "NotSupported",
                    "NotSupported",
                    "Storage Spaces Direct selects cache drives automatically.");
        } else {
            turn.emit(new DriveUsageSet(c.drive(), c.usage()));
            DriveContact.await(List.of(c.drive()), turn);
            StorageRepair.interrupt(List.of(c.drive()), turn);
            SpacesDirect.update(turn);
        }
    }

    static void add(AddDrive c, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Drive drive = state.storage().drive(c.drive());
        StoragePool pool = state.storage().pool(c.pool());
        boolean near = state.cluster(pool.cluster()).nodes().contains(drive.host()) && state.isMember(drive.host());
        if (!pool.quorate()) {
            refuse(turn, c.drive(), List.of(PoolPreconditions.readOnly(pool)));
        } else if (drive.setup().partitioned()) {
            refuse(
                    turn,
                    c.drive(),
                    Refusal.of(
                            "CannotPool",
                            "CannotPool",
                            c.drive() + " has a partition",
                            "",
                            "Erase it with Clear-Disk first."));
        } else if (drive.pool() != null) {
            refuse(
                    turn,
                    c.drive(),
                    "InPool",
                    "InPool",
                    c.drive() + " is already in the storage pool " + drive.pool() + ".");
        } else if (!near || drive.replaced() || drive.condition() != DriveCondition.WORKING) {
            refuse(
                    turn,
                    c.drive(),
                    "CannotPool",
                    "CannotPool",
                    c.drive() + " cannot be added to " + pool.id() + ". The drive must be healthy and in a node of "
                            + pool.cluster() + " that is up.");
        } else if (state.maintenance().evicting().contains(drive.host())) {
            refuse(turn, c.drive(), "CannotPool", "CannotPool", drive.host() + " is being removed from the cluster.");
        } else {
            SpacesDirect.join(pool, List.of(c.drive()), turn);
            SpacesDirect.update(turn);
        }
    }

    static void remove(RemoveDrive c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        PoolId pool = drive.pool();
        if (pool == null) {
            refuse(turn, c.drive(), "NotInPool", "NotInPool", c.drive() + " is not in a storage pool.");
            return;
        }
        StoragePool from = turn.state().storage().pool(pool);
        if (!from.quorate()) {
            refuse(turn, c.drive(), List.of(PoolPreconditions.readOnly(from)));
            return;
        }
        List<String> lost = DriveLoss.of(turn.state(), pool, List.of(c.drive())).stream()
                .map(Object::toString)
                .toList();
        if (!lost.isEmpty()) {
            refuse(
                    turn,
                    c.drive(),
                    Refusal.unsupported(
                                    "LastCopy",
                                    c.drive() + " holds the last up-to-date copy of data on " + String.join(", ", lost)
                                            + ". Removing it",
                                    "On Windows, data can be lost.")
                            .withCode("LastCopy"));
            return;
        }
        turn.emit(new DriveRemoved(pool, c.drive()));
        DriveContact.cacheMayBeGone(drive, turn);
        StorageRepair.interrupt(List.of(c.drive()), turn);
        SpacesDirect.update(turn);
        ScalingIn.goOn(turn);
    }

    /// What pool it once belonged to is forgotten: it can be taken again.
    static void reset(ResetDrive c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        if (drive.pool() != null) {
            refuse(
                    turn,
                    c.drive(),
                    "InPool",
                    "InPool",
                    c.drive() + " is in the storage pool " + drive.pool() + ". Remove it from the pool first.");
        } else if (!drive.condition().answers()
                || !turn.state().host(drive.host()).isRunning()) {
            refuse(turn, c.drive(), "NotReached", "NotReached", c.drive() + " is not responding.");
        } else {
            turn.emit(new DriveReset(c.drive()));
            SpacesDirect.pool(drive.host(), turn);
            SpacesDirect.update(turn);
        }
    }
}
