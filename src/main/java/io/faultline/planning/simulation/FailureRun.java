package io.faultline.planning.simulation;

import io.faultline.fabric.state.FabricState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of a [FailureRunner]. Call [#step()] until it returns false, and then read the results.
public final class FailureRun {

    private record Started(Trial trial, Trial.Recovery recovery, Duration after, List<Outcome.Line> earlier) {}

    private final FailureRunner runner;
    private final FailureRunner.Plan plan;
    private @Nullable Started started;

    FailureRun(FailureRunner runner, FailureRunner.Plan plan) {
        this.runner = runner;
        this.plan = plan;
    }

    /// Simulates one instant or runs one command, and returns whether there is more to do. Planned work is one step.
    public boolean step() {
        if (started != null) {
            return started.recovery().step();
        }
        runner.approach(plan).ifPresent(this::strike);
        return true;
    }

    /// Simulates all that remains, and returns this run.
    public FailureRun finish() {
        boolean more = true;
        while (more) {
            more = step();
        }
        return this;
    }

    private void strike(FailureRunner.Branch branch) {
        Duration after = runner.sinceStart(branch.environment().now());
        Trial trial = new Trial(branch.environment(), plan.watched());
        plan.cause().accept(trial);
        Trial.Recovery recovery =
                trial.new Recovery(runner.decision(), runner.longestRecovery(), plan.operators(), plan.unrecoverable());
        started = new Started(trial, recovery, after, branch.commands());
    }

    public List<Interruption> interruptions() {
        return started().trial().interruptions();
    }

    /// Returns the fault, followed by what operators ran.
    public List<Outcome.Line> commands() {
        return started().trial().outcome().done();
    }

    /// Returns the time from the failure until the first command of an operator; empty if none was needed.
    public Optional<Duration> operatorDelay() {
        return started().recovery().intervention().map(Trial.Intervention::delay);
    }

    public boolean neededOperators() {
        return operatorDelay().isPresent();
    }

    /// Returns the state in the end.
    public FabricState state() {
        return started().trial().state();
    }

    /// Returns the state that the environment has reached without operators.
    public FabricState unattendedState() {
        return started()
                .recovery()
                .intervention()
                .map(Trial.Intervention::found)
                .orElseGet(this::state);
    }

    /// Returns whether a cluster that still has running nodes stays down without operators.
    public boolean losesQuorum() {
        return !OnCall.forceQuorum(unattendedState()).isEmpty();
    }

    /// Returns when the failure struck, from the start of the environment.
    Duration struckAfter() {
        return started().after();
    }

    List<Services.Service> services() {
        return started().trial().services();
    }

    /// Returns the worst outcome, with the commands that reproduce it from the start of the environment.
    Outcome outcome() {
        Outcome own = started().trial().outcome();
        List<Outcome.Line> commands =
                Stream.concat(started().earlier().stream(), own.done().stream()).toList();
        return new Outcome(own.vm(), own.rto(), own.rpo(), commands, own.moments());
    }

    private Started started() {
        return Objects.requireNonNull(started, "The failure has not been injected yet.");
    }
}
