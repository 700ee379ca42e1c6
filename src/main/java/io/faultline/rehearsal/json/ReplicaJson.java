package io.faultline.rehearsal.json;

import io.faultline.fabric.VmId;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.replica.ReplicaFailover;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.replica.ReplicationCheck;
import io.faultline.replica.ReplicationStanding;
import tools.jackson.databind.node.ObjectNode;

/// What belongs to Hyper-V Replica, as JSON, with Microsoft's names of properties.
final class ReplicaJson {
    private ReplicaJson() {}

    /// Both sides of one, as they are at the end of a run.
    static ObjectNode replication(FabricState state, Replication r, SimTime now) {
        ReplicationStanding standing = ReplicationStanding.of(state, r, now);
        ReplicaFailover failover = r.failover();
        ObjectNode node = Json.object()
                .put("vm", r.primary().name())
                .put("replica", r.replica().name())
                .put("primaryServer", state.vm(r.primary()).owner().name())
                .put("replicaServer", state.vm(r.replica()).owner().name());
        node.set("primary", side(r, r.primary(), now));
        node.set("secondary", side(r, r.replica(), now));
        node.set("settings", settings(r.settings()));
        node.put("recovery_points", r.points().size())
                .put("resync_required", standing.resyncs())
                .set("replica_disk_gb", Json.of(standing.diskBytes() / (double) (1L << 30)));
        node.put("failover_ip_applied", standing.addressGiven());
        node.set("would_lose_s", Json.of(Math.round(standing.lostSeconds() * 1e3) / 1e3));
        node.put("would_lose_bytes", Math.round(standing.lostBytes()));
        node.set("data_loss_s", failover == null ? Json.of(null) : Json.of(failover.lostMicros() / 1e6));
        node.set("data_loss_bytes", failover == null ? Json.of(null) : Json.of(Math.round(failover.lostBytes())));
        return node;
    }

    private static ObjectNode side(Replication r, VmId vm, SimTime now) {
        ReplicationCheck check = ReplicationCheck.of(r, vm, now);
        ObjectNode node = Json.object()
                .put("ReplicationState", r.stateAt(vm).toString())
                .put("ReplicationHealth", check.health().toString());
        return node.set("ReplicationHealthDetails", Json.of(check.reasons()));
    }

    /// With the host that it is about.
    static ObjectNode named(ReplicaServer server) {
        return Json.object().put("name", server.host().name()).setAll(server(server));
    }

    static ObjectNode server(ReplicaServer server) {
        ObjectNode node = Json.object()
                .put("ReplicationEnabled", server.enabled())
                .put("AllowedAuthenticationType", server.authentication().toString())
                .put("KerberosAuthenticationPort", server.httpPort())
                .put("CertificateAuthenticationPort", server.httpsPort())
                .put("ReplicationAllowedFromAnyServer", server.anyServer());
        node.set("DefaultStorageLocation", Json.of(server.storage()));
        node.set(
                "AuthorizationEntries",
                Json.of(server.entries().stream()
                        .map(ReplicaServer.AuthorizationEntry::primary)
                        .toList()));
        return node.put("httpListenerOpen", server.httpOpen())
                .put("httpsListenerOpen", server.httpsOpen())
                .put("MonitoringIntervalMinutes", server.monitoring().minutes())
                .put("MonitoringStartTime", server.monitoring().start().toString());
    }

    static ObjectNode settings(ReplicationSettings settings) {
        ObjectNode node = Json.object()
                .put("ReplicaServerName", settings.server())
                .put("ReplicaServerPort", settings.port())
                .put("AuthenticationType", settings.authentication().toString())
                .put("CompressionEnabled", settings.compressed())
                .put("ReplicationInterval", settings.interval().toSeconds())
                .put("RecoveryHistory", settings.recoveryHistory())
                .put("ApplicationConsistentSnapshotInterval", settings.snapshotHours())
                .put("AutoResynchronizeEnabled", settings.resync().enabled())
                .put("AutoResynchronizeIntervalStart", settings.resync().from().toString())
                .put("AutoResynchronizeIntervalEnd", settings.resync().until().toString());
        return node.set("ExcludedDisks", Json.of(settings.excluded()));
    }

    static ObjectNode certificate(HostCertificate certificate) {
        return Json.object()
                .put("subject", certificate.subject())
                .put("flaw", certificate.flaw().toString());
    }
}
