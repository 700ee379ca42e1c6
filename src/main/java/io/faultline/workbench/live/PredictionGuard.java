package io.faultline.workbench.live;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.Grader;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.workbench.replay.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Stops a command once if it would show the outcome of a prediction that has no answer yet.
final class PredictionGuard {
    private static final Duration LOOK_AHEAD = Duration.ofMinutes(15);
    private static final int MOST_INSTANTS = 2_000;

    private final Set<String> warned = new HashSet<>();

    /// Tries the commands on a copy of the simulation.
    ///
    /// @return the warning, if they must not be run this time
    Optional<String> check(Run run, List<Command> commands) {
        Optional<Grader> grader = run.stage().grader();
        List<Check> atRisk =
                new ArrayList<>(grader.map(Grader::predictionsAtRisk).orElse(List.of()));
        atRisk.removeIf(prediction -> warned.contains(prediction.id()));
        if (atRisk.isEmpty()) {
            return Optional.empty();
        }
        List<String> forfeited = forfeited(run, grader.orElseThrow(), commands, atRisk);
        warned.addAll(forfeited);
        return forfeited.isEmpty()
                ? Optional.empty()
                : Optional.of("The command was not run, because it would give away "
                        + (forfeited.size() == 1 ? "a question" : forfeited.size() + " questions")
                        + " that you have not answered. Answer first, or run the command again.");
    }

    private static List<String> forfeited(Run run, Grader grader, List<Command> commands, List<Check> predictions) {
        var copy = run.stage().fork(run.stage().snapshot());
        Set<Integer> lines = new HashSet<>();
        Set<String> found = new HashSet<>();
        SimTime limit = run.now().plus(LOOK_AHEAD);
        FabricState before = copy.state();
        long seen = copy.history().count();
        try {
            commands.forEach(command -> lines.add(copy.submit(command)));
            for (int instant = 0; instant < MOST_INSTANTS; instant++) {
                for (Recorded<Event> entry : copy.history().since(seen)) {
                    for (Check prediction : lines.contains(entry.line()) ? predictions : List.<Check>of()) {
                        if (grader.wouldLock(prediction, entry, before, copy.state())) {
                            found.add(prediction.id());
                        }
                    }
                }
                seen = copy.history().count();
                before = copy.state();
                if (!copy.advanceToNext(limit)) {
                    break;
                }
            }
        } catch (RuntimeException fault) {
            return List.of(); // running the commands reports this error
        }
        return List.copyOf(found);
    }
}
