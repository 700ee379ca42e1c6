package io.faultline.simulation.pool;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.DriveId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.PoolCommand.RepairVirtualDisk;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.PoolEvent.RepairImpossible;
import io.faultline.fabric.event.PoolEvent.StorageJobCompleted;
import io.faultline.fabric.event.PoolEvent.StorageJobStarted;
import io.faultline.fabric.event.PoolEvent.StorageJobStopped;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.pool.DriveAccess;
import io.faultline.pool.PoolSpace;
import io.faultline.spaces.Layout;
import io.faultline.spaces.Stale;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Virtual disks become whole again by themselves (`04_s2d/repair start`): one job at a time on each. When drives come
/// or go meanwhile, a job ends with what it has copied, and another goes on.
public final class StorageRepair {
    private StorageRepair() {}

    /// Starts what can be done.
    static void update(Turn<FabricState, Event, Timer> turn) {
        BitSet givenUp = RepairPlan.givenUp(turn.state().storage());
        for (VirtualDisk disk : turn.state().storage().disks()) {
            boolean idle =
                    disk.isAttached() && turn.state().storage().jobOn(disk.id()).isEmpty();
            boolean lacks = disk.health().degraded()
                    || !RepairPlan.holding(givenUp, disk).isEmpty();
            if (idle && lacks) {
                begin(disk, turn);
            } else if (idle && disk.health().moving()) {
                RepairPlan.rebalancing(turn.state(), disk).ifPresent(plan -> start(disk, plan, turn));
            }
        }
    }

    private static void begin(VirtualDisk disk, Turn<FabricState, Event, Timer> turn) {
        Optional<RepairPlan> plan = RepairPlan.of(turn.state(), disk);
        if (plan.isPresent()) {
            start(disk, plan.get(), turn);
        } else if (!disk.health().cramped()
                && !RepairPlan.holding(RepairPlan.givenUp(turn.state().storage()), disk)
                        .isEmpty()) {
            turn.emit(new RepairImpossible(disk.id()));
        }
    }

    static void start(VirtualDisk disk, RepairPlan plan, Turn<FabricState, Event, Timer> turn) {
        RepairTraffic traffic = RepairTraffic.of(turn.state(), disk, plan);
        int job = turn.state().storage().next();
        long flow = turn.startFlow(
                plan.bytes(), traffic.cap(), new Timer.StorageJobDone(job), traffic.links(), traffic.shares());
        turn.emit(new StorageJobStarted(job, plan.kind(), disk.id(), plan.bytes(), flow, plan.target()));
    }

    public static void done(Timer.StorageJobDone timer, Turn<FabricState, Event, Timer> turn) {
        StorageJob job = job(turn.state(), timer.job()).orElseThrow();
        turn.emit(new StorageJobCompleted(
                job.id(), job.kind(), job.disk(), turn.now().microsSince(job.startedAt()) / 1_000));
        PoolWatch.update(job.disk(), turn);
        update(turn);
    }

    public static boolean isStale(FabricState state, Timer.StorageJobDone timer) {
        return job(state, timer.job()).isEmpty();
    }

    private static Optional<StorageJob> job(FabricState state, int id) {
        for (StorageJob job : state.storage().jobs()) {
            if (job.id() == id && job.isUnderWay()) {
                return Optional.of(job);
            }
        }
        return Optional.empty();
    }

    /// Something became of these drives: what was to be copied from or to them is planned anew.
    static void interrupt(List<DriveId> drives, Turn<FabricState, Event, Timer> turn) {
        for (StorageJob job : turn.state().storage().jobs()) {
            if (job.isUnderWay() && drives.stream().anyMatch(drive -> concerns(turn.state(), job, drive))) {
                stop(job, turn);
            }
        }
    }

    static void stop(StorageJob job, Turn<FabricState, Event, Timer> turn) {
        double left = turn.stopFlow(job.flow());
        turn.emit(new StorageJobStopped(job.id(), job.kind(), job.disk(), job.bytes() - left));
    }

    /// Other wires carry now: what is left to copy goes over them.
    static void reroute(Turn<FabricState, Event, Timer> turn) {
        for (StorageJob job : turn.state().storage().jobs()) {
            if (job.isUnderWay()) {
                stop(job, turn);
                VirtualDisk disk = turn.state().storage().disk(job.disk());
                Optional<RepairPlan> rest = job.kind() == StorageJob.Kind.REBALANCE
                        ? RepairPlan.rebalancing(turn.state(), disk)
                        : RepairPlan.of(turn.state(), disk);
                rest.ifPresent(plan -> start(disk, plan, turn));
            }
        }
    }

    private static boolean concerns(FabricState state, StorageJob job, DriveId drive) {
        return job.target().piecesOn(drive.index()) > 0
                || state.storage().disk(job.disk()).layout().piecesOn(drive.index()) > 0;
    }

