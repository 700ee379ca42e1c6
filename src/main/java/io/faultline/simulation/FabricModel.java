package io.faultline.simulation;

import io.faultline.connectivity.Link;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.FileCommand;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.OperatorCommand.*;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.command.ResourceCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.command.RoleCommand.*;
import io.faultline.fabric.command.SanCommand;
import io.faultline.fabric.command.StorageCommand;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.command.TaskCommand;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Concerned;
import io.faultline.kernel.Invariant;
import io.faultline.kernel.Model;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.law.Laws;
import io.faultline.precondition.AzurePreconditions;
import io.faultline.simulation.cluster.ClusterLifecycle;
import io.faultline.simulation.cluster.CoreGroups;
import io.faultline.simulation.cluster.Heartbeats;
import io.faultline.simulation.cluster.Isolation;
import io.faultline.simulation.cluster.Membership;
import io.faultline.simulation.cluster.MembershipChange;
import io.faultline.simulation.cluster.Settings;
import io.faultline.simulation.cluster.WitnessRestart;
import io.faultline.simulation.cluster.WitnessSelection;
import io.faultline.simulation.file.FileOperations;
import io.faultline.simulation.file.SmbShares;
import io.faultline.simulation.host.AccountLife;
import io.faultline.simulation.host.ClusterNetworkSettings;
import io.faultline.simulation.host.HostInstall;
import io.faultline.simulation.host.HostLife;
import io.faultline.simulation.host.SiteLines;
import io.faultline.simulation.host.VirtualSwitches;
import io.faultline.simulation.host.Wiring;
import io.faultline.simulation.migration.HostMove;
import io.faultline.simulation.migration.LiveMigration;
import io.faultline.simulation.migration.LongPause;
import io.faultline.simulation.migration.PacedCopy;
import io.faultline.simulation.migration.QuickMigration;
import io.faultline.simulation.migration.StorageMigration;
import io.faultline.simulation.pool.DriveContact;
import io.faultline.simulation.pool.PoolWatch;
import io.faultline.simulation.pool.Rebalancing;
import io.faultline.simulation.pool.SpacesDirect;
import io.faultline.simulation.pool.StorageRepair;
import io.faultline.simulation.pool.ThinVolumes;
import io.faultline.simulation.replica.RecoveryPlans;
import io.faultline.simulation.replica.RecoveryRuns;
import io.faultline.simulation.replica.ReplicationCopy;
import io.faultline.simulation.replica.ReplicationCycles;
import io.faultline.simulation.replica.VmReplication;
import io.faultline.simulation.resource.ResourceCommands;
import io.faultline.simulation.resource.SanSetup;
import io.faultline.simulation.role.AffinitySettings;
import io.faultline.simulation.role.Balancer;
import io.faultline.simulation.role.GroupSetSettings;
import io.faultline.simulation.role.NodeDrain;
import io.faultline.simulation.role.ProtectedNetworks;
import io.faultline.simulation.role.ResourceFailure;
import io.faultline.simulation.role.RoleChange;
import io.faultline.simulation.role.RoleFailback;
import io.faultline.simulation.role.RoleMove;
import io.faultline.simulation.role.RoleSettings;
import io.faultline.simulation.role.StartOrder;
import io.faultline.simulation.storage.ClusterDisks;
import io.faultline.simulation.storage.CsvCoordination;
import io.faultline.simulation.storage.CsvRedirection;
import io.faultline.simulation.storage.DiskGroup;
import io.faultline.simulation.storage.DiskMove;
import io.faultline.simulation.storage.StorageResiliency;
import io.faultline.simulation.support.Gone;
import io.faultline.simulation.support.PresentTurn;
import io.faultline.simulation.support.Refusals;
import io.faultline.simulation.task.ClusterAwareUpdating;
import io.faultline.simulation.task.TaskScheduler;
import io.faultline.simulation.vm.Checkpoints;
import io.faultline.simulation.vm.Hardware;
import io.faultline.simulation.vm.SystemVolumeUse;
import io.faultline.simulation.vm.VmCopy;
import io.faultline.simulation.vm.VmLife;
import io.faultline.simulation.vm.VmPause;
import java.util.List;
import java.util.Optional;

/// Sends each command, timer and event to the phenomena that it concerns; [Phenomena] has the order of reactions.
/// Tests plant mistakes in it.
class FabricModel implements Model<FabricState, Command, Event, Timer> {
    @Override
    public FabricState evolve(FabricState state, Event event, SimTime at) {
        return Evolution.evolve(state, event, at);
    }

