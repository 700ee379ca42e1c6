package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.GUEST_BOOT;

import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.simulation.FabricSimulation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs independent failures in one environment. The healthy environment is simulated once, and each
/// failure branches from it, so the order of the runs changes no result. Nothing is repaired. Not thread-safe.
public final class FailureRunner {

    private static final Duration WITHOUT_REPLICATION = Duration.ofSeconds(10);

    /// Just before a cycle of every replication frequency is due, and late enough for a slow link to have a backlog.
    private static final Duration WITH_REPLICATION = Duration.ofMinutes(30).minusSeconds(1);

    /// Describes one run.
    ///
    /// @param after         when the failure strikes, from the start of the environment
    /// @param peakRank      strikes instead at this one of the worst moments of a write peak, if the design has one
    /// @param watched       the VMs that are measured, and that operators recover
    /// @param cause         injects the failure, or carries out the planned work
    /// @param operators     returns the commands for the VMs that do not respond
    /// @param unrecoverable whether a VM need not be waited for
    record Plan(
            Duration after,
            OptionalInt peakRank,
            Predicate<VmId> watched,
            Consumer<Trial> cause,
            BiFunction<FabricState, List<VmId>, List<String>> operators,
            BiPredicate<FabricState, VmId> unrecoverable) {}

    /// A copy of the healthy environment for one run.
    ///
    /// @param commands what has changed the write rates until then
    record Branch(Simulation<FabricState, Command, Event, Timer> environment, List<Outcome.Line> commands) {}

    private final Simulation<FabricState, Command, Event, Timer> healthy;
    private final FabricState initial;
    private final Duration decision;
    private final SimTime start;
    private final Duration longestRecovery;
    private final Optional<WritePeak> peak;

    /// The number of planned runs that have not branched yet, by their time.
    private final TreeMap<SimTime, Integer> waiting = new TreeMap<>();

    /// The healthy environment at those of these times that it has passed.
    private final Map<SimTime, Simulation<FabricState, Command, Event, Timer>> passed = new HashMap<>();

    FailureRunner(InfrastructureDesign design, Fabric fabric, Simulation<FabricState, Command, Event, Timer> healthy) {
        this(
                healthy,
                fabric.blueprint().state(),
                fabric.decision(),
                longestRecovery(design),
                WritePeak.in(design, healthy));
    }

    /// Creates a runner for an environment that is already running.
    ///
    /// @param decision        the time until operators act
    /// @param longestRecovery how long a VM may take to return by the environment's own settings
    FailureRunner(Snapshot<FabricState> running, Duration decision, Duration longestRecovery) {
        this(FabricSimulation.from(running), running.state(), decision, longestRecovery, Optional.empty());
    }

    private FailureRunner(
            Simulation<FabricState, Command, Event, Timer> healthy,
            FabricState initial,
            Duration decision,
            Duration longestRecovery,
            Optional<WritePeak> peak) {
        this.healthy = healthy;
        this.initial = initial;
        this.decision = decision;
        this.longestRecovery = longestRecovery;
        this.peak = peak;
        start = healthy.now();
    }

    /// Returns a runner for a design whose hosts have only the memory that VMs may use.
    ///
    /// @throws io.faultline.source.ProblemException if the design cannot be simulated
    public static FailureRunner withReserve(DesignResult assessed) {
        Fabric fabric = DesignBlueprint.fabricWithReserve(assessed.design()).withFailoverTimeOf(assessed);
        return new FailureRunner(assessed.design(), fabric, fabric.start());
    }

    /// Returns the state before any failure.
    public FabricState initialState() {
        return initial;
    }

    /// Returns the time until operators act.
    public Duration decision() {
        return decision;
    }

    /// Plans a fault at the moment at which it loses the most data, and watches all VMs.
    ///
    /// @param fault     one command line
    /// @param losesSite whether operators start replicas before they force quorum
    public FailureRun failAtWorstMoment(String fault, boolean losesSite) {
        Duration after = healthy.state().replicas().current().isEmpty() ? WITHOUT_REPLICATION : WITH_REPLICATION;
        return plan(new Plan(
                after,
                OptionalInt.of(0),
                _ -> true,
                trial -> trial.type(fault),
                losesSite ? OnCall::afterSiteFailure : OnCall::lines,
                FailureRunner::hasLostItsDisks));
    }

    /// Plans a run, before any run with a later time has begun.
    FailureRun plan(Plan plan) {
        waiting.merge(start.plus(plan.after()), 1, Integer::sum);
        return new FailureRun(this, plan);
    }

    static Duration longestRecovery(InfrastructureDesign design) {
        return design.get(GUEST_BOOT).plus(design.resiliencyPeriod());
    }

    Duration longestRecovery() {
        return longestRecovery;
    }

    Duration sinceStart(SimTime time) {
        return Duration.of(time.microsSince(start), ChronoUnit.MICROS);
    }

    /// Simulates one instant on the way to the time of a run, and returns the run's environment once it is reached.
    Optional<Branch> approach(Plan plan) {
        SimTime time = start.plus(plan.after());
        if (peak.isPresent() && plan.peakRank().isPresent()) {
            if (peak.get().step()) {
                return Optional.empty();
            }
            List<WritePeak.Moment> moments = peak.get().worstMoments();
            if (!moments.isEmpty()) {
                WritePeak.Moment worst = moments.get(plan.peakRank().getAsInt() % moments.size());
                release(time);
                return Optional.of(new Branch(healthy.at(worst.snapshot()), worst.commands()));
            }
        }
        if (time.isAfter(healthy.now())) {
            if (waiting.containsKey(healthy.now())) {
                passed.put(healthy.now(), healthy.fork());
            }
            healthy.advanceToNext(waiting.higherKey(healthy.now()));
            return Optional.empty();
        }
        var branch = new Branch(passed.getOrDefault(time, healthy).fork(), List.of());
        release(time);
        return Optional.of(branch);
    }

    private void release(SimTime time) {
        if (waiting.merge(time, -1, Integer::sum) == 0) {
            waiting.remove(time);
            passed.remove(time);
        }
    }

    /// Returns whether a VM's volume is lost, and it has no replica that is starting or could still be failed over to.
    static boolean hasLostItsDisks(FabricState state, VmId vm) {
        return state.vm(vm).spec().volumes().stream()
                        .anyMatch(volume -> state.volume(volume).trouble().lost())
                && state.replicas()
                        .from(vm)
                        .filter(one -> one.failover() == null
                                || state.vm(one.replica()).isRunning())
                        .isEmpty();
    }
}
