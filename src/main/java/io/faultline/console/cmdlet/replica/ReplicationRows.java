package io.faultline.console.cmdlet.replica;

import io.faultline.console.Moment;
import io.faultline.console.Reply;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Moments;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.cmdlet.vm.DiskRows;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaServer.AuthorizationEntry;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.ReplicationTally;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.ReplicatedDiskPreconditions;
import io.faultline.replica.ReplicaAuthorization;
import io.faultline.replica.ReplicaCertificates;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.replica.ReplicationCheck;
import io.faultline.replica.ReplicationMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One side of a replication as its host tells it.
final class ReplicationRows {
    private ReplicationRows() {}

    private static void warnOfRetries(Call call, Vm vm, Replication r) {
        if (r.tries() > 0 && r.isPrimary(vm.id()) && r.stateAt(vm.id()) == ReplicationState.REPLICATING) {
            call.diagnose(Reply.RETRY_STATE_WARNING);
        }
    }

    private static Row begin(Kind kind, Call call, Vm vm, Replication r) {
        ReplicationCheck check = ReplicationCheck.of(r, vm.id(), call.now());
        VmId test = r.test();
        DateTime lastReplication = r.seeded() ? Moments.dateTime(call, r.log().arrived()) : null;
        return Row.of(kind)
                .with("VMName", vm.id().title())
                .with("ReplicationState", r.stateAt(vm.id()))
                .with("ReplicationHealth", check.health())
                .with("ReplicationMode", ReplicationMode.of(r, vm.id()).toString())
                .with("ReplicationRelationshipType", "Simple")
                .with("ReplicationHealthDetails", check.reasons())
                .with("LastReplicationTime", lastReplication)
                .with("LastAppliedLogTime", lastReplication)
                .with("PrimaryServerName", qualified(call, server(call.state(), r.primary()), r.primary()))
                .with("ReplicaServerName", qualified(call, replicaServer(call.state(), vm, r), r.replica()))
                .with("ComputerName", vm.owner().name())
                .with("State", r.stateAt(vm.id()))
                .with("Health", check.health())
                .with("Mode", ReplicationMode.of(r, vm.id()).toString())
                .with("ReplicatedDisks", disks(call.state(), vm, r, true))
                .with("VMId", VmNames.guid(vm.id()))
                .with("Name", vm.id().title())
                .with("Id", VmNames.guid(vm.id()))
                .with(
                        "CurrentReplicaServerName",
                        qualified(
                                call,
                                (r.isPrimary(vm.id()) && r.receiver() != null ? r.receiver() : vm.owner()).name(),
                                r.replica()))
                .with("TestVirtualMachine", test == null ? null : test.title())
                .known(VmNames.handle(vm));
    }

    private static List<Row> disks(FabricState state, Vm vm, Replication r, boolean replicated) {
        return VmDrives.of(vm).stream()
                .filter(drive -> ReplicatedDiskPreconditions.isReplicated(r.settings(), drive) == replicated)
                .map(drive -> DiskRows.drive(state, vm, drive))
                .toList();
    }

    /// Windows returns FQDNs.
    private static String qualified(Call call, String name, VmId vm) {
        HostId host = call.state().vm(vm).owner();
        return call.state().isAzure(host) ? name : call.state().directory().fqdn(name, host);
    }

    /// Returns whether a name is the short name or the FQDN of the server or broker that has the VM.
    static boolean isServerOf(FabricState state, String name, VmId vm) {
        String server = server(state, vm);
        return ReplicaReceiver.bare(name).equalsIgnoreCase(server)
                || name.equalsIgnoreCase(
                        state.directory().fqdn(server, state.vm(vm).owner()));
    }

    /// A primary shows the server that it is configured for, wherever the replica is now.
    private static String replicaServer(FabricState state, Vm side, Replication r) {
        String configured = r.settings().server();
        return r.isPrimary(side.id()) && !isServerOf(state, configured, r.replica())
                ? configured.split("\\.", 2)[0]
                : server(state, r.replica());
    }

    /// A cluster is called by its broker.
    private static String server(FabricState state, VmId vm) {
        HostId host = state.vm(vm).owner();
        return state.isNode(host)
                ? state.replicas()
                        .ground()
                        .broker(state.node(host).cluster())
                        .map(ReplicaBroker::name)
                        .orElse(host.name())
                : host.name();
    }

    /// Returns a live object, as Hyper-V does. It stops changing when its VM has left the host or the host is down.
    static Row settings(Call call, Vm vm, Replication r) {
        warnOfRetries(call, vm, r);
        return snapshot(call, vm, r).live(updates(call.detached(), vm.id(), vm.owner()));
    }