    /// Changes the repair speed, also of the jobs that are running (`04_s2d/speed`).
    static void setQueueDepth(PoolCommand.SetRepairQueueDepth c, Turn<FabricState, Event, Timer> turn) {
        StoragePool pool = turn.state().storage().poolOf(c.cluster()).orElse(null);
        if (pool == null) {
            refuse(
                    turn,
                    c.cluster(),
                    "NotEnabled",
                    "NotEnabled",
                    "Storage Spaces Direct is not enabled on " + c.cluster() + ".");
        } else if (!turn.state().cluster(c.cluster()).version().isAtLeast(WindowsVersion.WS2022)) {
            refuse(
                    turn,
                    c.cluster(),
                    "NotSupported",
                    "NotSupported",
                    "Adjusting the storage repair speed requires Windows Server 2022 or later.");
        } else if (c.depth() != pool.repairQueueDepth()) {
            turn.emit(new PoolEvent.RepairQueueDepthSet(pool.id(), c.depth()));
            reroute(turn);
        }
    }

    /// `Repair-VirtualDisk`: normally not needed. It does nothing if the disk is healthy or has a job.
    static void repair(RepairVirtualDisk c, Turn<FabricState, Event, Timer> turn) {
        VirtualDisk disk = turn.state().storage().disk(c.disk());
        if (!disk.isAttached()) {
            refuse(
                    turn,
                    c.disk(),
                    Refusal.of(
                            "Detached",
                            "Detached",
                            "The virtual disk " + c.disk() + " is detached, so it cannot be repaired",
                            "",
                            "Bring its drives back online first."));
        } else if (disk.health().degraded()
                && turn.state().storage().jobOn(c.disk()).isEmpty()) {
            begin(disk, turn);
        }
    }

    static FabricState started(FabricState state, StorageJobStarted e, SimTime at) {
        VirtualDisk disk = state.storage().disk(e.disk());
        StorageJob job = new StorageJob(e.storageJob(), e.kind(), e.disk(), e.bytes(), e.flow(), at, e.layout(), null);
        boolean moving = disk.health().moving() || e.kind() == StorageJob.Kind.REBALANCE;
        return state.withStorage(state.storage()
                .with(job)
                .with(disk.with(disk.health().withCramped(false).withMoving(moving))));
    }

    static FabricState completed(FabricState state, StorageJobCompleted e, SimTime at) {
        StorageJob job = job(state, e.storageJob()).orElseThrow();
        VirtualDisk disk = state.storage().disk(e.disk());
        FabricState next = state.withStorage(state.storage().with(job.withEnd(at)));
        VirtualDisk done = job.kind() == StorageJob.Kind.REPAIR ? refreshed(state, disk) : moved(disk, job.target());
        boolean moving = disk.health().moving() && job.kind() != StorageJob.Kind.REBALANCE;
        return next.withStorage(next.storage().with(done.with(done.health().withMoving(moving))));
    }

    /// What has been copied so far counts.
    static FabricState stopped(FabricState state, StorageJobStopped e) {
        StorageJob job = job(state, e.storageJob()).orElseThrow();
        VirtualDisk disk = state.storage().disk(e.disk());
        double part = job.bytes() <= 0 ? 1 : Math.min(1, e.copiedBytes() / job.bytes());
        VirtualDisk.Copies copies = disk.copies();
        VirtualDisk next = job.kind() == StorageJob.Kind.REPAIR
                ? disk.with(copies.with(copies.stale(), Math.max(0, copies.behind() - e.copiedBytes())))
                : moved(disk, disk.layout().towards(job.target(), part));
        return state.withStorage(state.storage().withoutJobOn(e.disk()).with(next));
    }

    private static VirtualDisk moved(VirtualDisk disk, Layout target) {
        VirtualDisk.Copies copies = disk.copies();
        Stale stale = copies.stale().moved(disk.layout(), target);
        return disk.with(copies.with(target).with(stale, stale.isEmpty() ? 0 : copies.behind()));
    }

    private static VirtualDisk refreshed(FabricState state, VirtualDisk disk) {
        BitSet reached = new BitSet();
        for (Drive drive : state.storage().drives()) {
            reached.set(drive.id().index(), drive.isReached());
        }
        VirtualDisk.Copies copies = disk.copies();
        Stale stale = copies.stale().repaired(disk.layout(), reached);
        double left = (double) stale.count() / Math.max(1, copies.stale().count());
        return disk.with(copies.with(stale, copies.behind() * left));
    }

    /// From a backup: everything is current, and nothing lies on drives that are gone.
    static VirtualDisk restored(FabricState state, VirtualDisk disk) {
        BitSet away = DriveAccess.away(state.storage(), state.storage().pool(disk.pool()));
        Layout target = disk.layout()
                .without(away, PoolSpace.room(state, state.storage().pool(disk.pool()), disk.servers()));
        return disk.with(disk.copies().with(target).with(Stale.NONE, 0));
    }
}
