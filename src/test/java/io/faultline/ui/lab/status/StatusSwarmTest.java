package io.faultline.ui.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.view.LabView;
import io.faultline.planning.inventory.InventoryJson;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.planning.simulation.FailureForecaster;
import io.faultline.planning.simulation.LiveFailure;
import io.faultline.planning.status.FabricInventory;
import io.faultline.planning.status.ResilienceRow;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.ResilienceVerdict;
import io.faultline.planning.status.RunningCluster;
import io.faultline.rehearsal.health.ProbedHostFailures;
import io.faultline.simulation.FabricSimulation;
import io.faultline.simulation.SwarmStates;
import io.faultline.ui.lab.actions.Action;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the status at random moments of the swarm, also in mid-failure, against other implementations.
/// `-Dfirst=N` draws other moments. [ShowMeSwarmTest] plays the forecasts.
@NullMarked
@Tag("long")
class StatusSwarmTest {
    private static final Duration PROBE_LIMIT = Duration.ofMinutes(30);

    static LongStream seeds() {
        long first = Long.getLong("first", 1);
        return LongStream.range(first, first + Sweep.of(40, 1_000));
    }

    static ResilienceStatus assess(Snapshot<FabricState> snapshot, String name) {
        var cluster = new RunningCluster(snapshot, name, Advisor.shipped(), RunningCluster.NO_REQUIREMENTS);
        ResilienceStatus status = cluster.calculate();
        for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
            status = cluster.simulate(status, topic, () -> {});
        }
        return status;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theStatusAgreesWithIndependentChecks(long seed) {
        Snapshot<FabricState> snapshot = SwarmStates.draw(seed);
        FabricState state = snapshot.state();
        var inventory = FabricInventory.of(state, snapshot.now());
        assertThat(InventoryJson.read(InventoryJson.write(inventory), text -> text))
                .isEqualTo(inventory);

        for (String name : state.vms().isEmpty() ? List.<String>of() : RunningCluster.clusters(state)) {
            ResilienceStatus status = assess(snapshot, name);
            List<HostId> hosts = RunningCluster.hosts(state, name);

            assertCoveredMeansThatEveryVmReturns(snapshot, hosts, status.row(ResilienceTopic.HOST_FAILURE));
            if (!name.isEmpty() && state.clusterOf(hosts.getFirst()).up()) {
                assertAgreesWithTheProbes(snapshot, name, status);
            }
            status.rows().forEach(row -> assertFixesWork(snapshot, name, row));
        }
    }

    /// Fails each host without the forecaster, unless the row relies on an operator.
    private static void assertCoveredMeansThatEveryVmReturns(
            Snapshot<FabricState> snapshot, List<HostId> hosts, ResilienceRow row) {
        if (row.verdict() != ResilienceVerdict.COVERED
                || row.forecast().orElseThrow().failover().isPresent()) {
            return;
        }
        FabricState before = snapshot.state();
        List<Vm> wanted = hosts.stream()
                .flatMap(host -> before.vmsOn(host).stream())
                .filter(vm -> vm.holdsMemory() && !before.replicas().isTestVm(vm.id()))
                .toList();
        for (HostId host : hosts) {
            var simulation = FabricSimulation.from(snapshot);
            simulation.submit(new Incident.FailHost(host));
            simulation.advanceTo(snapshot.now()
                    .plus(row.forecast().orElseThrow().recoveryTime())
                    .plus(Duration.ofMinutes(1)));

            FabricState after = simulation.state();
            assertThat(wanted)
                    .as("%s, and %s fails", row.summary(), host)
                    .allMatch(vm -> after.vmsCalled(vm.id().title()).anyMatch(copy -> LabView.isOnline(after, copy)));
        }
    }

    /// A forecast counts until a VM's last return, and a probe until its first. They differ if a fault that was
    /// already there, such as packet loss, interrupts the VM again.
    private static boolean failsAgain(
            Snapshot<FabricState> snapshot, LiveFailure failure, FailureForecast.InterruptedVm vm) {
        var simulation = FabricSimulation.from(snapshot);
        snapshot.state().hosts().stream()
                .filter(host -> host.id().name().equals(failure.component()))
                .forEach(host -> simulation.submit(new Incident.FailHost(host.id())));
        Predicate<Duration> isOnlineAfter = time -> {
            simulation.advanceTo(snapshot.now().plus(time));
            FabricState state = simulation.state();
            return state.vmsCalled(vm.name()).anyMatch(copy -> LabView.isOnline(state, copy));
        };
        return isOnlineAfter.test(PROBE_LIMIT)
                && !isOnlineAfter.test(vm.recovery().orElseThrow().minusMillis(1));
    }

    private static void assertAgreesWithTheProbes(
            Snapshot<FabricState> snapshot, String name, ResilienceStatus status) {
        FabricState state = snapshot.state();
        List<HostId> hosts = RunningCluster.hosts(state, name);
        var probed = ProbedHostFailures.of(snapshot, state.clusterOf(hosts.getFirst()));
        if (probed.losesQuorum()) {
            assertThat(status.row(ResilienceTopic.QUORUM).verdict()).isGreaterThan(ResilienceVerdict.COVERED);
            return;
        }
        var forecaster = new FailureForecaster(snapshot, hosts, Duration.ofMinutes(15));
        Set<String> late = new TreeSet<>();
        for (LiveFailure failure : RunningCluster.failures(state, name, ResilienceTopic.HOST_FAILURE)) {
            forecaster.forecast(failure, () -> {}).interruptions().stream()
                    .filter(vm -> vm.recovery()
                            .filter(time -> time.compareTo(PROBE_LIMIT) <= 0 || failsAgain(snapshot, failure, vm))
                            .isEmpty())
                    .flatMap(vm -> state.vmsCalled(vm.name()))
                    .filter(vm -> vm.isClustered()
                            && vm.owner().name().equals(failure.component())
                            && state.isMember(vm.owner()))
                    .forEach(vm -> late.add(vm.id().title()));
        }
        // The probes have no operator who fails over to a replica.
        Predicate<String> unreplicated = title -> state.vmsCalled(title)
                .noneMatch(vm -> state.replicas().of(vm.id()).isPresent());
        assertThat(late.stream().filter(unreplicated))
                .containsExactlyInAnyOrderElementsOf(
                        probed.notReturning().stream().filter(unreplicated).toList());
    }

    /// A wizard needs input, so only the fixes that are commands are run.
    private static void assertFixesWork(Snapshot<FabricState> snapshot, String name, ResilienceRow row) {
        List<HostId> hosts = RunningCluster.hosts(snapshot.state(), name);
        for (Fixes.Fix fix : Fixes.of(snapshot.state(), hosts, row)) {
            if (fix.actions().getFirst() instanceof Action.Plain) {
                var simulation = FabricSimulation.from(snapshot);
                long before = simulation.history().count();
                fix.actions().forEach(action -> simulation.submit(((Action.Plain) action).command()));

                assertThat(simulation.history().since(before))
                        .as(fix.label())
                        .noneMatch(recorded -> recorded.event() instanceof Event.CommandRefused);
                simulation.advanceTo(snapshot.now().plus(Duration.ofSeconds(30)));
                assertThat(Fixes.of(simulation.state(), hosts, row))
                        .as("after 30 s")
                        .noneMatch(again -> again.label().equals(fix.label()));
            }
        }
    }
}
