package io.faultline.simulation;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Dice;
import io.faultline.kernel.Snapshot;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Random moments in the lives of the swarm's clusters, for tests of other packages.
@NullMarked
public final class SwarmStates {
    private static final int MOST_ACTS = 12;

    private SwarmStates() {}

    /// Returns a generated environment after a few random commands and faults, often before their effects have ended.
    public static Snapshot<FabricState> draw(long seed) {
        var dice = new Dice(seed);
        var simulation = FabricSimulation.start(Swarm.fabric(dice), seed);
        for (int act = 0; act < acts(seed); act++) {
            simulation.submit(command(simulation.state(), seed, act));
            simulation.advanceTo(simulation.now().plus(pause(seed, act)));
        }
        return simulation.snapshot();
    }

    public static int acts(long seed) {
        return (int) (seed % (MOST_ACTS + 1));
    }

    public static Command command(FabricState state, long seed, int act) {
        return SwarmCommands.next(state, new Dice(seed), act);
    }

    public static Duration pause(long seed, int act) {
        return Duration.ofMillis((long) (StrictMath.pow(new Dice(seed).roll("pause", "", act), 3) * 600_000));
    }
}
