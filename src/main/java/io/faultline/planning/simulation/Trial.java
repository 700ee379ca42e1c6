package io.faultline.planning.simulation;

import io.faultline.blueprint.ScriptLine;
import io.faultline.console.Shell;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Snapshot;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Stage;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Something happens to a fabric, and people do what they can.
final class Trial {
    /// How long it is watched at least: what follows from an accident may take a while to show.
    private static final Duration WATCHED = Duration.ofMinutes(5);
    /// People look again, so often.
    private static final Duration LOOK = Duration.ofMinutes(5);
    /// How long they keep looking, beyond what the design needs by its own settings.
    private static final Duration PATIENCE = Duration.ofHours(1);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration LONGEST_WORK = Duration.ofDays(7);

    private final SimTime begun;
    private final Services services;
    private final Rehearsal run;
    private final List<Outcome.Line> done = new ArrayList<>();

    /// Starts to watch an environment.
    ///
    /// @param fabric  as it is when the failure happens; nothing else may advance it
    /// @param watched the VMs whose outage and data loss are measured
    Trial(Simulation<FabricState, Command, Event, Timer> fabric, Predicate<VmId> watched) {
        begun = fabric.now();
        services = new Services(fabric.state(), watched);
        run = Rehearsal.on(
                new Stage(fabric, Optional.empty(), services), fabric.snapshot().seed());
    }

    /// The first command of an operator.
    ///
    /// @param delay from the beginning of the trial
    /// @param found the state before the command
    record Intervention(Duration delay, FabricState found) {}

    /// Lets time pass in small steps until all watched VMs respond. Operators step in after the decision time, and then
    /// at intervals.
    final class Recovery {
        private final BiFunction<FabricState, List<VmId>, List<String>> operators;
        private final BiPredicate<FabricState, VmId> unrecoverable;
        private final Deque<String> commands = new ArrayDeque<>();
        private final SimTime watched;
        private final SimTime end;
        private SimTime look;
        private Optional<Intervention> intervention = Optional.empty();

        /// @param longestRecovery how long a VM may take by the design's own settings
        /// @param operators returns the commands for the VMs that do not respond
        /// @param unrecoverable whether nothing can bring a VM back, so that it need not be waited for
        Recovery(
                Duration decision,
                Duration longestRecovery,
                BiFunction<FabricState, List<VmId>, List<String>> operators,
                BiPredicate<FabricState, VmId> unrecoverable) {
            this.operators = operators;
            this.unrecoverable = unrecoverable;
            watched = later(run.now(), begun.plus(WATCHED));
            look = later(run.now(), begun.plus(decision));
            end = look.plus(PATIENCE).plus(longestRecovery);
        }

        /// Simulates one instant or runs one command, and returns whether there is more to do.
        boolean step() {
            if (!commands.isEmpty()) {
                type(commands.removeFirst());
                return true;
            }
            if (look.isAfter(end)) {
                return false;
            }
            boolean watching = watched.isAfter(run.now());
            if (!watching && (services.allAnswer() || isHopeless())) {
                return false;
            }
            if (look.isAfter(run.now())) {
                run.stage().advanceToNext(watching && look.isAfter(watched) ? watched : look);
            } else {
                commands.addAll(operators.apply(run.state(), services.away()));
                if (intervention.isEmpty() && !commands.isEmpty()) {
                    Duration delay = Duration.of(run.now().microsSince(begun), ChronoUnit.MICROS);
                    intervention = Optional.of(new Intervention(delay, run.state()));
                }
                look = look.plus(LOOK);
            }
            return true;
        }

        Optional<Intervention> intervention() {
            return intervention;
        }

        /// Looks at every VM, so only when the watch ends and when operators look.
        private boolean isHopeless() {
            return (run.now().equals(watched) || !look.isAfter(run.now()))
                    && services.away().stream().allMatch(vm -> unrecoverable.test(run.state(), vm));
        }
    }

    void pass(Duration length) {
        SimTime limit = run.now().plus(length);
        boolean more = limit.isAfter(run.now());
        while (more) {
            more = run.stage().advanceToNext(limit);
        }
    }

    /// Lets time pass until some work has finished, checking once a second as an operator's script would.
    void await(Predicate<FabricState> finished) {
        SimTime end = run.now().plus(LONGEST_WORK);
        do {
            pass(POLL);
        } while (!finished.test(run.state()) && end.isAfter(run.now()));
    }

    FabricState state() {
        return run.state();
    }

    SimTime now() {
        return run.now();
    }

    /// Runs a command, and returns why the environment refused it, if so.
    Optional<Refusal> attempt(String command) {
        long before = run.stage().history().count();
        type(command);
        return run.stage().refusals(before).stream().findFirst();
    }

    List<Services.Service> services() {
        return services.all();
    }

    List<Interruption> interruptions() {
        return services.interruptions(begun, run.state());
    }

    void type(String typed) {
        String text = Shell.withTarget(typed, run.state(), run.now());
        ScriptLine line = ScriptLine.of(text);
        if (line.hasCommand()) {
            done.add(new Outcome.Line(run.now(), text));
        }
        run.play(line);
    }

    /// Lists commands that ran before this trial began, so that its script reproduces it.
    Trial following(List<Outcome.Line> earlier) {
        done.addAll(0, earlier);
        return this;
    }

    /// The fabric as it is now.
    Snapshot<FabricState> after() {
        return run.stage().snapshot();
    }

    Outcome outcome() {
        return Outcome.worstOf(services.all(), done, services.moments());
    }

    private static SimTime later(SimTime one, SimTime other) {
        return one.isAfter(other) ? one : other;
    }
}
