package io.faultline.pool;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What may fail at once from now on. Every loss of a kind is tried against three things that stand apart: where the
/// data is, the votes of the pool, and the votes of its cluster.
///
/// @param loss   of which kind
/// @param tried  how many such losses are possible now
/// @param borne  after how many of them all can still be read that can be read now
/// @param pivot  server that tells which: all are borne that meet it and no others, or the other way round
/// @param harm   what the first one does that is not borne
public record Tolerance(Loss loss, int tried, int borne, Optional<Pivot> pivot, Optional<Harm> harm) {

    public enum Loss {
        DRIVE,
        SERVER,
        SERVER_AND_DRIVE,
        TWO_SERVERS,
        THREE_SERVERS
    }

    /// @param spares losses that meet this server are borne; else they alone are not
    public record Pivot(HostId server, boolean spares) {}

    /// What a loss would end.
    public sealed interface Harm {
        /// Some data of these would have too few good copies.
        record Data(List<VirtualDiskId> disks) implements Harm {}

        /// The pool would have no majority.
        record PoolVotes(int held, int total) implements Harm {}

        /// The cluster would have no majority.
        record ClusterVotes(int held, int total) implements Harm {}
    }

    public boolean isBorne() {
        return borne == tried;
    }

    /// One for each kind of loss that is possible, the smallest first; none while the pool or the cluster is down.
    ///
    /// @param only what is asked about; null for all virtual disks
    public static List<Tolerance> of(FabricState state, StoragePool pool, @Nullable VirtualDiskId only) {
        List<Tolerance> found = new ArrayList<>();
        boolean any =
                state.storage().disks().stream().anyMatch(disk -> disk.pool().equals(pool.id()) && disk.isAttached());
        if (!pool.quorate() || !any) {
            return found;
        }
        Losses losses = new Losses(state, pool, only);
        List<HostId> servers = servers(state, pool);
        for (Loss loss : Loss.values()) {
            Tally tally = new Tally();
            switch (loss) {
                case DRIVE -> losses.drives(List.of(), tally);
                case SERVER -> sets(servers, 1).forEach(set -> losses.servers(set, tally));
                case SERVER_AND_DRIVE -> sets(servers, 1).forEach(set -> losses.drives(set, tally));
                case TWO_SERVERS -> sets(servers, 2).forEach(set -> losses.servers(set, tally));
                case THREE_SERVERS -> sets(servers, 3).forEach(set -> losses.servers(set, tally));
            }
            tally.told(loss, servers).ifPresent(found::add);
        }
        return found;
    }

    /// Returns the result for the simultaneous loss of one or two servers, if the pool has that many left.
    public static Optional<Tolerance> ofServers(FabricState state, StoragePool pool, VirtualDiskId disk, int count) {
        Losses losses = new Losses(state, pool, disk);
        List<HostId> servers = servers(state, pool);
        Tally tally = new Tally();
        sets(servers, count).forEach(set -> losses.servers(set, tally));
        return tally.told(count == 1 ? Loss.SERVER : Loss.TWO_SERVERS, servers);
    }

    /// Those that have drives which are reached.
    private static List<HostId> servers(FabricState state, StoragePool pool) {
        return state.storage().drives().stream()
                .filter(drive -> pool.id().equals(drive.pool()) && drive.isReached())
                .map(Drive::host)
                .distinct()
                .toList();
    }

    private static List<List<HostId>> sets(List<HostId> servers, int size) {
        List<List<HostId>> sets = new ArrayList<>();
        choose(servers, size, 0, new ArrayList<>(), sets);
        return sets;
    }

    private static void choose(List<HostId> servers, int size, int from, List<HostId> begun, List<List<HostId>> sets) {
        if (begun.size() == size) {
            sets.add(List.copyOf(begun));
            return;
        }
        for (int i = from; i < servers.size(); i++) {
            begun.add(servers.get(i));
            choose(servers, size, i + 1, begun, sets);
            begun.removeLast();
        }
    }
}
