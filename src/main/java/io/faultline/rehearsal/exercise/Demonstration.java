package io.faultline.rehearsal.exercise;

import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.kernel.SimTime;
import java.util.List;

/// What an instructor did in a sandbox. All times count from the start of the sandbox.
///
/// @param blueprint the YAML text of the initial environment
/// @param setup     the commands before the recording, which prepare or break the environment
/// @param solution  the recorded commands
public record Demonstration(
        String blueprint,
        long seed,
        List<TimedCommand> setup,
        SimTime start,
        List<TimedCommand> solution,
        SimTime end) {

    public Demonstration {
        setup = List.copyOf(setup);
        solution = List.copyOf(solution);
    }
}
