package io.faultline.rehearsal.health;

import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.Simulation;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Runs script lines on the copy of an acceptance test.
@FunctionalInterface
public interface TestConsole {
    /// Returns a console that records the copy's events in the history.
    ///
    /// @param onProgress is called whenever time has passed, and throws to abort
    Consumer<ScriptLine> open(
            Simulation<FabricState, Command, Event, Timer> copy,
            BiConsumer<Recorded<Event>, FabricState> history,
            Runnable onProgress);
}
