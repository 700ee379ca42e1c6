package io.faultline.workbench.replay;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.Pace;
import java.util.List;
import java.util.Optional;

/// An attempt as it was: what a screen would have been sent then, with the clock standing.
public final class PastView {
    private PastView() {}

    public static BenchView of(AttemptId attempt, Run run, SimTime time) {
        Simulation<FabricState, Command, Event, Timer> past = run.past(time);
        List<Recorded<Event>> events =
                run.since(0).stream().filter(entry -> !entry.at().isAfter(time)).toList();
        List<CommandLine> commands = run.commandsAfter(0).stream()
                .filter(line -> !line.at().isAfter(time))
                .toList();
        return new BenchView(
                attempt,
                1,
                true,
                time,
                Pace.START.paused(),
                past.state(),
                events,
                past.pending(),
                Optional.empty(),
                past.flows(),
                run.speeds().until(time),
                Optional.empty(),
                List.of(),
                commands,
                List.of(),
                run.hiddenSetup(),
                run.outages().until(past.state(), time));
    }
}
