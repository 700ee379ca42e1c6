package io.faultline.planning.simulation;

import static io.faultline.console.ScriptArguments.quote;

import io.faultline.fabric.DrainStatus;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/// Simulates failures of a running environment, each on its own copy of one snapshot. Operators fail over to replicas,
/// and force quorum after the loss of a site. They repair nothing, and resume no paused node.
public final class FailureForecaster {
    /// Long enough to see that nothing happens.
    private static final Duration SHORTEST_PLAY = Duration.ofSeconds(30);
    /// Long enough to see the cluster give up on a VM.
    private static final Duration PLAY_OF_AN_OUTAGE = Duration.ofMinutes(5);

    private final Snapshot<FabricState> snapshot;
    private final Set<HostId> hosts;
    private final Duration decision;
    private final Duration longestRecovery;

    /// Creates a forecaster for the VMs on some hosts.
    ///
    /// @param decision the time until operators act
    public FailureForecaster(Snapshot<FabricState> snapshot, List<HostId> hosts, Duration decision) {
        this.snapshot = snapshot;
        this.hosts = Set.copyOf(hosts);
        this.decision = decision;
        FabricState state = snapshot.state();
        longestRecovery = longest(
                        state.vms().stream().map(vm -> vm.spec().guest().boot()))
                .plus(longest(state.clusters().stream()
                        .map(cluster -> cluster.settings().resiliency(cluster.version()))));
    }

