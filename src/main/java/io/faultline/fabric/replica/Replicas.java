package io.faultline.fabric.replica;

import io.faultline.fabric.HostId;
import io.faultline.fabric.ListCopies;
import io.faultline.fabric.VmId;
import io.faultline.fabric.state.Residents;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Table;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Hyper-V Replica in this fabric. Most have none.
///
/// @param all     relationships, by their ids from 1 on; those that are over stay, so that ids are places
/// @param sending those that ship something now
/// @param of      id of each VM's relationship, by the VM's index; 0 for none
/// @param recovery plans over them, and their runs
/// @param queues   the relationships by the host of their primary VM
public record Replicas(
        ReplicaGround ground,
        Table<Replication> all,
        List<Integer> sending,
        Table<Integer> of,
        Recovery recovery,
        SendQueues queues) {
    /// Ends the name of the VM of a test failover.
    public static final String TEST_SUFFIX = " - Test";

    public static final Replicas NONE =
            new Replicas(ReplicaGround.NONE, Table.empty(), List.of(), Table.empty(), Recovery.NONE, SendQueues.EMPTY);

    /// Id of the next relationship.
    public int next() {
        return all.size() + 1;
    }

    public Replication get(int id) {
        return all.get(id - 1);
    }

    /// Relationships that are not over.
    public List<Replication> current() {
        return all.stream().filter(replication -> !replication.isOver()).toList();
    }

    /// The relationship of a VM, on whichever side it is; none once it was removed on that side.
    public Optional<Replication> of(VmId vm) {
        int id = vm.index() < of.size() ? of.get(vm.index()) : 0;
        return id == 0 ? Optional.empty() : Optional.of(get(id));
    }

    /// The relationship in which a VM is the primary.
    public Optional<Replication> from(VmId vm) {
        return of(vm).filter(replication -> replication.isPrimary(vm));
    }

    /// Returns whether a VM belongs to a test failover that is in progress.
    public boolean isTestVm(VmId vm) {
        // The suffix spares most VMs the search.
        return vm.title().endsWith(TEST_SUFFIX) && all.stream().anyMatch(replication -> vm.equals(replication.test()));
    }

    public Replicas with(ReplicaGround next) {
        return new Replicas(next, all, sending, of, recovery, queues);
    }

    public Replicas with(Recovery next) {
        return new Replicas(ground, all, sending, of, next, queues);
    }

    /// Adds the next relationship.
    ///
    /// @param primaryHost the owner of its primary VM
    /// @param replicaHost the owner of its replica VM
    public Replicas plus(Replication added, HostId primaryHost, HostId replicaHost) {
        return new Replicas(
                ground,
                all.plus(added.withReceiver(replicaHost)),
                sending(added, false),
                marked(added),
                recovery,
                queues.track(added.primary(), primaryHost)
                        .track(added.replica(), replicaHost)
                        .add(added));
    }

    /// Replaces the one with its id.
    public Replicas with(Replication next) {
        Replication previous = get(next.id());
        return new Replicas(
                ground,
                all.with(next.id() - 1, next),
                sending(next, previous.shipment() != null),
                next.isWhole() && previous.isWhole() ? of : marked(next),
                recovery,
                queues.replace(previous, next));
    }

    /// Records the current owner of a VM.
    public Replicas moved(VmId vm, HostId owner) {
        SendQueues next = queues.move(vm, owner);
        return next == queues ? this : new Replicas(ground, all, sending, of, recovery, next);
    }

    /// Returns the number of shipments that a host is sending.
    public int countSending(HostId host) {
        return queues.of(host).sending().size();
    }

    /// Returns the id of the relationship on a host that has a cycle due and the oldest log.
    public OptionalInt findNextToSend(HostId host, SimTime now, Residents residents) {
        return findNextToSend(host, now, residents, false);
    }

    /// The same, optionally passing over relationships that have no changes to send.
    public OptionalInt findNextToSend(HostId host, SimTime now, Residents residents, boolean skipIdle) {
        for (SendQueues.Entry entry : queues.of(host).waiting()) {
            // The VM of a test failover can be replicated, and is deleted when the test ends.
            if (entry.dueAt() <= now.micros()
                    && of.get(entry.vm()) == entry.replication()
                    && (!skipIdle || get(entry.replication()).log().unsent(now) > 0)
                    && !residents.rows().removed().contains(entry.vm())) {
                return OptionalInt.of(entry.replication());
            }
        }
        return OptionalInt.empty();
    }

    private List<Integer> sending(Replication next, boolean sent) {
        boolean sends = next.shipment() != null;
        if (sent == sends) {
            return sending;
        }
        return sends
                ? ListCopies.inserting(sending, sending.size(), next.id())
                : ListCopies.removing(sending, sending.indexOf(next.id()));
    }

    /// Whoever took one side out of it is free for another.
    private Table<Integer> marked(Replication next) {
        return marked(marked(of, next, next.primary()), next, next.replica());
    }

    private static Table<Integer> marked(Table<Integer> of, Replication next, VmId vm) {
        Table<Integer> now = of;
        while (now.size() <= vm.index()) {
            now = now.plus(0);
        }
        if (next.stateAt(vm) != ReplicationState.DISABLED) {
            return now.with(vm.index(), next.id());
        }
        return now.get(vm.index()) == next.id() ? now.with(vm.index(), 0) : now;
    }
}
