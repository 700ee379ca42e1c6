package io.faultline.rehearsal;

import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lab.view.LabView;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// Gives tests outside this package the commands that lint knows for a lab.
@NullMarked
public final class LearnerCommands {

    private LearnerCommands() {}

    /// Returns the command with another host, VM, volume or drive in each place that names one.
    public static List<String> withOtherObjects(String command, FabricState state) {
        return Substitution.in(command, state).stream()
                .filter(change -> change.object() && change.rank() == 0)
                .map(change -> change.applyTo(command))
                .toList();
    }

    /// Returns the lines with which the reference solution does the task of a check, for a state at a time.
    public static List<BiFunction<FabricState, SimTime, ScriptLine>> ofReference(Play play, String check) {
        LabSolution reference = WayOn.read(
                        LabLibrary.shipped().folder(play.lab().id()), "golden.yaml", play)
                .orElseThrow();
        return TaskRoute.ofSolution(TaskRoute.ofText(play), reference).legs().stream()
                .filter(leg -> leg.task().checks().contains(check))
                .flatMap(leg -> leg.moves().stream())
                .<BiFunction<FabricState, SimTime, ScriptLine>>map(
                        move -> (state, now) -> move.about(LabView.scene(state, now, play.variant())))
                .toList();
    }
}
