package io.faultline.workbench;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.pool.SpeedHistory;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Stage;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.TrySummary.Availability;
import io.faultline.workbench.replay.TryMeter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Runs the product's own commands on a blueprint, outside any attempt, and measures them as a try is measured.
public final class ScriptedRun {

    private final TryMeter meter;
    private final Rehearsal rehearsal;

    public ScriptedRun(Blueprint blueprint) {
        meter = new TryMeter(blueprint.state());
        rehearsal = Rehearsal.of(blueprint, blueprint.seed(), meter);
    }

    /// Runs a line of a script.
    ///
    /// @throws IllegalStateException if the simulator refuses it
    public void execute(String line) {
        rehearsal.play(ScriptLine.of(line));
        var refusals = rehearsal.run().refusals();
        if (!refusals.isEmpty()) {
            throw new IllegalStateException("'" + line + "' was refused: " + refusals);
        }
    }

    /// Lets time pass, but not beyond the instant of the next event that matches `stop`.
    ///
    /// @return whether such an event happened
    public boolean advance(Duration length, Predicate<Event> stop) {
        Stage stage = rehearsal.stage();
        SimTime limit = stage.now().plus(length);
        boolean more = true;
        while (more) {
            long seen = stage.history().count();
            more = stage.advanceToNext(limit);
            if (stage.history().since(seen).stream().map(Recorded::event).anyMatch(stop)) {
                return true;
            }
        }
        return false;
    }

    /// Returns what a page would be sent now, with all events and a paused clock.
    public BenchView view() {
        Stage stage = rehearsal.stage();
        return new BenchView(
                new AttemptId(1),
                1,
                true,
                stage.now(),
                Pace.START.paused(),
                stage.state(),
                stage.past(),
                stage.pending(),
                Optional.empty(),
                stage.flows(),
                SpeedHistory.begun(stage.state()),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                meter.outages());
    }

    /// Returns the outages and the data loss of a VM so far.
    public Availability availability(String vm) {
        return meter.availabilityOf(vm, rehearsal.now());
    }
}