    private static Duration longest(Stream<Duration> times) {
        return times.max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /// Simulates one failure.
    ///
    /// @param checkpoint is called between steps, and throws if the work must stop
    public FailureForecast forecast(LiveFailure failure, Runnable checkpoint) {
        var work = new Work(failure);
        FailureRun run = new FailureRunner(snapshot, decision, longestRecovery)
                .plan(new FailureRunner.Plan(
                        Duration.ZERO,
                        OptionalInt.empty(),
                        vm -> hosts.contains(snapshot.state().vm(vm).owner()),
                        work::run,
                        (state, away) -> operate(failure, state, away),
                        FailureRunner::hasLostItsDisks));
        while (run.step()) {
            checkpoint.run();
        }
        var causes = new OutageCause(
                run.state(),
                Optional.of(new SingleFailure(SingleFailure.Kind.STORAGE, failure.component()))
                        .filter(_ -> failure.kind() == LiveFailure.Kind.STORAGE));
        List<SimulatedMiss> offline = run.interruptions().stream()
                .filter(vm -> vm.recovery().isEmpty())
                .map(vm -> explain(failure, run.state(), run.state().vm(vm.vm()), causes.ofOutage(vm.vm())))
                .toList();
        List<SimTime> changes = run.outcome().moments();
        SimTime start = run.commands().getFirst().at();
        SimTime end = Collections.max(Stream.concat(
                        changes.stream(),
                        Stream.of(
                                work.end,
                                run.commands().getLast().at(),
                                start.plus(offline.isEmpty() ? SHORTEST_PLAY : PLAY_OF_AN_OUTAGE)))
                .toList());
        return new FailureForecast(
                failure,
                run.commands(),
                run.operatorDelay().map(start::plus),
                changes,
                end,
                run.interruptions().stream()
                        .map(vm -> new FailureForecast.InterruptedVm(vm.vm().title(), vm.recovery(), vm.dataLoss()))
                        .toList(),
                offline,
                work.obstacle.isEmpty() && offline.isEmpty() ? unreachable(failure, run) : work.obstacle);
    }

    /// Returns a sentence about the first VM that runs again, but that users no longer reach; empty if there is none.
    private String unreachable(LiveFailure failure, FailureRun run) {
        FabricState before = snapshot.state();
        FabricState after = run.state();
        return run.interruptions().stream()
                .map(interruption -> before.vm(interruption.vm()))
                .filter(vm -> !HostDependency.isIsolated(before, vm, vm.owner()))
                .flatMap(vm -> after.vmsCalled(vm.id().title()))
                .filter(vm -> Services.answers(vm)
                        && !after.replicas().isTestVm(vm.id())
                        && HostDependency.isIsolated(after, vm, vm.owner()))
                .findFirst()
                .map(vm -> "If " + failure.describe() + ", " + vm.id().title()
                        + " starts again, but users cannot reach it: "
                        + Phrases.lowerFirst(
                                HostDependency.isolatedOn(vm, vm.owner()).explanation()))
                .orElse("");
    }

    /// When a whole site fails, it does not matter why a VM had no other node there. Only a running environment knows
    /// where a VM that is no role is stored; a design assumes it.
    private static SimulatedMiss explain(LiveFailure failure, FabricState state, Vm vm, SimulatedMiss miss) {
        if (state.replicas().from(vm.id()).isPresent()) {
            return miss;
        }
        boolean noRole = miss.cause() == MissCause.NOT_CLUSTERED;
        if (failure.kind() == LiveFailure.Kind.SITE && (noRole || miss.cause() == MissCause.NO_NODE_LEFT)) {
            return new SimulatedMiss(miss.vm(), MissCause.NO_NODE_LEFT, "There is no replica or node at another site.");
        }
        return Optional.of(vm)
                .filter(_ -> noRole)
                .flatMap(_ -> HostDependency.findInCluster(state, vm))
                .map(needs -> new SimulatedMiss(
                        miss.vm(), needs.cause(), needs.explanation() + " It is also not a clustered role."))
                .orElse(miss);
    }

    private static List<String> operate(LiveFailure failure, FabricState state, List<VmId> away) {
        List<String> failovers = failure.kind().isPlanned() ? List.of() : OnCall.failedOver(state, away);
        return failovers.isEmpty() && !away.isEmpty() && failure.kind() == LiveFailure.Kind.SITE
                ? OnCall.forceQuorum(state)
                : failovers;
    }

    /// Injects a failure, or carries out planned work. Refused work interrupts no VM, so it has to be noticed here.
    private static final class Work {
        private final LiveFailure failure;
        private String obstacle = "";
        private SimTime end = SimTime.ZERO;

        Work(LiveFailure failure) {
            this.failure = failure;
        }

        void run(Trial trial) {
            FabricState before = trial.state();
            Optional<Refusal> refusal = trial.attempt(failure.command());
            if (refusal.isPresent() && failure.kind().isPlanned()) {
                obstacle = refusal.get().parts().cause().isEmpty()
                        ? refusal.get().text()
                        : refusal.get().parts().cause();
            } else if (failure.kind() == LiveFailure.Kind.MAINTENANCE) {
                maintain(trial);
            } else if (failure.kind() == LiveFailure.Kind.STORAGE_MOVE) {
                awaitMove(trial, before);
            }
            end = trial.now();
        }

        private void maintain(Trial trial) {
            HostId node = trial.state().hosts().stream()
                    .map(Host::id)
                    .filter(id -> id.name().equals(failure.component()))
                    .findFirst()
                    .orElseThrow();
            trial.await(state -> !state.isNode(node) || state.node(node).drain().status() != DrainStatus.IN_PROGRESS);
            List<Vm> left =
                    trial.state().vmsOn(node).stream().filter(Vm::holdsMemory).toList();
            if (left.isEmpty()) {
                trial.type("Install-HostUpdate -Name " + quote(node.name()));
                trial.pass(FailureScript.UPDATE_AND_RESTART);
            } else {
                obstacle = Phrases.shortList(
                                left.stream().map(vm -> vm.id().title()).toList()) + " cannot leave " + node.name()
                        + (left.size() == 1
                                ? ": "
                                : "; for " + left.getFirst().id().title() + ", ")
                        + whyLeft(trial.state(), left.getFirst());
            }
        }

        private static String whyLeft(FabricState state, Vm vm) {
            Optional<SimulatedMiss> dependency = HostDependency.findInCluster(state, vm);
            if (dependency.isPresent()) {
                return Phrases.lowerFirst(dependency.get().explanation());
            }
            if (!vm.isClustered()) {
                return "a drain moves only clustered roles.";
            }
            List<HostId> others = state.clusterOf(vm.owner()).nodes().stream()
                    .filter(node -> !node.equals(vm.owner()) && state.takesRoles(node))
                    .toList();
            List<HostId> owners =
                    others.stream().filter(vm.spec().policy()::allowsOwner).toList();
            if (owners.isEmpty()) {
                return others.isEmpty()
                        ? "no other node is up."
                        : "none of the other nodes that are up is a possible owner.";
            }
            return owners.stream().allMatch(node -> state.memoryFree(node) < vm.needs())
                    ? "no other node has " + Units.memory(vm.needs()) + " of free memory."
                    : "no other node accepts the live migration.";
        }

        private void awaitMove(Trial trial, FabricState before) {
            List<Vm> moved = before.vmsCalled(failure.component())
                    .filter(vm -> trial.state().maintenance().move(vm.id()).isPresent())
                    .toList();
            trial.await(state -> moved.stream()
                    .allMatch(vm -> state.maintenance().move(vm.id()).isEmpty()));
            if (moved.stream()
                    .allMatch(vm -> trial.state()
                            .vm(vm.id())
                            .spec()
                            .volume()
                            .equals(vm.spec().volume()))) {
                obstacle = "The storage migration of " + failure.component() + " does not finish.";
            }
        }
    }
}
