package io.faultline.ui.fabric.text;

import io.faultline.eventlog.Level;
import io.faultline.eventlog.ReplicationTrouble;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.ReplicationEvent.TestSwitchSet;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Set;

/// What happened to replicated VMs, in words.
final class ReplicationWords {
    private ReplicationWords() {}

    static String of(ReplicationEvent event) {
        return switch (event) {
            case ReplicaServerSet(var host, var server) ->
                "The Replica settings of " + host + " were set (Replica server: "
                        + (server.enabled() ? "enabled, " + server.authentication() : "disabled")
                        + "; firewall: HTTP " + (server.httpOpen() ? "allowed" : "blocked")
                        + ", HTTPS " + (server.httpsOpen() ? "allowed" : "blocked") + ")";
            case ReplicaBrokerSet(var cluster, var broker, boolean online) ->
                broker + ", the Hyper-V Replica Broker of " + cluster + ", is " + (online ? "online" : "offline");
            case ReplicationEvent.BrokerPermissionSet(var cluster, boolean granted) ->
                cluster + (granted ? " can" : " cannot") + " create a computer account for a Hyper-V Replica Broker";
            case ReplicaBrokerRemoved(var cluster, var broker) -> cluster + " no longer has a Hyper-V Replica Broker";
            case HostCertificateSet(var host, var certificate) ->
                host + " has a certificate for " + certificate.subject();
            case HttpsInspectionSet(boolean on) ->
                on
                        ? "A proxy between the sites is inspecting HTTPS traffic"
                        : "HTTPS inspection between the sites is turned off";
            case TestSwitchSet(var vm, String name) ->
                "Test failovers of " + vm.title() + " will use "
                        + (name.isEmpty() ? "no virtual switch" : "the virtual switch " + name);
            case ReplicatedVmEvent e -> vm(e);
        };
    }

    private static String vm(ReplicatedVmEvent event) {
        String vm = event.vm().title();
        return switch (event) {
            case ReplicationEnabled e -> "Replication of " + vm + " to " + e.host() + " was enabled";
            case ReplicationSettingsSet e -> vm + " has new replication settings";
            case InitialReplicationStarted e ->
                "Initial replication of " + vm + " started: " + Units.size((long) e.bytes())
                        + (e.differences() ? "; only differences are sent" : "");
            case InitialReplicationExported e -> "Initial replication of " + vm + " was exported to external media";
            case InitialReplicationCompleted e -> "Initial replication of " + vm + " completed";
            case InitialReplicationStopped e -> "Initial replication of " + vm + " was canceled";
            case ReplicationCycleStarted e -> "Changes of " + vm + " are being replicated: " + Units.size(e.bytes());
            case ChangesReplicated e ->
                "Changes of " + vm + " were replicated in " + Units.elapsed(Duration.ofMillis(e.latencyMillis()))
                        + (e.point() ? " and saved as a recovery point" : "");
            case ReplicationCycleMissed e -> vm + " missed a replication cycle: the previous cycle has not finished";
            case ReplicationSendFailed e -> summary(e) + ": " + reason(e.reason());
            case ReplicationFailed e -> summary(e) + ": " + reason(e.reason());
            case ReplicationSuspended e -> "Replication of " + vm + " is paused" + side(e.vm(), e.side());
            case ReplicationResumed e -> "Replication of " + vm + " resumed" + side(e.vm(), e.side());
            case ChangeRateSet e ->
                e.bytesPerSecond() > 0
                        ? vm + " writes " + Units.byteRate(e.bytesPerSecond()) + " of changes to replicate"
                        : vm + " stopped writing" + (e.torn() ? "; its replication log was not closed" : "");
            case ResynchronizationRequired e ->
                vm + " requires resynchronization: " + ReplicationTrouble.words(e.reason());
            case ResynchronizationStarted e -> "Resynchronization of " + vm + " started: comparing the disks";
            case DifferencesSending e ->
                "Resynchronization of " + vm + " is sending the differences: " + Units.size(e.bytes());
            case ResynchronizationCompleted e -> vm + " is resynchronized with its replica";
            case ResynchronizationStopped e -> "Resynchronization of " + vm + " was stopped";
            case ReplicationRemoved e -> "Replication of " + vm + " was removed" + side(e.vm(), e.side());
            case ReplicationStatisticsReset e -> "Replication statistics for " + vm + " were reset";
            case FailoverPreparationStarted e -> "A planned failover of " + vm + " is being prepared";
            case LastChangesSending e ->
                "The final changes of " + vm + " are being replicated: " + Units.size(e.bytes());
            case FailoverPrepared e -> vm + " is prepared for planned failover: all changes are replicated";
            case ReplicaFailoverStarted e ->
                vm + " failed over to its replica: "
                        + (e.lostMillis() == 0 ? "no data was lost" : "the writes after the recovery point were lost");
            case ReplicaFailoverCancelled e -> "The failover of " + vm + " was canceled" + side(e.vm(), e.side());
            case ReplicaFailoverCompleted e -> "The failover of " + vm + " was completed and can no longer be canceled";
            case TestFailoverStarted e -> e.test().title() + " was created for a test failover on " + e.host();
            case TestFailoverEnded e -> e.test().title() + " was deleted";
            case PrimaryBecameReplica e ->
                vm + " is marked as a replica and is waiting for replication from the other server";
            case ReplicationReversed e -> "Replication was reversed: " + vm + " is now the primary";
            case TwoPrimariesRun e -> vm + " is running on both servers (split-brain): their data is diverging";
        };
    }

