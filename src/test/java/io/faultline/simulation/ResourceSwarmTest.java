package io.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.console.JournalCommand;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Dice;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the swarm with resource commands, and reads each of them back from its canonical text.
@NullMarked
@Tag("long")
class ResourceSwarmTest {
    @Test
    void invariantsHoldAndTheClusterRecovers() {
        Coverage coverage = new Coverage();
        for (long run = 0; run < Sweep.of(40, 400); run++) {
            Swarm.run(5 * run + 2, coverage);
        }
    }

    @Test
    void aDiskThatIsTakenOfflineEndsTheMigrationsToIt() {
        Swarm.run(5007172, new Coverage());
        Swarm.run(5010012, new Coverage());
    }

    @Test
    void acceptedCommandsReadBackAsThemselves() {
        for (long seed = 0; seed < Sweep.of(15, 100); seed++) {
            Dice dice = new Dice(seed);
            var simulation = FabricSimulation.start(ResourceSwarm.withRawDisk(Swarm.fabric(dice)), seed);
            for (int act = 0; act < 150; act++) {
                FabricState before = simulation.state();
                Command command = ResourceSwarm.next(before, dice, act);
                long start = simulation.history().count();
                simulation.submit(command);
                if (simulation.history().since(start).stream()
                        .noneMatch(one -> one.event() instanceof Event.CommandRefused)) {
                    String line = Shell.print(command);
                    assertThat(JournalCommand.parse(line).resolve(before, simulation.now()))
                            .as("seed %d: %s", seed, line)
                            .contains(command);
                }
            }
        }
    }
}
