package io.faultline.advisor.drools;

import io.faultline.fabric.DriveId;
import io.faultline.fabric.Edition;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.kernel.SimTime;
import io.faultline.pool.DiskHealth;
import io.faultline.pool.DiskStatus;
import io.faultline.pool.DriveStatus;
import io.faultline.pool.PoolQuorum;
import io.faultline.pool.PoolSpace;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// The storage pool of a running cluster as facts, by the questions that the simulation asks.
record PoolFacts(FabricState state, Cluster cluster, StoragePool pool, List<Drive> drives, List<VirtualDisk> disks) {

    private static final long BITS = 8;

    static void add(FabricState state, Cluster cluster, List<Fact> facts) {
        state.storage()
                .poolOf(cluster.id())
                .ifPresentOrElse(pool -> of(state, cluster, pool).addTo(facts), () -> loose(state, cluster, facts));
    }

    private static PoolFacts of(FabricState state, Cluster cluster, StoragePool pool) {
        return new PoolFacts(
                state,
                cluster,
                pool,
                state.storage().drives().stream()
                        .filter(drive -> pool.id().equals(drive.pool()))
                        .toList(),
                state.storage().disks().stream()
                        .filter(disk -> disk.pool().equals(pool.id()))
                        .toList());
    }

    private static void loose(FabricState state, Cluster cluster, List<Fact> facts) {
        int drives = (int) state.storage().drives().stream()
                .filter(drive -> cluster.nodes().contains(drive.host()))
                .count();
        if (drives > 0) {
            String standard = cluster.nodes().stream()
                    .filter(node -> state.host(node).software().edition() == Edition.STANDARD)
                    .map(HostId::toString)
                    .collect(Collectors.joining(", "));
            facts.add(new LooseDrives(cluster.id().toString(), drives, standard));
        }
    }

    private void addTo(List<Fact> facts) {
        List<HostId> servers = drives.stream().map(Drive::host).distinct().toList();
        facts.add(now(servers));
        facts.add(fill());
        disks.forEach(disk -> facts.add(volume(disk)));
        drives.stream()
                .map(drive -> new PoolDrive(
                        drive.id().toString(),
                        drive.host().toString(),
                        DriveStatus.of(state, drive).toString()))
                .filter(drive -> !drive.status().equals(DriveStatus.OK.toString()))
                .forEach(facts::add);
        long most = servers.stream().mapToLong(this::bytes).max().orElse(0);
        servers.forEach(server -> facts.add(server(server, most)));
        servers.stream()
                .filter(state::isMember)
                .min(Comparator.comparingDouble(this::speed))
                .ifPresent(node ->
                        facts.add(new PoolWire(node.toString(), servers.size(), (long) speed(node) * BITS, most)));
    }

    private PoolNow now(List<HostId> servers) {
        PoolQuorum quorum = PoolQuorum.of(state, pool);
        HostId worst =
                servers.stream().min(Comparator.comparingInt(this::heldWithout)).orElseThrow();
        return new PoolNow(
                cluster.id().toString(),
                pool.quorate(),
                quorum.held(),
                quorum.needed(),
                heldWithout(worst),
                worst.toString(),
                disks.size(),
                servers.size(),
                cluster.version().isAtLeast(WindowsVersion.WS2019));
    }

    private int heldWithout(HostId lost) {
        List<DriveId> gone = drives.stream()
                .filter(drive -> drive.host().equals(lost))
                .map(Drive::id)
                .toList();
        FabricState after = state.withStorage(state.storage().withDrives(gone, drive -> drive.withLost(SimTime.ZERO)));
        return PoolQuorum.of(after, pool).held();
    }

    private PoolFill fill() {
        PoolSpace space = PoolSpace.of(state, pool.id());
        long promised =
                disks.stream().mapToLong(disk -> disk.layout().footprintBytes()).sum();
        return new PoolFill(
                cluster.id().toString(), space.rawBytes(), space.freeBytes(), space.reserveBytes(), promised);
    }

    private PoolVolume volume(VirtualDisk disk) {
        return new PoolVolume(
                disk.volume().toString(),
                cluster.id().toString(),
                disk.resiliency().toString(),
                DiskStatus.of(state, disk).toString(),
                disk.isAttached(),
                DiskHealth.of(state, disk).data().spare(),
                disk.health().cramped());
    }

    private PoolServer server(HostId server, long most) {
        List<Drive> own =
                drives.stream().filter(drive -> drive.host().equals(server)).toList();
        return new PoolServer(
                server.toString(),
                bytes(server),
                most,
                (int) own.stream().filter(drive -> !drive.isCapacity()).count(),
                own.stream().allMatch(drive -> drive.contact().maintenance()),
                is(server, NodeState.UP),
                is(server, NodeState.PAUSED),
                (int) state.storage().jobs().stream()
                        .filter(job -> job.isUnderWay()
                                && disks.stream().anyMatch(disk -> disk.id().equals(job.disk())))
                        .count());
    }

    private boolean is(HostId server, NodeState asked) {
        return state.isNode(server) && state.node(server).state() == asked;
    }

    private long bytes(HostId server) {
        return drives.stream()
                .filter(drive -> drive.isCapacity() && drive.host().equals(server))
                .mapToLong(drive -> drive.model().sizeBytes())
                .sum();
    }

    private double speed(HostId node) {
        return state.host(node).nics().stream()
                .filter(nic -> state.network(nic.network(), node).usedByCluster())
                .mapToDouble(Nic::bytesPerSecond)
                .max()
                .orElse(0);
    }
}
