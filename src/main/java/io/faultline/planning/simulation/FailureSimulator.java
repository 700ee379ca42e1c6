package io.faultline.planning.simulation;

import io.faultline.console.ScriptArguments;
import io.faultline.console.Shell;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Recovery;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.planning.design.InfrastructureDesign;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Injects independent failures into one environment. The environment starts once, and each failure branches from it
/// at the same moment: the worst one of a write peak, if that builds a backlog. Nothing is repaired. Not thread-safe.
public final class FailureSimulator {

    private static final SimTime WITHOUT_REPLICATION = SimTime.ZERO.plus(Duration.ofSeconds(10));

    /// Just before a cycle of every replication frequency is due, and late enough for a slow link to have a backlog.
    private static final SimTime WITH_REPLICATION =
            SimTime.ZERO.plus(Duration.ofMinutes(30).minusSeconds(1));

    private final Simulation<FabricState, Command, Event, Timer> healthy;
    private final Duration decision;
    private final Duration longestRecovery;
    private final SimTime failureTime;
    private final Optional<WritePeak> peak;

    /// @param longestRecovery how long a VM may take by the environment's own settings
    public FailureSimulator(InfrastructureDesign design, Fabric fabric, Duration longestRecovery) {
        this.longestRecovery = longestRecovery;
        healthy = Trial.begin(fabric);
        decision = fabric.decision();
        failureTime = healthy.state().replicas().current().isEmpty() ? WITHOUT_REPLICATION : WITH_REPLICATION;
        peak = WritePeak.in(design, healthy);
    }

    /// Returns the name of the array that takes the place of storage which a design's blueprint cannot express.
    public static Optional<String> standInStorage(InfrastructureDesign design) {
        return Optional.of(StorageBlueprint.STAND_IN).filter(_ -> SimulationCoverage.usesStandIn(design));
    }

    /// Prepares the failure of one component.
    public FailureRun fail(Incident incident) {
        return new FailureRun(Shell.print(incident), OnCall::lines);
    }

    /// Prepares the failure of the storage under some volumes.
    public FailureRun fail(List<VolumeId> volumes) {
        String names = volumes.stream()
                .map(volume -> ScriptArguments.quote(volume.name()))
                .collect(Collectors.joining(","));
        return new FailureRun("Invoke-Fault -Volume " + names, OnCall::lines);
    }

    /// Prepares the failure of everything at a site.
    public FailureRun fail(SiteId site) {
        return new FailureRun("Invoke-Fault -Site " + ScriptArguments.quote(site.name()), OnCall::afterSiteFailure);
    }

    /// Returns whether a VM's volume is lost, and it has no replica that is starting or could still be failed over to.
    private static boolean hasLostItsDisks(FabricState state, VmId vm) {
        return state.vm(vm).spec().volumes().stream()
                        .anyMatch(volume -> state.volume(volume).trouble().lost())
                && state.replicas()
                        .from(vm)
                        .filter(one -> one.failover() == null
                                || state.vm(one.replica()).isRunning())
                        .isEmpty();
    }

    /// One failure. Call [#step()] until it returns false, and then read the results.
    public final class FailureRun {
        private final String fault;
        private final BiFunction<FabricState, List<VmId>, List<String>> operators;
        private @Nullable Trial trial;
        private Trial.@Nullable Recovery recovery;

        private FailureRun(String fault, BiFunction<FabricState, List<VmId>, List<String>> operators) {
            this.fault = fault;
            this.operators = operators;
        }

        /// Simulates one instant or runs one command, and returns whether there is more to do.
        public boolean step() {
            if (recovery != null) {
                return recovery.step();
            }
            if (failureTime.isAfter(healthy.now())) {
                healthy.advanceToNext(failureTime);
            } else if (peak.isEmpty() || !peak.get().step()) {
                Optional<WritePeak.Moment> worst =
                        peak.flatMap(found -> found.worstMoments().stream().findFirst());
                Trial branch = new Trial(
                        healthy.at(worst.map(WritePeak.Moment::snapshot).orElseGet(healthy::snapshot)));
                branch.type(fault);
                trial = branch;
                recovery = branch.new Recovery(decision, longestRecovery, operators, FailureSimulator::hasLostItsDisks);
            }
            return true;
        }

        public List<Interruption> interruptions() {
            return started().interruptions();
        }

        /// Returns the fault as one command, followed by what operators ran.
        public List<Outcome.Line> commands() {
            return started().outcome().done();
        }

        public boolean neededOperators() {
            return commands().size() > 1;
        }

        public FabricState state() {
            return started().state();
        }

        private Trial started() {
            return Objects.requireNonNull(trial, "The failure has not been injected yet.");
        }
    }
}