    @Override
    public void decide(Command command, Turn<FabricState, Event, Timer> raw) {
        if (command instanceof Incident.ChangeVmLoad load) {
            VmLife.changeLoad(load, raw); // never in vain
            return;
        }
        Turn<FabricState, Event, Timer> turn = PresentTurn.of(raw);
        if (!SystemVolumeUse.prepare(command, turn)) {
            return;
        }
        Optional<Refusal> gone =
                Gone.why(turn.state(), command).or(() -> AzurePreconditions.outOfReach(turn.state(), command));
        if (gone.isPresent()) {
            Refusals.refuse(turn, Gone.subject(command), List.of(gone.get()));
            return;
        }
        switch (command) {
            case OperatorCommand operator -> operate(operator, turn);
            case RoleCommand role -> direct(role, turn);
            case HardwareCommand hardware -> Hardware.decide(hardware, turn);
            case SwitchCommand network -> VirtualSwitches.decide(network, turn);
            case StorageCommand.SetShareAccess c
            when SmbShares.hasAccessRules(turn.state(), c.volume()) -> SmbShares.setHostAccess(c, turn);
            case StorageCommand storage -> ClusterDisks.decide(storage, turn);
            case SanCommand san -> SanSetup.decide(san, turn);
            case ResourceCommand resource -> ResourceCommands.decide(resource, turn);
            case PoolCommand pool -> SpacesDirect.decide(pool, turn);
            case FileCommand file -> FileOperations.decide(file, turn);
            case DirectoryCommand directory -> AccountLife.decide(directory, turn);
            case ReplicationCommand replication -> VmReplication.decide(replication, turn);
            case RecoveryCommand recovery -> RecoveryPlans.decide(recovery, turn);
            case TaskCommand task -> TaskScheduler.decide(task, turn);
            case Incident incident -> HostLife.strike(incident, turn);
        }
    }

    private static void operate(OperatorCommand command, Turn<FabricState, Event, Timer> turn) {
        switch (command) {
            case MoveVirtualMachineRole c -> RoleMove.decide(c, turn);
            case MoveVm c -> HostMove.decide(c, turn);
            case ExportVm c -> VmCopy.export(c, turn);
            case ImportVm c -> VmCopy.read(c, turn);
            case CancelMigration c -> LiveMigration.cancel(c.vm(), turn);
            case MoveVmStorage c -> StorageMigration.move(c, turn);
            case StartVm c -> VmLife.start(c.vm(), turn);
            case StopVm c -> VmLife.stop(c.vm(), c.how(), turn);
            case SuspendNode c -> NodeDrain.suspend(c, turn);
            case ResumeNode c -> NodeDrain.resume(c, turn);
            case StartNode c -> Membership.startService(c.node(), c.kind(), turn);
            case StopNode c -> MembershipChange.stop(c, turn);
            case RestartHost c -> HostLife.restart(c.host(), turn);
            case StopHost c -> HostLife.stop(c.host(), turn);
            case StartHost c -> HostLife.start(c.host(), turn);
            case UpdateHost c -> HostLife.update(c.host(), turn);
            case InstallHost c -> HostInstall.decide(c, turn);
            case StartUpdatingRun c -> ClusterAwareUpdating.start(c, turn);
            case StopUpdatingRun c -> ClusterAwareUpdating.stop(c, turn);
            case CreateCluster c -> ClusterLifecycle.create(c, turn);
            case StopCluster c -> ClusterLifecycle.stop(c.cluster(), turn);
            case OperatorCommand.ClearNode c -> MembershipChange.clear(c.host(), turn);
            case RemoveCluster c -> ClusterLifecycle.remove(c, turn);
            case AddNode c -> MembershipChange.add(c, turn);
            case RemoveNode c -> MembershipChange.remove(c, turn);
            case RaiseFunctionalLevel c -> ClusterLifecycle.raise(c, turn);
            case AddRole c -> RoleChange.add(c, turn);
            case RemoveRole c -> RoleChange.remove(c, turn);
            case SetClusterProperty c -> Settings.set(c, turn);
            case SetQuorum c -> WitnessSelection.set(c, turn);
            case SetPreferredSite c -> Settings.set(c, turn);
            case SetNodeWeight c -> Settings.set(c, turn);
            case SetRolePriority c -> Settings.set(c, turn);
            case MoveCsv c -> CsvCoordination.move(c, turn);
            case RedirectCsv c -> CsvRedirection.set(c, turn);
            case SuspendVm c -> VmPause.suspend(c.vm(), turn);
            case ResumeVm c -> VmPause.resume(c.vm(), turn);
            case SetCriticalError c -> StorageResiliency.set(c, turn);
        }
    }

