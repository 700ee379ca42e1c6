package io.faultline.simulation.relationship;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Simulation;
import io.faultline.simulation.FabricSimulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/// Removes, evicts, moves and restores objects that others depend on, and checks all invariants after each step.
@NullMarked
public final class RelationshipSwarm {
    private static final int STEPS = 14;
    private static final FabricState START = Blueprint.read(Path.of("src/test/resources/swarm/relationships.yaml"))
            .state();

    private RelationshipSwarm() {}

    /// Returns the simulation at the end of a run.
    ///
    /// @throws AssertionError if an invariant is violated
    public static Simulation<FabricState, Command, Event, Timer> run(long seed) {
        var simulation = FabricSimulation.start(START, seed);
        var random = new SplittableRandom(seed);
        List<String> script = new ArrayList<>();
        try {
            for (int step = 0; step < STEPS && !simulation.state().vms().isEmpty(); step++) {
                for (Command command : new RelationshipChanges(simulation.state(), random).next()) {
                    script.add(simulation.now() + " " + command);
                    simulation.submit(command);
                    simulation.advanceTo(simulation.now().plus(Duration.ofSeconds(random.nextInt(4) == 0 ? 1 : 200)));
                    simulation.checkWhole();
                }
            }
        } catch (RuntimeException broken) {
            throw new AssertionError(
                    "Relationship seed " + seed + ": " + broken.getMessage() + "\n" + String.join("\n", script),
                    broken);
        }
        return simulation;
    }
}
