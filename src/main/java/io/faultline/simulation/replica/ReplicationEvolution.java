package io.faultline.simulation.replica;

import static io.faultline.fabric.replica.ReplicationState.*;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ReplicationEvent.*;
import io.faultline.fabric.event.ReplicationEvent.TestSwitchSet;
import io.faultline.fabric.replica.ChangeLog;
import io.faultline.fabric.replica.RecoveryPoint;
import io.faultline.fabric.replica.ReplicaFailover;
import io.faultline.fabric.replica.ReplicaGround;
import io.faultline.fabric.replica.Replicas;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationEnds;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.replica.ReplicationTally;
import io.faultline.fabric.replica.Shipment;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.SimTime;
import io.faultline.replica.ReplicaCertificates;
import io.faultline.replica.ReplicaVm;
import io.faultline.simulation.host.AccessEvolution;
import java.util.List;
import java.util.function.UnaryOperator;

/// What events of Hyper-V Replica change.
public final class ReplicationEvolution {

    private ReplicationEvolution() {}

    public static FabricState evolve(FabricState state, ReplicationEvent event, SimTime at) {
        return FailoverCheckpoint.evolve(apply(state, event, at), event, at);
    }

    private static FabricState apply(FabricState state, ReplicationEvent event, SimTime at) {
        ReplicaGround ground = state.replicas().ground();
        return switch (event) {
            case ReplicaServerSet e -> ground(state, ground.with(e.server()));
            case ReplicaBrokerSet e -> AccessEvolution.brokerSet(state, e);
            case ReplicationEvent.BrokerPermissionSet e ->
                ground(state, ground.withBrokerPermission(e.cluster(), e.granted()));
            case ReplicaBrokerRemoved e -> ground(state, ground.withoutBroker(e.cluster()));
            case HostCertificateSet e -> ReplicaCertificates.using(state, e.certificate());
            case HttpsInspectionSet e -> ground(state, ground.withInspected(e.on()));
            case TestSwitchSet e ->
                state.withVm(e.vm(), vm -> vm.withSpec(vm.spec().withTestSwitch(e.switchName())));
            case ReplicationEnabled e -> enabled(state, e, at);
            case ReplicationSettingsSet e -> with(ReplicatedDiskSet.apply(state, e), e, r -> one(state, r, e, at));
            case TestFailoverStarted e -> tested(state, e, at);
            case TestFailoverEnded e -> with(state.withoutVm(e.test()), e, r -> r.withTest(null));
            case FailoverPrepared e -> rests(state, e.vm(), e, at);
            case ReplicaFailoverCancelled e -> rests(state, e.side(), e, at);
            case PrimaryBecameReplica e -> rests(state, e.vm(), e, at);
            case ReplicationReversed e -> rests(state, e.replica(), e, at);
            case ReplicatedVmEvent e -> with(state, e, r -> one(state, r, e, at));
        };
    }

    private static FabricState ground(FabricState state, ReplicaGround next) {
        return state.withReplicas(state.replicas().with(next));
    }

    private static FabricState with(FabricState state, ReplicatedVmEvent event, UnaryOperator<Replication> change) {
        Replicas replicas = state.replicas();
        Replication before = replicas.get(event.replication());
        Replication after = change.apply(before);
        boolean connected = (before.shipment() == null && after.shipment() != null)
                || event instanceof ReplicationReversed
                || !after.settings().server().equals(before.settings().server());
        return state.withReplicas(replicas.with(
                connected ? after.withReceiver(state.vm(after.replica()).owner()) : after));
    }

    /// Nobody wants this VM to run any more, so that no host or cluster starts it by itself.
    private static FabricState rests(FabricState state, VmId vm, ReplicatedVmEvent event, SimTime at) {
        return with(state.withVm(vm, v -> v.withWanted(false)), event, r -> one(state, r, event, at));
    }

