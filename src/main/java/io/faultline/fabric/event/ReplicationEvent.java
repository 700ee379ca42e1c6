package io.faultline.fabric.event;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.kernel.Aside;
import io.faultline.kernel.SimTime;

/// What happens to replicated VMs, and to what they need. `replication` is the number of the relationship, `vm` its
/// primary at that moment, unless told.
public sealed interface ReplicationEvent extends Event {

    /// What happens to one relationship.
    sealed interface ReplicatedVmEvent extends ReplicationEvent {
        int replication();

        VmId vm();
    }

    record ReplicaServerSet(HostId host, ReplicaServer server) implements ReplicationEvent {}

    record ReplicaBrokerSet(ClusterId cluster, String broker, boolean online) implements ReplicationEvent {}

    record ReplicaBrokerRemoved(ClusterId cluster, String broker) implements ReplicationEvent {}

    /// A cluster that has no broker lost or regained the permission to create the computer account for one.
    record BrokerPermissionSet(ClusterId cluster, boolean granted) implements ReplicationEvent {}

    /// A certificate of a host, or a proxy on the way, is another one now.
    record HostCertificateSet(HostId host, HostCertificate certificate) implements ReplicationEvent {}

    record HttpsInspectionSet(boolean on) implements ReplicationEvent {}

    /// The VM of the next test failover of `vm` will be connected to this virtual switch.
    ///
    /// @param switchName empty for none
    record TestSwitchSet(VmId vm, String switchName) implements ReplicationEvent {}

    /// Both sides know of each other; nothing is copied yet.
    record ReplicationEnabled(
            int replication, VmId vm, VmId replica, HostId host, VolumeId volume, ReplicationSettings settings)
            implements ReplicatedVmEvent {}

    record ReplicationSettingsSet(int replication, VmId vm, ReplicationSettings settings)
            implements ReplicatedVmEvent {}

    /// @param differences the replica has disks already, and only what differs is copied
    record InitialReplicationStarted(int replication, VmId vm, double bytes, long flow, boolean differences)
            implements ReplicatedVmEvent {}

    /// The first copy goes to a drive, and waits there for somebody to take it to the replica.
    record InitialReplicationExported(int replication, VmId vm) implements ReplicatedVmEvent {}

    record InitialReplicationCompleted(int replication, VmId vm) implements ReplicatedVmEvent {}

    record InitialReplicationStopped(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// A cycle begins to ship what the VM has written.
    record ReplicationCycleStarted(int replication, VmId vm, double bytes, long flow) implements ReplicatedVmEvent {}

    /// The replica has it.
    ///
    /// @param point     a recovery point was made of it
    /// @param consistent the applications had written down everything
    record ChangesReplicated(
            int replication, VmId vm, double bytes, long latencyMillis, boolean point, boolean consistent)
            implements ReplicatedVmEvent {}

    /// A cycle is due, and the changes of the one before have not arrived.
    record ReplicationCycleMissed(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// Changes could not be sent; it tries again (32022, 32315).
    ///
    /// @param reason `HostNotRunning`, `NotReached`, `ReplicaSuspended`, `PrimaryStorageUnavailable`,
    ///     `ReplicaStorageUnavailable`; `ReplicaMoved` or `BrokerOffline` if the replica is not found
    record ReplicationSendFailed(int replication, VmId vm, String reason, int tries) implements ReplicatedVmEvent {}

    /// It stopped for a reason that does not go away by itself (32086).
    record ReplicationFailed(int replication, VmId vm, String reason) implements ReplicatedVmEvent {}

    /// @param side VM whose host paused it: the primary or the replica
    /// @param remainingBytes what an interrupted resynchronization still had to compare or send; otherwise 0
    record ReplicationSuspended(
            int replication, VmId vm, VmId side, @Aside double remainingBytes) implements ReplicatedVmEvent {}

    record ReplicationResumed(int replication, VmId vm, VmId side) implements ReplicatedVmEvent {}

    /// A VM writes to its disks at another rate, or no more.
    ///
    /// @param torn its host died meanwhile, and the log was not closed
    record ChangeRateSet(int replication, VmId vm, double bytesPerSecond, boolean torn) implements ReplicatedVmEvent {}

    /// Nobody knows any more what differs.
    ///
    /// @param reason `LogNotClosed`, `LogTooLarge`, `DiskChanged`, `Asked`
    record ResynchronizationRequired(int replication, VmId vm, String reason) implements ReplicatedVmEvent {}

    /// Both sides read their disks (29242).
    record ResynchronizationStarted(int replication, VmId vm, double bytes, long flow) implements ReplicatedVmEvent {}

    /// What differs is being sent.
    record DifferencesSending(int replication, VmId vm, double bytes, long flow) implements ReplicatedVmEvent {}

    /// Both sides are alike (29244).
    record ResynchronizationCompleted(int replication, VmId vm) implements ReplicatedVmEvent {}

    record ResynchronizationStopped(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// @param side VM whose host does not know of it any more
    record ReplicationRemoved(int replication, VmId vm, VmId side) implements ReplicatedVmEvent {}

    record ReplicationStatisticsReset(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// Somebody wants a planned failover: it waits until the VM is off and its last changes have arrived.
    record FailoverPreparationStarted(int replication, VmId vm) implements ReplicatedVmEvent {}

    record LastChangesSending(int replication, VmId vm, double bytes, long flow) implements ReplicatedVmEvent {}

    record FailoverPrepared(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// @param replica   brought to `point`, and may be started
    /// @param lostMillis acknowledged writes of so much time are lost
    record ReplicaFailoverStarted(
            int replication, VmId vm, VmId replica, SimTime point, boolean planned, long lostMillis, double lostBytes)
            implements ReplicatedVmEvent {}

    /// @param side VM on whose host it was taken back
    record ReplicaFailoverCancelled(int replication, VmId vm, VmId side) implements ReplicatedVmEvent {}

    record ReplicaFailoverCompleted(int replication, VmId vm, VmId replica) implements ReplicatedVmEvent {}

    /// A copy of the replica that nobody works with.
    record TestFailoverStarted(int replication, VmId vm, VmId test, HostId host, SimTime point)
            implements ReplicatedVmEvent {}

    record TestFailoverEnded(int replication, VmId vm, VmId test) implements ReplicatedVmEvent {}

    /// The old primary takes what the other side ships, as soon as that is reversed.
    record PrimaryBecameReplica(int replication, VmId vm) implements ReplicatedVmEvent {}

    /// Changes go the other way.
    ///
    /// @param vm      the primary from now on
    /// @param planned both sides are alike, and it goes on at once
    record ReplicationReversed(int replication, VmId vm, VmId replica, ReplicationSettings settings, boolean planned)
            implements ReplicatedVmEvent {}

    /// The VM runs at both places, and each writes what the other does not have.
    record TwoPrimariesRun(int replication, VmId vm, VmId replica) implements ReplicatedVmEvent {}
}
