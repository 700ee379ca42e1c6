package io.faultline.planning.whatif.quorum;

import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A cluster as it was entered, with defaults for what was omitted. Nodes have indexes from 0, room A first.
///
/// @param nodesB           0 for a cluster in one room
/// @param witnessLocation  `THIRD` for a cloud witness and without a witness; that of its SAN for a disk witness
/// @param resiliency       of the volumes, with Storage Spaces Direct
/// @param nonVoting        the nodes with a NodeWeight of 0, in order
public record QuorumCase(
        int nodesA,
        int nodesB,
        Optional<Witness.Kind> witness,
        WitnessLocation witnessLocation,
        Storage storage,
        Resiliency resiliency,
        WindowsVersion windows,
        Optional<Room> preferredSite,
        List<Integer> nonVoting) {

    /// Where a witness is.
    public enum WitnessLocation {
        ROOM_A,
        ROOM_B,
        /// Outside both rooms, with its own path from each.
        THIRD,
        /// On the first node or in one of its VMs. It fails with that node.
        CLUSTER;

        public Optional<Room> room() {
            return switch (this) {
                case ROOM_A, CLUSTER -> Optional.of(Room.A);
                case ROOM_B -> Optional.of(Room.B);
                case THIRD -> Optional.empty();
            };
        }
    }

    /// Where the disks of the VMs are. The SAN of a cluster in one room is in room A.
    public enum Storage {
        SAN_ROOM_A,
        SAN_ROOM_B,
        /// Replicated synchronously, with automatic failover.
        SAN_BOTH,
        /// One pool on all nodes.
        S2D;

        public boolean hasSanIn(Room room) {
            return this == SAN_BOTH || this == (room == Room.A ? SAN_ROOM_A : SAN_ROOM_B);
        }
    }

    /// Returns `HV01` for the index 0.
    public static String nodeName(int node) {
        return (node < 9 ? "HV0" : "HV") + (node + 1);
    }

    public int nodes() {
        return nodesA + nodesB;
    }

    public boolean hasTwoRooms() {
        return nodesB > 0;
    }

    public List<Room> rooms() {
        return hasTwoRooms() ? List.of(Room.A, Room.B) : List.of(Room.A);
    }

    public Room roomOf(int node) {
        return node < nodesA ? Room.A : Room.B;
    }

    public List<Integer> nodesIn(Room room) {
        return IntStream.range(0, nodes())
                .filter(node -> roomOf(node) == room)
                .boxed()
                .toList();
    }

    /// Returns the nodes on each side of a failed link: the rooms, or the halves of a cluster in one room.
    List<List<Integer>> sidesOfLink() {
        int split = hasTwoRooms() ? nodesA : Math.ceilDiv(nodesA, 2);
        return List.of(
                IntStream.range(0, split).boxed().toList(),
                IntStream.range(split, nodes()).boxed().toList());
    }

    /// Returns whether a node has a NodeWeight of 1.
    public boolean mayVote(int node) {
        return !nonVoting.contains(node);
    }

    public List<Integer> votersIn(Room room) {
        return nodesIn(room).stream().filter(this::mayVote).toList();
    }

    /// Returns the nodes by which the larger of two rooms exceeds the other.
    public List<Integer> surplusNodes() {
        return hasTwoRooms() ? surplusNodes(nodesA, nodesB) : List.of();
    }

    static List<Integer> surplusNodes(int nodesA, int nodesB) {
        return (nodesA > nodesB ? IntStream.range(nodesB, nodesA) : IntStream.range(2 * nodesA, nodesA + nodesB))
                .boxed()
                .toList();
    }

    public boolean isPooled() {
        return storage == Storage.S2D;
    }

    /// Returns whether the pool places its copies by room, which needs equal rooms and Windows Server 2025.
    public boolean isCampus() {
        return isPooled() && nodesA == nodesB && windows.isAtLeast(WindowsVersion.WS2025);
    }

    /// Returns whether each room has half of the copies. Other volumes need more than two racks, and are spread by
    /// server.
    public boolean mirrorsAcrossRooms() {
        return isCampus()
                && (resiliency == Resiliency.TWO_WAY_MIRROR
                        || resiliency == Resiliency.FOUR_COPY_MIRROR
                        || resiliency.isNested());
    }

    public boolean has(FailureStep.Part part) {
        return switch (part.kind()) {
            case ROOM -> rooms().contains(part.room());
            case NODE -> part.index() < nodes();
            case LINK -> hasTwoRooms();
            case WITNESS -> witness.isPresent();
        };
    }

    public QuorumCase withWitness(Optional<Witness.Kind> kind, WitnessLocation location) {
        return new QuorumCase(nodesA, nodesB, kind, location, storage, resiliency, windows, preferredSite, nonVoting);
    }

    public QuorumCase withStorage(Storage other) {
        return new QuorumCase(
                nodesA, nodesB, witness, witnessLocation, other, resiliency, windows, preferredSite, nonVoting);
    }

    public QuorumCase withResiliency(Resiliency type) {
        return new QuorumCase(
                nodesA, nodesB, witness, witnessLocation, storage, type, windows, preferredSite, nonVoting);
    }

    public QuorumCase withNonVoting(List<Integer> others) {
        return new QuorumCase(
                nodesA, nodesB, witness, witnessLocation, storage, resiliency, windows, preferredSite, others);
    }
}