    private static Function<Moment, Row> updates(Function<Moment, Call> callAt, VmId id, HostId host) {
        return moment -> moment.state()
                .vmsCalled(id.title())
                .filter(vm -> vm.id().equals(id) && vm.owner().equals(host))
                .filter(_ -> Reachability.reaches(moment.state(), host))
                .findFirst()
                .flatMap(vm -> moment.state().replicas().of(id).map(r -> snapshot(callAt.apply(moment), vm, r)))
                .orElseGet(() -> Row.of(Kind.REPLICATION));
    }

    private static Row snapshot(Call call, Vm vm, Replication r) {
        ReplicationSettings settings = r.settings();
        String primary = server(call.state(), r.primary());
        String replica = replicaServer(call.state(), vm, r);
        boolean https = settings.authentication() == ReplicationAuthentication.CERTIFICATE;
        return begin(Kind.REPLICATION, call, vm, r)
                .with("PrimaryServer", qualified(call, primary, r.primary()))
                .with("ReplicaServer", qualified(call, replica, r.replica()))
                .with("PrimaryShortName", primary)
                .with("ReplicaShortName", replica)
                .with("ReplicaPort", settings.port())
                .with("AuthType", settings.authentication())
                .with("RelationshipType", "Simple")
                .with(Thumbprints.NAME, https ? ReplicaCertificates.thumbprint(call.state(), vm.owner()) : null)
                .with("ReplicationFrequencySec", settings.interval().toSeconds())
                .with("ReplicaServerPort", settings.port())
                .with("AuthenticationType", settings.authentication())
                .with("CompressionEnabled", settings.compressed())
                .with("RecoveryHistory", settings.recoveryHistory())
                .with("VSSSnapshotFrequencyHour", settings.snapshotHours())
                .with("AutoResynchronizeEnabled", settings.resync().enabled())
                .with("AutoResynchronizeIntervalStart", settings.resync().from())
                .with("AutoResynchronizeIntervalEnd", settings.resync().until())
                .with("ExcludedDisks", disks(call.state(), vm, r, false))
                .with("VSSSnapshotReplicationEnabled", settings.snapshotHours() > 0)
                .with("EnableWriteOrderPreservationAcrossDisks", true)
                .with("TrustGroup", trustGroup(call, r))
                .with("FrequencySec", settings.interval().toSeconds());
    }

    /// Of the entry that let its primary in.
    static String trustGroup(Call call, Replication r) {
        FabricState state = call.state();
        Optional<AuthorizationEntry> entry = ReplicaAuthorization.entry(
                state,
                state.vm(r.primary()).owner(),
                state.replicas().ground().server(state.vm(r.replica()).owner()));
        return entry.map(AuthorizationEntry::group).orElse("");
    }

    static Row measured(Call call, Vm vm, Replication r) {
        warnOfRetries(call, vm, r);
        ReplicationTally tally = r.tally();
        int cycles = Math.max(1, tally.cycles());
        Row row = begin(Kind.REPLICATION_MEASURE, call, vm, r)
                .with("PendingReplicationSize", Math.round(r.log().unsent(call.now())))
                .with("AverageReplicationLatency", latency(tally.latencyMicros() / cycles))
                .with("MaximumReplicationLatency", latency(tally.mostLatency()))
                .with("AverageReplicationSize", Math.round(tally.bytes() / cycles))
                .with("MaximumReplicationSize", Math.round(tally.mostBytes()))
                .with("SuccessfulReplicationCount", tally.cycles())
                .with("MissedReplicationCount", tally.missed())
                .with("ReplicationErrors", tally.failures())
                .with("MonitoringStartTime", Moments.dateTime(call, tally.since()))
                .with("MonitoringEndTime", Moments.dateTime(call, call.now()))
                .with("LastTestFailoverInitiatedTime", lastTest(call, tally));
        // Stored, because ConvertTo-Json and Export-Csv include alias properties on Windows.
        return row.with("LReplTime", row.get("LastReplicationTime"))
                .with("PReplSize", row.get("PendingReplicationSize"))
                .with("AvgLatency", row.get("AverageReplicationLatency"))
                .with("AvgReplSize", row.get("AverageReplicationSize"))
                .with("SuccReplCount", tally.cycles());
    }

    private static Duration latency(long micros) {
        return Duration.ofSeconds(Math.round(micros / 1e6));
    }

    private static @Nullable DateTime lastTest(Call call, ReplicationTally tally) {
        return tally.lastTest().equals(SimTime.ZERO) ? null : Moments.dateTime(call, tally.lastTest());
    }
}