    private static Replication one(FabricState state, Replication r, ReplicatedVmEvent event, SimTime at) {
        return switch (event) {
            case ReplicationSettingsSet e -> {
                Replication set =
                        r.withSettings(e.settings()).withPoints(RecoveryPoints.kept(e.settings(), r.points()));
                yield e.settings().intervalMillis() == r.settings().intervalMillis() ? set : set.rescheduled(at);
            }
            case InitialReplicationStarted e ->
                ends(r, INITIAL_REPLICATION_IN_PROGRESS, WAITING_FOR_INITIAL_REPLICATION)
                        .with(
                                e.differences()
                                        ? r.log()
                                                .paced(ReplicatedWrites.rate(state, r, state.vm(r.primary())), at)
                                                .close(at)
                                        : logged(state, r, at))
                        .with(new Shipment(
                                e.differences() ? Shipment.Kind.COMPARISON : Shipment.Kind.FIRST_COPY,
                                e.flow(),
                                e.bytes(),
                                at));
            case InitialReplicationExported e ->
                primary(r, WAITING_FOR_INITIAL_REPLICATION).with(logged(state, r, at));
            case InitialReplicationCompleted e -> alike(r, at);
            case InitialReplicationStopped e ->
                ends(r, READY_FOR_INITIAL_REPLICATION, WAITING_FOR_INITIAL_REPLICATION)
                        .with((Shipment) null);
            case ReplicationCycleStarted e ->
                r.with(r.log().close(at)).with(new Shipment(Shipment.Kind.CHANGES, e.flow(), e.bytes(), at));
            case ChangesReplicated e -> replicated(r, tally(state, r, at), e, at);
            case ReplicationCycleMissed e -> r.with(tally(state, r, at).plusMissed());
            case ReplicationSendFailed e ->
                r.with((Shipment) null)
                        .withTries(e.tries())
                        .with(tally(state, r, at).plusFailure());
            case ReplicationFailed e ->
                primary(r, ERROR).with((Shipment) null).with(tally(state, r, at).plusFailure());
            case ReplicationSuspended e -> suspended(r, e);
            case ReplicationResumed e ->
                (r.isPrimary(e.side()) ? primary(r, REPLICATING).rescheduled(at) : replica(r, REPLICATING));
            case ChangeRateSet e ->
                r.with(r.log().paced(e.bytesPerSecond(), at).withTorn(r.log().torn() || e.torn()));
            case ResynchronizationRequired e ->
                primary(r, WAITING_FOR_START_RESYNCHRONIZE)
                        .with((Shipment) null)
                        .rescheduled(at);
            case ResynchronizationStarted e ->
                primary(r, RESYNCHRONIZING)
                        .with(r.log().close(at))
                        .withTries(0)
                        .with(new Shipment(Shipment.Kind.COMPARISON, e.flow(), e.bytes(), at));
            case DifferencesSending e ->
                (r.ends().primary() == RESYNCHRONIZE_SUSPENDED
                                ? primary(r, RESYNCHRONIZING).withTries(0)
                                : r)
                        .with(new Shipment(Shipment.Kind.DIFFERENCES, e.flow(), e.bytes(), at));
            case ResynchronizationCompleted e -> alike(r, at);
            case ResynchronizationStopped e ->
                primary(r, WAITING_FOR_START_RESYNCHRONIZE).with((Shipment) null);
            case ReplicationRemoved e ->
                (r.isPrimary(e.side()) ? primary(r, DISABLED) : replica(r, DISABLED)).with((Shipment) null);
            case ReplicationStatisticsReset e ->
                r.with(ReplicationTally.begin(at, r.tally().lastTest()));
            case FailoverPreparationStarted e -> r.withPreparing(true);
            case LastChangesSending e ->
                r.with(r.log().close(at)).with(new Shipment(Shipment.Kind.LAST_CHANGES, e.flow(), e.bytes(), at));
            case FailoverPrepared e ->
                primary(r, PREPARED_FOR_FAILOVER)
                        .with(r.log().acknowledged())
                        .with((Shipment) null)
                        .withPreparing(false);
            case ReplicaFailoverStarted e ->
                replica(
                                r.isComparing() ? primary(r, WAITING_FOR_START_RESYNCHRONIZE) : r,
                                FAILED_OVER_WAITING_COMPLETION)
                        .with((Shipment) null)
                        .withPreparing(false)
                        .withFailover(
                                new ReplicaFailover(e.point(), e.planned(), e.lostMillis() * 1_000, e.lostBytes()));
            case ReplicaFailoverCancelled e -> cancelled(r, e.side(), at);
            case ReplicaFailoverCompleted e -> replica(r, FAILED_OVER).withPoints(List.of());
            case PrimaryBecameReplica e
            when r.isOver() ->
                ends(
                        r.isPrimary(e.vm())
                                ? r.reversed(at)
                                : r.withFailover(null).withPreparing(false),
                        DISABLED,
                        WAITING_FOR_INITIAL_REPLICATION);
            case PrimaryBecameReplica e ->
                primary(r, WAITING_FOR_INITIAL_REPLICATION).with((Shipment) null);
            case ReplicationReversed e -> reversed(state, r, e, at);
            case TwoPrimariesRun e -> r;
            case ReplicationEnabled e -> r;
            case TestFailoverStarted e -> r;
            case TestFailoverEnded e -> r;
        };
    }

    private static Replication ends(Replication r, ReplicationState primary, ReplicationState replica) {
        return r.with(new ReplicationEnds(primary, replica));
    }

    private static Replication primary(Replication r, ReplicationState next) {
        return r.with(r.ends().withPrimary(next));
    }

    private static Replication replica(Replication r, ReplicationState next) {
        return r.with(r.ends().withReplica(next));
    }

    /// Its log begins now, and everything before is in the first copy.
    private static ChangeLog logged(FabricState state, Replication r, SimTime at) {
        return ChangeLog.begin(ReplicatedWrites.rate(state, r, state.vm(r.primary())), at);
    }

