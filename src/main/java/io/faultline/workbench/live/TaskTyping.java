package io.faultline.workbench.live;

import io.faultline.console.Shell;
import io.faultline.console.Variables;
import io.faultline.fabric.command.TaskCommand.GoOnWithTask;
import io.faultline.fabric.command.TaskCommand.StopTask;
import io.faultline.fabric.task.TaskRun;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/// Types the lines of scheduled tasks as a person would: the journal has each of them, with the name of its task. What
/// a restart has cut off stays so.
final class TaskTyping {
    private static final int LONGEST_NAME = 1_000;

    private final AttemptId attempt;
    private final GivenLines given;
    private final BiFunction<Run, String, Optional<String>> refusals;
    private final ConsoleLog console;
    private final TreeMap<Integer, Variables> variables = new TreeMap<>();
    private final BiConsumer<List<Write>, ConsoleEntry> typed;

    /// @param refusals says why a command is not allowed, if so
    /// @param typed takes what must be in the journal before the entry may be shown
    TaskTyping(
            AttemptId attempt,
            GivenLines given,
            BiFunction<Run, String, Optional<String>> refusals,
            ConsoleLog console,
            BiConsumer<List<Write>, ConsoleEntry> typed) {
        this.attempt = attempt;
        this.given = given;
        this.refusals = refusals;
        this.console = console;
        this.typed = typed;
    }

    /// All that are due now.
    void type(Run run) {
        for (Optional<TaskRun> due = run.task(); due.isPresent() && !run.isReadOnly(); due = run.task()) {
            TaskRun task = due.get();
            String by = CommandLine.BY_TASK
                    + StorableText.clean(task.task(), LONGEST_NAME).replaceAll("\\R", " ");
            List<Write> writes = new ArrayList<>();
            Optional<String> refusal = refusals.apply(run, task.text());
            Outcome outcome = refusal.<Outcome>map(Outcome.Told::new)
                    .orElseGet(() -> given.whole(run, task.text(), by, known(task), writes));
            boolean refused = refusal.isPresent() || outcome.all().stream().anyMatch(TaskTyping::isRefused);
            given.control(run, new GoOnWithTask(task.id(), refused), by, writes);
            tell(run, task.text() + by, outcome, writes);
        }
        releaseFinished(run);
    }

    private void releaseFinished(Run run) {
        for (int id : List.copyOf(variables.keySet())) {
            if (run.state().maintenance().tasks().runs().stream()
                    .noneMatch(task -> task.id() == id && task.isRunning())) {
                Objects.requireNonNull(variables.remove(id)).close();
            }
        }
    }

    /// The lines of one run of a task know each other's variables.
    private Variables known(TaskRun task) {
        return variables.computeIfAbsent(task.id(), _ -> given.newVariables());
    }

    private static boolean isRefused(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> !accepted.refusals().isEmpty();
            case Outcome.Failed _, Outcome.OurFault _, Outcome.Several _ -> true;
            case Outcome.Told told -> told.equals(TypedLine.STOPPED);
            case Outcome.Answered _, Outcome.Saved _ -> false;
        };
    }

    /// Lets time pass up to `target`, and types all that is due on the way.
    void typeUntil(SimTime target, Run run) {
        while (!run.isReadOnly() && run.advanceToTask(target)) {
            type(run);
        }
        run.advanceTo(target);
    }

    boolean isRunning(Run run) {
        return run.state().maintenance().tasks().runs().stream().anyMatch(TaskRun::isRunning);
    }

    void interrupt(Run run) {
        for (TaskRun task : run.state().maintenance().tasks().runs()) {
            if (task.isRunning() && !run.isReadOnly()) {
                List<Write> writes = new ArrayList<>();
                StopTask stop = new StopTask(task.task(), true);
                tell(run, Shell.print(stop), given.control(run, stop, "", writes), writes);
            }
        }
    }

    private void tell(Run run, String line, Outcome outcome, List<Write> writes) {
        ConsoleEntry entry = console.add(run.now(), line, outcome);
        writes.add(new Write.AddTyped(attempt, entry));
        typed.accept(writes, entry);
    }
}
