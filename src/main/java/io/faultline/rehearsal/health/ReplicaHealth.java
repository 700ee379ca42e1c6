package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CERTIFICATE;
import static io.faultline.lab.health.HealthFact.HOST_STORAGE;
import static io.faultline.lab.health.HealthFact.REPLICATION;
import static io.faultline.lab.health.HealthFact.REPLICATION_ENCRYPTION;
import static io.faultline.lab.health.HealthFact.REPLICATION_HEALTH;
import static io.faultline.lab.health.HealthFact.REPLICATION_SETTINGS;
import static io.faultline.lab.health.HealthFact.REPLICA_SERVER;
import static io.faultline.lab.health.HealthFact.TEST_FAILOVER;
import static io.faultline.lab.health.HealthFact.VM_CLUSTERED;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_DISKS;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;
import static io.faultline.lab.health.HealthFact.VOLUME;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.ReplicatedDiskPreconditions;
import io.faultline.replica.ReplicaCertificates;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.replica.ReplicationCheck;
import io.faultline.replica.ReplicationHealth;
import java.util.List;
import java.util.stream.Stream;

/// Reads the replication of a VM, and the settings of a Replica server.
final class ReplicaHealth {
    private ReplicaHealth() {}

    static void read(FabricState state, SimTime now, VmFamily family, List<HealthReading> target) {
        var readings = new ObjectReadings(
                        target, family.original().index(), family.original().title())
                .causedBy(VM_DATA);
        Replication replication =
                family.replication().filter(Replication::isWhole).orElse(null);
        readings.option(REPLICATION, replication != null, "%s {is|are} not replicated.");
        if (replication == null) {
            return;
        }
        List<ReplicationState> ends =
                List.of(replication.ends().primary(), replication.ends().replica());
        readings.condition(REPLICATION, !ends.contains(ReplicationState.SUSPENDED), "Replication of %s is paused.");
        readings.condition(
                REPLICATION,
                replication.failover() == null && !ends.contains(ReplicationState.PREPARED_FOR_FAILOVER),
                "A failover of %s was started, and replication was not reversed.");
        readings.condition(TEST_FAILOVER, replication.test() == null, "The test failover of %s was not cleaned up.");
        // Statistics of missed cycles describe the past, so only the present state counts.
        boolean current = ends.stream().allMatch(ReplicationState.REPLICATING::equals)
                && ReplicationCheck.of(replication, replication.primary(), now).health() != ReplicationHealth.CRITICAL;
        readings.causedByOutageOr(REPLICATION, REPLICA_SERVER, CERTIFICATE, HOST_STORAGE, VOLUME, VM_DISKS, VM_ONLINE)
                .add(
                        REPLICATION_HEALTH,
                        "",
                        current ? 1 : 0,
                        HealthReading.Scale.CONDITION,
                        describeStop(state, replication));

        ReplicationSettings settings = replication.settings();
        readings.add(
                REPLICATION_SETTINGS,
                "interval",
                -settings.intervalMillis(),
                HealthReading.Scale.AMOUNT,
                "%s {is|are} replicated only every " + settings.interval().toSeconds()
                        + " seconds, less often than at the start.");
        readings.amount(
                REPLICATION_SETTINGS,
                settings.recoveryHistory(),
                "%s {has|have} fewer recovery points than at the start.");
        readings.amount(
                REPLICATION_SETTINGS,
                VmDrives.of(state.vm(replication.primary())).stream()
                        .filter(drive -> ReplicatedDiskPreconditions.isReplicated(settings, drive))
                        .count(),
                "Fewer disks of %s are replicated than at the start.");
        readings.option(
                REPLICATION_ENCRYPTION,
                settings.authentication() == ReplicationAuthentication.CERTIFICATE,
                "Replication of %s is not encrypted.");
        readings.amount(
                REPLICATION_SETTINGS,
                Integer.signum(settings.snapshotHours()),
                "%s {has|have} no application-consistent recovery points.");
        Vm replica = state.vm(replication.replica());
        if (state.isNode(replica.owner())) {
            readings.causedBy(REPLICA_SERVER)
                    .condition(VM_CLUSTERED, replica.isClustered(), "The replica of %s is not clustered.");
        }
    }

    private static String describeStop(FabricState state, Replication replication) {
        if (replication.ends().primary() == ReplicationState.READY_FOR_INITIAL_REPLICATION) {
            return "Initial replication of %s was not started.";
        }
        return "Replication of %s has stopped, or stops within an hour."
                + ReplicaReceiver.refusal(
                                state,
                                state.vm(replication.primary()).owner(),
                                state.vm(replication.replica()).owner(),
                                replication.settings())
                        .map(refusal -> " " + refusal.text())
                        .orElse("");
    }

    static void readServer(FabricState state, HostId host, ObjectReadings readings) {
        ReplicaServer server = state.replicas().ground().server(host);
        readings.option(REPLICA_SERVER, server.enabled(), "%s {is|are} not enabled as a Replica server.");
        if (server.enabled()) {
            if (state.isNode(host)) {
                Stream<VolumeId> locations = server.anyServer()
                        ? Stream.ofNullable(server.storage())
                        : server.entries().stream().flatMap(entry -> Stream.ofNullable(entry.storage()));
                readings.condition(
                        REPLICA_SERVER,
                        locations.map(state::volume).allMatch(volume -> volume.cluster() != null || volume.share()),
                        "Replicas on %s are stored on a local disk, so they cannot fail over within the cluster.");
            }
            readings.option(
                    REPLICA_SERVER,
                    new HostFirewall(state, server.host()).allowsReplication(false)
                            || new HostFirewall(state, server.host()).allowsReplication(true),
                    "The firewall of %s blocks replication.");
            readings.option(
                    REPLICA_SERVER,
                    server.anyServer() || !server.entries().isEmpty(),
                    "No server is authorized to replicate to %s.");
            readings.amount(
                    REPLICA_SERVER,
                    server.anyServer()
                                    || server.entries().stream()
                                            .anyMatch(entry -> entry.primary().equals("*"))
                            ? 0
                            : 1,
                    "Any server can now replicate to %s.");
        }
        readings.option(
                CERTIFICATE,
                ReplicaCertificates.of(state, host).flaw() == HostCertificate.Flaw.NONE,
                "The replication certificate of %s is not valid.");
    }
}