    private static Replication alike(Replication r, SimTime at) {
        return ends(r, REPLICATING, r.ends().replica() == SUSPENDED ? SUSPENDED : REPLICATING)
                .with(r.log().acknowledged().withTorn(false))
                .with((Shipment) null)
                .withPoints(List.of())
                .withSeeded(true)
                .rescheduled(at);
    }

    private static Replication replicated(Replication r, ReplicationTally tally, ChangesReplicated e, SimTime at) {
        ChangeLog log = r.log().acknowledged();
        Replication next = r.with(log)
                .with((Shipment) null)
                .withTries(0)
                .with(tally.arrived(e.bytes(), at.microsSince(log.arrived())));
        return e.point()
                ? next.withPoints(RecoveryPoints.plus(
                        r.settings(), r.points(), new RecoveryPoint(log.arrived(), log.shipped(), e.consistent())))
                : next;
    }

    private static ReplicationTally tally(FabricState state, Replication r, SimTime at) {
        SimTime begun = MonitoringInterval.begun(
                state.replicas().ground().server(state.vm(r.primary()).owner()).monitoring(),
                state.replicas().ground().clock(),
                at);
        return begun.isAfter(r.tally().since())
                ? ReplicationTally.begin(begun, r.tally().lastTest())
                : r.tally();
    }

    private static Replication suspended(Replication r, ReplicationSuspended e) {
        ReplicationState next = r.stateAt(e.side()) == RESYNCHRONIZING ? RESYNCHRONIZE_SUSPENDED : SUSPENDED;
        if (!r.isPrimary(e.side())) {
            return replica(r, next);
        }
        Shipment shipment = r.shipment();
        Shipment rest = next == RESYNCHRONIZE_SUSPENDED && shipment != null
                ? new Shipment(shipment.kind(), shipment.flow(), e.remainingBytes(), shipment.since())
                : null;
        return primary(r, next).with((Shipment) null).withInterrupted(rest);
    }

    private static Replication cancelled(Replication r, VmId side, SimTime at) {
        return r.isPrimary(side)
                ? primary(r, REPLICATING)
                        .withPreparing(false)
                        .with((Shipment) null)
                        .rescheduled(at)
                : replica(r, REPLICATING).withFailover(null);
    }

    private static Replication reversed(FabricState state, Replication r, ReplicationReversed e, SimTime at) {
        Replication next = r.reversed(at).withSettings(e.settings());
        ChangeLog log = logged(state, next, at);
        return ends(
                        next,
                        e.planned() ? REPLICATING : READY_FOR_INITIAL_REPLICATION,
                        e.planned() ? REPLICATING : WAITING_FOR_INITIAL_REPLICATION)
                .with(e.planned() ? log : log.withClosed(apart(state, r, at)));
    }

    /// Bytes in which the two sides differ: what the old primary wrote last, and what the new one has written since.
    private static double apart(FabricState state, Replication r, SimTime at) {
        Vm now = state.vm(r.replica());
        double lost = r.failover() == null ? 0 : r.failover().lostBytes();
        return lost + ReplicatedWrites.rate(state, r, now) * at.microsSince(now.since()) / 1e6;
    }

    /// A VM on the other host that has the disks of the first, in time.
    private static FabricState enabled(FabricState state, ReplicationEnabled e, SimTime at) {
        Vm vm = state.vm(e.vm());
        Replication seed = state.replicas().of(e.replica()).orElse(null);
        FabricState with = seed == null
                ? state.plusVm(ReplicaVm.of(state, vm, e.settings(), e.replica(), state.volume(e.volume()), e.host()))
                : state.withReplicas(state.replicas().with(replica(seed, DISABLED)));
        // Nothing tracked the changes while replication was removed, so the primary's write rate estimates them.
        double differing = seed == null
                ? 0
                : Math.min(
                        (double) seed.disks(state).bytes(),
                        seed.disks(state).changes() * at.microsSince(seed.log().arrived()) / 1e6);
        return with.withReplicas(with.replicas()
                .plus(
                        Replication.begin(
                                e.replication(),
                                e.vm(),
                                e.replica(),
                                e.settings(),
                                new ReplicationEnds(READY_FOR_INITIAL_REPLICATION, WAITING_FOR_INITIAL_REPLICATION),
                                ChangeLog.begin(0, at).withClosed(differing),
                                at,
                                seed != null),
                        vm.owner(),
                        e.host()));
    }

    private static FabricState tested(FabricState state, TestFailoverStarted e, SimTime at) {
        Replication r = state.replicas().get(e.replication());
        VmSpec copy = state.copied(r.replica());
        Vm test = Vm.off(e.test(), copy.withSwitch(copy.guest().network().testSwitch()), e.host());
        return with(
                state.plusVm(test),
                e,
                one -> one.withTest(e.test()).with(one.tally().tested(at)));
    }
}
