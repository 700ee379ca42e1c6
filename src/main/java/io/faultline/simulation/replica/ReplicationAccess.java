package io.faultline.simulation.replica;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NameDirectory;
import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.replica.ReplicaPath;
import io.faultline.replica.ReplicaReceiver;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Decides whether replication can read the primary's files, reach the Replica server and write the replica's files.
///
/// An instance remembers what it found intact, because thousands of transfers share a few hosts and volumes. Use it
/// only while no host, link or volume changes.
final class ReplicationAccess {
    private final FabricState state;
    private final BitSet intactPaths = new BitSet();
    private final BitSet accessibleVolumes = new BitSet();

    ReplicationAccess(FabricState state) {
        this.state = state;
    }

    /// Returns why no data can be transferred, as the reason of a `ReplicationSendFailed` event.
    Optional<String> findObstacle(Replication replication) {
        Vm primary = state.vm(replication.primary());
        Vm replica = state.vm(replication.replica());
        if (!hasPath(primary.owner(), replica.owner())) {
            return Optional.of(state.host(replica.owner()).isRunning() ? "NotReached" : "HostNotRunning");
        }
        return findLostReplica(replication).or(() -> findStorageObstacle(primary, replica));
    }

    /// A primary finds a replica that has moved only through the configured name (ledger `replica.moves`).
    Optional<String> findLostReplica(Replication replication) {
        HostId host = state.vm(replication.replica()).owner();
        if (host.equals(replication.receiver())) {
            return Optional.empty();
        }
        String server = replication.settings().server();
        List<HostId> named = ReplicaReceiver.named(state, server);
        boolean brokered = NameDirectory.findNetworkName(state, server).orElse(null) instanceof Computer.Broker broker
                && state.cluster(broker.cluster()).nodes().contains(host);
        return named.isEmpty()
                ? Optional.of("BrokerOffline")
                : brokered || named.contains(host) ? Optional.empty() : Optional.of("ReplicaMoved");
    }

    /// Records a failure if an idle relationship has lost its storage, which no transfer would detect.
    static void checkIdle(Replication replication, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        if (replication.isWhole() && replication.failover() == null && replication.shipment() == null) {
            var access = new ReplicationAccess(state);
            access.findStorageObstacle(state.vm(replication.primary()), state.vm(replication.replica()))
                    .or(() -> access.findLostReplica(replication))
                    .ifPresent(reason -> ReplicationCycles.failed(replication, reason, turn));
        }
    }

    private Optional<String> findStorageObstacle(Vm primary, Vm replica) {
        if (!hasFiles(primary)) {
            return Optional.of("PrimaryStorageUnavailable");
        }
        return hasFiles(replica) ? Optional.empty() : Optional.of("ReplicaStorageUnavailable");
    }

    /// Returns whether a transfer can start. Otherwise, records the failure and schedules a retry.
    static boolean checkTransfer(Replication replication, Turn<FabricState, Event, Timer> turn) {
        Optional<String> obstacle = new ReplicationAccess(turn.state()).findObstacle(replication);
        obstacle.ifPresent(reason -> ReplicationCycles.failed(replication, reason, turn));
        return obstacle.isEmpty();
    }

    /// Returns whether the host of a VM can access its files, and refuses the command otherwise.
    static boolean checkFiles(VmId vm, Turn<FabricState, Event, Timer> turn) {
        Optional<Refusal> refusal = StorageAccess.checkFiles(
                        turn.state(), turn.state().vm(vm))
                .or(() -> VhdPreconditions.present(turn.state().vm(vm)));
        refusal.ifPresent(error -> refuse(turn, vm, List.of(error)));
        return refusal.isEmpty();
    }

    private boolean hasPath(HostId from, HostId to) {
        int key = from.index() * state.hosts().size() + to.index();
        if (!intactPaths.get(key) && ReplicaPath.of(state, from, to).length > 0) {
            intactPaths.set(key);
        }
        return intactPaths.get(key);
    }

    private boolean hasFiles(Vm vm) {
        if (vm.spec().disks().isSpread()) {
            return StorageAccess.has(state, vm, vm.owner());
        }
        int key = vm.spec().volume().index() * state.hosts().size() + vm.owner().index();
        if (!accessibleVolumes.get(key) && StorageAccess.has(state, vm, vm.owner())) {
            accessibleVolumes.set(key);
        }
        return accessibleVolumes.get(key);
    }
}
