package io.faultline.ui.lab.time;

import io.faultline.fabric.HostId;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.state.FabricState;
import java.util.Locale;

/// What a pending timer will do, in words that go after "Next:" and before a time of day.
final class Due {
    private Due() {}

    static String words(FabricState state, Timer timer) {
        return switch (timer) {
            case Timer.HeartbeatsMissed t -> "the cluster detects the loss of " + t.node();
            case Timer.ResiliencyEnds t -> "the resiliency period of " + t.node() + " expires";
            case Timer.RoleResiliencyEnds t -> "the resiliency period of " + t.vm().title() + " expires";
            case Timer.PartitionNoticed t -> "cluster " + t.cluster() + " detects the network partition";
            case Timer.HeartbeatsLost t -> t.node() + " reaches the missed heartbeat threshold";
            case Timer.SiteLineHours t ->
                "the scheduled bandwidth of WAN link " + state.places().lines().get(t.line()) + " changes";
            case Timer.NodeRejoins t -> t.node() + " tries to rejoin";
            case Timer.QuarantineEnds t -> "the quarantine of " + t.node() + " ends";
            case Timer.CheckpointGrows t -> "the checkpoint of " + t.vm().title() + " grows";
            case Timer.CheckpointMerged t -> "the checkpoint of " + t.vm().title() + " is merged";
            case Timer.HostRestarts t -> t.host() + " restarts";
            case Timer.DisksCopied t -> "the disks of " + t.vm().title() + " are copied";
            case Timer.HostBoots t -> t.host() + " is up";
            case Timer.HostGoesDown t -> t.host() + " is down";
            case Timer.UpdateInstalls t -> t.node() + " restarts to finish updating";
            case Timer.UpdateRetries t -> "the update of " + t.node() + " is retried";
            case Timer.RestartTimesOut t -> "the restart of " + t.node() + " times out";
            case Timer.CsvMoves t ->
                t.to() + " becomes coordinator for " + t.volume().name();
            case Timer.CsvTimesOut t -> "I/O of " + t.node() + " on " + t.volume() + " times out";
            case Timer.CriticalErrorEnds t -> t.vm().title() + " is turned off";
            case Timer.DiskSaved t -> "the VMs on " + t.volume() + " are saved";
            case Timer.DiskComes t -> t.volume() + " is online on " + t.to();
            case Timer.GuestAnswers t -> t.vm().title() + " is online";
            case Timer.CrashNoticed t -> "the guest OS crash of " + t.vm().title() + " is detected";
            case Timer.FailedRoleRetried t -> t.vm().title() + " is retried";
            case Timer.SetsReady t -> t.vm().title() + " can start";
            case Timer.FailbackWindowOpens t -> t.vm().title() + " can fail back to " + t.to();
            case Timer.WitnessRestarts t -> "the witness of " + t.cluster() + " is restarted";
            case Timer.VmNetworkCheck t -> "The cluster checks the protected network of " + t.vm().title();
            case Timer.BalancerLooks t -> "VM load balancing evaluates " + t.cluster();
            case Timer.TicketsExpire t -> t.host() + " renews its Kerberos tickets";
            case Timer.VmWritten t -> t.vm().title() + " is exported";
            case Timer.GuestStops t -> t.vm().title() + " has shut down";
            case Timer.RoleGoes t -> t.vm().title() + " moves to " + t.to();
            case Timer.VmStateWritten t -> t.vm().title() + " is saved";
            case Timer.MigrationSetUp t -> moved(state, t.migration()) + " connects to the destination";
            case Timer.PassSent t -> "pass " + t.pass() + " of " + moved(state, t.migration()) + " ends";
            case Timer.SliceSent t -> "more memory pages of " + moved(state, t.migration()) + " arrive";
            case Timer.WindowEnds t -> "the bandwidth limit lets " + moved(state, t.migration()) + " continue sending";
            case Timer.RestSent t -> "the last memory pages of " + moved(state, t.migration()) + " arrive";
            case Timer.SessionsTimeOut t -> "sessions of " + moved(state, t.migration()) + " are reset";
            case Timer.GuestIsMissed t -> "the guest cluster detects the loss of " + moved(state, t.migration());
            case Timer.MigrationResumes t ->
                moved(state, t.migration()) + " resumes"
                        + state.migration(t.migration())
                                .map(Migration::to)
                                .map(HostId::name)
                                .map(" on "::concat)
                                .orElse("");
            case Timer.StateSaved t -> moved(state, t.migration()) + " is saved";
            case Timer.StateRead t -> moved(state, t.migration()) + " is restored";
            case Timer.DrivesRetire t -> "drives in " + t.host() + " are retired";
            case Timer.CacheRebinds t -> "drives in " + t.host() + " are bound to another cache drive";
            case Timer.StorageJobDone t ->
                state.storage().jobs().stream()
                        .filter(job -> job.id() == t.job())
                        .findFirst()
                        .map(job ->
                                "the " + job.kind().toString().toLowerCase(Locale.ROOT) + " of " + job.disk() + " ends")
                        .orElse("a storage job ends");
            case Timer.PoolMetadataMoves t -> "the metadata of " + t.pool() + " moves";
            case Timer.ThinSpaceEnds t -> t.pool() + " runs low on space";
            case Timer.PoolRebalances t -> t.pool() + " is checked for unevenly filled drives";
            case Timer.ReplicationCycle t -> "the replication cycle of " + shipped(state, t.replication()) + " starts";
            case Timer.ReplicationRetries t -> "replication of " + shipped(state, t.replication()) + " is retried";
            case Timer.TaskDue t -> "the task " + t.task() + " starts";
            case Timer.TaskGoesOn t -> "a task runs its next command";
            case Timer.RecoveryStepLate t -> "a recovery plan step times out";
            case Timer.CopyBegins t -> "the scheduled transfer of " + shipped(state, t.replication()) + " starts";
            case Timer.ShipmentArrives t ->
                switch (t.kind()) {
                    case CHANGES, LAST_CHANGES ->
                        "changes of " + shipped(state, t.replication()) + " reach the replica";
                    case FIRST_COPY -> "initial replication of " + shipped(state, t.replication()) + " completes";
                    case COMPARISON -> "the disk comparison of " + shipped(state, t.replication()) + " completes";
                    case DIFFERENCES -> "resynchronization of " + shipped(state, t.replication()) + " completes";
                };
        };
    }

    private static String shipped(FabricState state, int replication) {
        return state.replicas().get(replication).primary().title();
    }

    private static String moved(FabricState state, int migration) {
        return state.migration(migration).map(m -> m.vm().title()).orElse("the VM");
    }
}
