package io.faultline.workbench.live;

import io.faultline.console.ConsoleOptions;
import io.faultline.console.ShellError;
import io.faultline.console.Where;
import io.faultline.eventlog.OperationFailures;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.Command;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Reports the operations of menus and wizards that fail after they have started. No prompt waits for those.
@NullMarked
final class LateFailures {

    private record Started(Command command, long position, Where source) {}

    private final List<Started> started = new ArrayList<>();

    /// Returns the position in the history from which to look for failures. Call it before the commands run.
    static long position(Run run, List<Command> commands) {
        return OperationFailures.position(commands, run.stage().moment().past());
    }

    void watch(List<Command> accepted, long position, Where source) {
        accepted.stream()
                .filter(OperationFailures::canFailLater)
                .forEach(command -> started.add(new Started(command, position, source)));
    }

    /// Returns the errors of the operations that have ended since the last call.
    Optional<Outcome> next(Run run, ConsoleOptions options) {
        if (started.isEmpty()) {
            return Optional.empty();
        }
        List<Started> ended = started.stream()
                .filter(each -> !run.stage().isUnderWay(each.command()))
                .toList();
        started.removeAll(ended);
        List<Outcome> errors = new ArrayList<>();
        for (Started each : ended) {
            for (Refusal failure : OperationFailures.findAll(
                    List.of(each.command()),
                    each.position(),
                    run.stage().moment().past())) {
                Refusal shown = options.disclose(failure);
                errors.add(new Outcome.Failed(ShellError.of(ShellError.Kind.CLUSTER, shown, "", each.source())));
            }
        }
        return errors.isEmpty() ? Optional.empty() : Optional.of(new Outcome.Several(errors));
    }
}
