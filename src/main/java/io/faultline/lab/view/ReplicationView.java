package io.faultline.lab.view;

import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.kernel.SimTime;
import io.faultline.replica.ReplicationCheck;
import io.faultline.replica.ReplicationStanding;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The replication of a VM, by the name that its hosts show. Public API of every lab, as [LabView] is.
///
/// @param state          ReplicationState on the primary: `Replicating`, `Suspended`, `WaitingForStartResynchronize`…
/// @param health         ReplicationHealth there: `Normal`, `Warning`, `Critical`
/// @param replicaState   ReplicationState on the replica: `Replicating`, `FailedOverWaitingCompletion`, `FailedOver`…
/// @param replicaHealth  ReplicationHealth there
/// @param from           host of the primary
/// @param to             host of the replica
/// @param interval       seconds between two cycles
/// @param points         recovery points besides the newest
/// @param failedOver     somebody has failed over, and it is not reversed yet
/// @param resyncRequired both sides must be compared
/// @param wouldLose      seconds of writes that would be gone without the primary
/// @param wouldLoseBytes that these are
/// @param lost           seconds of writes that the last failover cost; 0 when it is reversed
/// @param cycles         that arrived since the monitoring interval began or its statistics were reset
/// @param missed         that were late, since then
/// @param changeRate     bytes that the VM writes anew each second; 0 while it does not run
/// @param recoveryHistory number of additional recovery points that the replica is configured to keep
/// @param replica        the key of the replica in `vms`
/// @param hasAllDisks    whether every disk of the primary is replicated to a disk that is at least as large
public record ReplicationView(
        String state,
        String health,
        String replicaState,
        String replicaHealth,
        String from,
        String to,
        long interval,
        long points,
        boolean failedOver,
        boolean resyncRequired,
        double wouldLose,
        double wouldLoseBytes,
        double lost,
        long cycles,
        long missed,
        double changeRate,
        long recoveryHistory,
        boolean primaryOnline,
        boolean replicaOnline,
        boolean testVm,
        String replica,
        boolean hasAllDisks) {

    static Map<String, ReplicationView> all(FabricState state, SimTime now) {
        Map<String, ReplicationView> all = new TreeMap<>();
        for (Replication r : state.replicas().current()) {
            all.put(r.primary().title(), of(state, r, now));
        }
        return all;
    }

    private static ReplicationView of(FabricState state, Replication r, SimTime now) {
        ReplicationStanding standing = ReplicationStanding.of(state, r, now);
        return new ReplicationView(
                r.ends().primary().toString(),
                ReplicationCheck.of(r, r.primary(), now).health().toString(),
                r.ends().replica().toString(),
                ReplicationCheck.of(r, r.replica(), now).health().toString(),
                state.vm(r.primary()).owner().name(),
                state.vm(r.replica()).owner().name(),
                r.settings().interval().toSeconds(),
                r.points().size(),
                r.failover() != null,
                standing.resyncs(),
                standing.lostSeconds(),
                standing.lostBytes(),
                r.failover() == null ? 0 : r.failover().lostMicros() / 1e6,
                r.tally().cycles(),
                r.tally().missed(),
                r.log().rate(),
                r.settings().recoveryHistory(),
                LabView.isOnline(state, state.vm(r.primary())),
                LabView.isOnline(state, state.vm(r.replica())),
                r.test() != null,
                r.replica().name(),
                hasAllDisks(state, r));
    }

    private static boolean hasAllDisks(FabricState state, Replication replication) {
        List<HardDrive> copies = VmDrives.of(state.vm(replication.replica()));
        return VmDrives.of(state.vm(replication.primary())).stream()
                .allMatch(drive -> (drive.implicit()
                                || !replication.settings().excludes(drive.path().file()))
                        && copies.stream().anyMatch(copy -> canHold(copy, drive)));
    }

    private static boolean canHold(HardDrive copy, HardDrive original) {
        return DataDisk.name(copy.path().file())
                        .equalsIgnoreCase(DataDisk.name(original.path().file()))
                && copy.file().bytes() >= original.file().bytes();
    }
}