    private static void direct(RoleCommand command, Turn<FabricState, Event, Timer> turn) {
        switch (command) {
            case SetPreferredOwners c -> RoleSettings.set(c, turn);
            case SetPossibleOwners c -> RoleSettings.set(c, turn);
            case SetRoleProperty c -> RoleSettings.set(c, turn);
            case SetAntiAffinity c -> RoleSettings.set(c, turn);
            case FailResource c -> ResourceFailure.test(c, turn);
            case NewAffinityRule c -> AffinitySettings.make(c, turn);
            case SetAffinityRule c -> AffinitySettings.set(c, turn);
            case ChangeAffinityRule c -> AffinitySettings.change(c, turn);
            case RemoveAffinityRule c -> AffinitySettings.remove(c, turn);
            case NewGroupSet c -> GroupSetSettings.make(c, turn);
            case SetGroupSet c -> GroupSetSettings.set(c, turn);
            case ChangeGroupSet c -> GroupSetSettings.change(c, turn);
            case ChangeSetDependency c -> GroupSetSettings.depend(c, turn);
            case MoveCoreGroup c -> CoreGroups.move(c, turn);
            case SetCoreResource c -> CoreGroups.set(c, turn);
            case RoleCommand.SetCoreResourceProperty c -> CoreGroups.set(c, turn);
            case RoleCommand.SetClusterNetworkRole c -> ClusterNetworkSettings.setRole(c, turn);
            case RoleCommand.RenameClusterNetwork c -> ClusterNetworkSettings.rename(c, turn);
            case RemoveGroupSet c -> GroupSetSettings.remove(c, turn);
        }
    }

    @Override
    public void due(Timer timer, Turn<FabricState, Event, Timer> raw) {
        Turn<FabricState, Event, Timer> turn = PresentTurn.of(raw);
        switch (timer) {
            case Timer.HeartbeatsMissed t -> Membership.heartbeatsMissed(t, turn);
            case Timer.ResiliencyEnds t -> Isolation.ends(t, turn);
            case Timer.RoleResiliencyEnds t -> Isolation.ends(t, turn);
            case Timer.PartitionNoticed t -> Wiring.noticed(t, turn);
            case Timer.SiteLineHours t -> SiteLines.hours(t, turn);
            case Timer.HeartbeatsLost t -> Heartbeats.lost(t, turn);
            case Timer.WitnessRestarts t -> WitnessRestart.due(t, turn);
            case Timer.NodeRejoins t -> Isolation.rejoins(t, turn);
            case Timer.QuarantineEnds t -> Isolation.quarantineEnds(t, turn);
            case Timer.CheckpointGrows t -> Checkpoints.grows(t, turn);
            case Timer.CheckpointMerged t -> Checkpoints.merged(t, turn);
            case Timer.HostRestarts t -> HostLife.restarts(t, turn);
            case Timer.HostBoots t -> HostLife.boots(t, turn);
            case Timer.HostGoesDown t -> HostLife.goesDown(t, turn);
            case Timer.UpdateInstalls t -> ClusterAwareUpdating.installs(t, turn);
            case Timer.UpdateRetries t -> ClusterAwareUpdating.retries(t, turn);
            case Timer.RestartTimesOut t -> ClusterAwareUpdating.restartTimesOut(t, turn);
            case Timer.CsvMoves t -> CsvCoordination.moves(t, turn);
            case Timer.CsvTimesOut t -> CsvRedirection.timesOut(t, turn);
            case Timer.CriticalErrorEnds t -> StorageResiliency.ends(t, turn);
            case Timer.DiskSaved t -> DiskMove.saved(t, turn);
            case Timer.DiskComes t -> DiskGroup.comes(t, turn);
            case Timer.GuestAnswers t -> VmLife.answers(t, turn);
            case Timer.CrashNoticed t -> ResourceFailure.noticed(t, turn);
            case Timer.FailedRoleRetried t -> ResourceFailure.retried(t, turn);
            case Timer.SetsReady t -> StartOrder.ready(t, turn);
            case Timer.FailbackWindowOpens t -> RoleFailback.opens(t, turn);
            case Timer.VmNetworkCheck t -> ProtectedNetworks.check(t, turn);
            case Timer.BalancerLooks t -> Balancer.looks(t, turn);
            case Timer.DisksCopied t -> StorageMigration.copied(t, turn);
            case Timer.GuestStops t -> VmLife.stops(t, turn);
            case Timer.RoleGoes t -> RoleMove.goes(t, turn);
            case Timer.VmStateWritten t -> VmLife.written(t, turn);
            case Timer.MigrationSetUp t -> LiveMigration.isSetUp(t, turn);
            case Timer.PassSent t -> LiveMigration.passSent(t, turn);
            case Timer.SliceSent t -> PacedCopy.sliceSent(t, turn);
            case Timer.WindowEnds t -> PacedCopy.windowEnds(t, turn);
            case Timer.RestSent t -> LiveMigration.restSent(t, turn);
            case Timer.SessionsTimeOut t -> LongPause.sessions(t, turn);
            case Timer.GuestIsMissed t -> LongPause.missed(t, turn);
            case Timer.MigrationResumes t -> LiveMigration.resumes(t, turn);
            case Timer.TicketsExpire t -> AccountLife.expire(t, turn);
            case Timer.VmWritten t -> VmCopy.written(t, turn);
            case Timer.StateSaved t -> QuickMigration.saved(t, turn);
            case Timer.StateRead t -> QuickMigration.read(t, turn);
            case Timer.DrivesRetire t -> DriveContact.retires(t, turn);
            case Timer.CacheRebinds t -> DriveContact.rebinds(t, turn);
            case Timer.StorageJobDone t -> StorageRepair.done(t, turn);
            case Timer.PoolMetadataMoves t -> PoolWatch.metadataMoves(t.pool(), turn);
            case Timer.ThinSpaceEnds t -> ThinVolumes.tell(t.pool(), turn);
            case Timer.PoolRebalances t -> Rebalancing.begin(t.pool(), turn);
            case Timer.ReplicationCycle t -> ReplicationCycles.due(t, turn);
            case Timer.ShipmentArrives t -> ReplicationCycles.arrives(t, turn);
            case Timer.ReplicationRetries t -> ReplicationCycles.retries(t, turn);
            case Timer.CopyBegins t -> ReplicationCopy.due(t, turn);
            case Timer.RecoveryStepLate t -> RecoveryRuns.late(t, turn);
            case Timer.TaskDue t -> TaskScheduler.due(t, turn);
            case Timer.TaskGoesOn t -> TaskScheduler.goesOn(t, turn);
        }
    }

