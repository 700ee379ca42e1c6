package io.faultline.rehearsal.health;

import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Snapshot;
import io.faultline.simulation.FabricSimulation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs forks of a simulation within one limit of events, so that the result is the same on every server.
final class ForkBudget {
    private long remaining;

    /// Thrown when the limit is reached.
    static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    ForkBudget(long events) {
        remaining = events;
    }

    /// Starts a fork of a simulation that is known only by its snapshot.
    Fork fork(Snapshot<FabricState> from) {
        return new Fork(FabricSimulation.from(from));
    }

    /// Starts a fork of a fork. Its timers are copied, so it counts as one event for each VM.
    Fork fork(Fork from) {
        spend(from.state().vms().size());
        return new Fork(from.simulation.fork());
    }

    private void spend(long events) {
        remaining -= events;
        if (remaining < 0) {
            throw new ExhaustedException();
        }
    }

    /// A simulation that nobody else sees.
    final class Fork {
        private final Simulation<FabricState, Command, Event, Timer> simulation;
        private long counted;

        private Fork(Simulation<FabricState, Command, Event, Timer> simulation) {
            this.simulation = simulation;
        }

        void submit(Command command) {
            simulation.submit(command);
        }

        /// Advances until the condition is true, and returns false if it is not within the simulated time.
        boolean await(Duration limit, Predicate<FabricState> condition) {
            SimTime end = simulation.now().plus(limit);
            while (!condition.test(state())) {
                long before = simulation.history().count();
                if (!simulation.advanceToNext(end)) {
                    return false;
                }
                spend(Math.max(1, simulation.history().count() - before));
            }
            return true;
        }

        /// Opens a console on the management computer, wherever the learner is signed in.
        Consumer<ScriptLine> open(TestConsole console, BiConsumer<Recorded<Event>, FabricState> history) {
            submit(new DirectoryCommand.LeaveSession());
            submit(new DirectoryCommand.SignOut());
            counted = simulation.history().count();
            return console.open(simulation, history, () -> {
                long count = simulation.history().count();
                spend(Math.max(1, count - counted));
                counted = count;
            });
        }

        Optional<SimTime> nextDue() {
            return simulation.nextDue();
        }

        Snapshot<FabricState> snapshot() {
            return simulation.snapshot();
        }

        FabricState state() {
            return simulation.state();
        }

        SimTime now() {
            return simulation.now();
        }
    }
}