    private static String side(VmId primary, VmId side) {
        return primary.equals(side) ? "" : " on the Replica server";
    }

    static Set<Thing> concerns(ReplicationEvent event) {
        return switch (event) {
            case ReplicaServerSet e -> Set.of(new Thing("host", e.host().name()));
            case HostCertificateSet e -> Set.of(new Thing("host", e.host().name()));
            case ReplicationEnabled e -> both(e.vm(), e.replica());
            case ReplicaFailoverStarted e -> both(e.vm(), e.replica());
            case ReplicaFailoverCompleted e -> both(e.vm(), e.replica());
            case ReplicationReversed e -> both(e.vm(), e.replica());
            case TwoPrimariesRun e -> both(e.vm(), e.replica());
            case ReplicationSuspended e -> both(e.vm(), e.side());
            case ReplicationResumed e -> both(e.vm(), e.side());
            case TestSwitchSet e -> Set.of(vm(e.vm()));
            case ReplicatedVmEvent e -> Set.of(vm(e.vm()));
            default -> Set.of();
        };
    }

    private static Set<Thing> both(VmId one, VmId other) {
        return one.equals(other) ? Set.of(vm(one)) : Set.of(vm(one), vm(other));
    }

    private static Thing vm(VmId vm) {
        return new Thing("vm", vm.name());
    }

    static Level level(ReplicationEvent event) {
        return switch (event) {
            case TwoPrimariesRun e -> Level.CRITICAL;
            case ReplicationFailed e -> Level.ERROR;
            case ReplicationSendFailed e -> Level.ERROR;
            case ResynchronizationRequired e -> Level.ERROR;
            case ReplicationCycleMissed e -> Level.WARNING;
            case ReplicaFailoverStarted e when e.lostMillis() > 0 -> Level.WARNING;
            default -> Level.INFORMATION;
        };
    }

    static String summary(ReplicationSendFailed event) {
        return "Changes of " + event.vm().title() + " could not be replicated";
    }

    static String summary(ReplicationFailed event) {
        return "Replication of " + event.vm().title() + " stopped";
    }

    /// `NotReached` is also recorded when the primary server itself fails.
    static String reason(String code) {
        return code.equals("NotReached")
                ? "the connection between the servers is down"
                : ReplicationTrouble.words(code);
    }
}