    @Override
    public void react(Event event, Turn<FabricState, Event, Timer> turn) {
        Phenomena.react(event, PresentTurn.of(turn));
        ThinVolumes.follow(event, turn);
    }

    @Override
    public boolean isStale(FabricState state, Timer timer) {
        return Staleness.of(state, timer);
    }

    /// An appointment in the calendar is no work under way: nobody who waits for the end of a failover waits for it.
    @Override
    public boolean isPeriodic(Timer timer) {
        return timer instanceof Timer.HeartbeatsLost
                || timer instanceof Timer.SiteLineHours
                || timer instanceof Timer.QuarantineEnds
                || timer instanceof Timer.FailedRoleRetried
                || timer instanceof Timer.WitnessRestarts restart && restart.isRetry()
                || timer instanceof Timer.FailbackWindowOpens
                || timer instanceof Timer.BalancerLooks
                || (timer instanceof Timer.VmNetworkCheck check && check.routine())
                || timer instanceof Timer.TicketsExpire
                || timer instanceof Timer.ThinSpaceEnds
                || timer instanceof Timer.CheckpointGrows
                || timer instanceof Timer.ReplicationCycle
                || timer instanceof Timer.TaskDue
                || timer instanceof Timer.ReplicationRetries
                || timer instanceof Timer.CopyBegins
                || timer instanceof Timer.ShipmentArrives t && t.kind().isRoutine();
    }

    @Override
    public double capacity(FabricState state, long resource) {
        return Link.capacity(state, resource);
    }

    /// Replication cycles start and end most transfers, and change no link.
    @Override
    public boolean hasSameCapacities(FabricState before, FabricState after) {
        return before.places() == after.places()
                && before.clusters() == after.clusters()
                && before.hosts() == after.hosts()
                && before.shelf() == after.shelf()
                && before.residents() == after.residents()
                && before.moves() == after.moves()
                && before.maintenance() == after.maintenance()
                && before.directory() == after.directory()
                && before.storage() == after.storage();
    }

    @Override
    public Concerned<? extends Invariant<FabricState, Event>> laws() {
        return Laws.ALL;
    }
}
