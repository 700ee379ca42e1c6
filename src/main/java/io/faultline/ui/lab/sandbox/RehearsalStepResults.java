package io.faultline.ui.lab.sandbox;

import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalProgress;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of each script in a rehearsal, from its console output and its effects. Output is not stored, so
/// after a restart only the effects remain, and which scripts had passed.
final class RehearsalStepResults {

    /// The result of a script.
    ///
    /// @param messages its warnings and errors, or the effects that are missing
    record ScriptResult(boolean passed, List<String> messages) {
        String title() {
            return passed ? "Passed" : "Failed";
        }
    }

    private static final int MOST_MESSAGES = 250;

    private static final class ScriptOutput {
        private final Set<String> errors = new LinkedHashSet<>();
        private final Set<String> warnings = new LinkedHashSet<>();
        private boolean confirming;
        private String lastText = "";
        private boolean incomplete;
    }

    private final RunbookProcedure procedure;
    private final Map<ScriptId, ScriptOutput> outputs = new HashMap<>();
    private final Set<ScriptId> withoutOutput;
    private RehearsalProgress progress = RehearsalProgress.NONE;
    private Optional<ScriptId> latest = Optional.empty();
    private @Nullable ScriptOutput current;
    private long lastEntry;

    /// Starts with the scripts that passed before the page was opened.
    RehearsalStepResults(RunbookProcedure procedure, Set<ScriptId> passed) {
        this.procedure = procedure;
        passed.forEach(script -> outputs.put(script, new ScriptOutput()));
        withoutOutput = new HashSet<>(passed);
    }

    /// Reads the new console entries, and returns whether there were any.
    ///
    /// @param selected the index of the step on screen, which decides between steps with the same script
    /// @param busy whether a script held the prompt before, so that other input came from a menu
    boolean read(BenchView view, int selected, boolean busy) {
        boolean opening = lastEntry == 0 && view.full();
        List<ConsoleEntry> entries = view.newConsole().stream()
                .filter(entry -> !view.full() || entry.number() > lastEntry)
                .toList();
        for (ConsoleEntry entry : entries) {
            lastEntry = entry.number();
            if (!entry.typed().isEmpty()) {
                Optional<ScriptId> script =
                        find(entry.typed(), opening ? latest.map(ScriptId::step).orElse(0) : selected);
                if (script.isEmpty() || entry.outcome().isEmpty()) {
                    current = busy ? current : null;
                    continue;
                }
                latest = script;
                withoutOutput.remove(script.get());
                current = new ScriptOutput();
                outputs.put(script.get(), current);
            }
            ScriptOutput output = current;
            if (output != null) {
                entry.outcome().ifPresent(outcome -> collect(outcome, output));
            }
        }
        return !entries.isEmpty();
    }

    private Optional<ScriptId> find(String typed, int from) {
        int count = procedure.steps().size();
        return IntStream.range(from, from + count)
                .boxed()
                .flatMap(index -> Stream.of(new ScriptId(index % count, true), new ScriptId(index % count, false)))
                .filter(id -> !typed.isBlank() && procedure.script(id).strip().equals(typed.strip()))
                .findFirst();
    }

    private static void collect(Outcome outcome, ScriptOutput output) {
        switch (outcome) {
            case Outcome.Several(var parts) -> parts.forEach(part -> collect(part, output));
            case Outcome.Failed(var error) -> output.errors.add(error.headline());
            case Outcome.Answered(var rows) -> rows.errors().forEach(error -> output.errors.add(error.headline()));
            case Outcome.Accepted accepted ->
                accepted.refusals()
                        .forEach(refused -> refused.refusals().forEach(refusal -> output.errors.add(refusal.text())));
            case Outcome.OurFault _ -> output.errors.add("The simulator stopped the script with an internal error.");
            case Outcome.Told(String text, Outcome.Told.Kind kind) -> {
                if (kind == Outcome.Told.Kind.STOPPED) {
                    output.errors.add("The script was stopped with Ctrl+C.");
                } else if (output.confirming && !text.equals(RunbookStep.CONFIRMATION)) {
                    output.errors.add("The step was not confirmed. Run it again, and type " + RunbookStep.CONFIRMATION
                            + " in capitals.");
                } else if (kind == Outcome.Told.Kind.WARNING && output.warnings.size() < MOST_MESSAGES) {
                    output.warnings.add(text);
                }
                output.lastText = text;
                output.confirming = kind == Outcome.Told.Kind.QUESTION && text.contains(RunbookStep.CONFIRMATION);
            }
            case Outcome.Saved _ -> {}
        }
    }

    /// Takes the effects as they are after all entries that were read.
    void update(RehearsalProgress checked) {
        progress = checked;
        outputs.forEach((id, output) -> output.incomplete |= !checked.done().contains(id));
    }

    /// Returns the scripts that ran in the console and passed.
    Set<ScriptId> passed() {
        return outputs.keySet().stream()
                .filter(id -> of(id).filter(ScriptResult::passed).isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns whether a script had passed, but has not run in the present console session.
    boolean passedBeforeRestart(ScriptId script) {
        return withoutOutput.contains(script);
    }

    /// Returns the last text of the running script, which is its question while it asks; empty for other input.
    String question() {
        return current == null ? "" : current.lastText;
    }

    /// Returns the script that was entered last.
    Optional<ScriptId> latest() {
        return latest;
    }

    /// Returns the result; empty if the script has not run and has not been replaced by other commands.
    Optional<ScriptResult> of(ScriptId id) {
        ScriptOutput output = outputs.get(id);
        boolean done = progress.done().contains(id);
        if (output == null || (done && output.incomplete && !output.errors.isEmpty())) {
            return done
                    ? Optional.of(new ScriptResult(true, List.of("Its changes have been made.")))
                    : Optional.empty();
        }
        List<String> messages = new ArrayList<>(output.errors);
        if (messages.isEmpty()) {
            Optional.ofNullable(progress.missing().get(id)).ifPresent(messages::add);
            Optional.ofNullable(progress.blocked().get(id))
                    .ifPresent(earlier -> messages.add(procedure.describe(earlier) + " must be completed first."));
        }
        boolean passed = messages.isEmpty();
        messages.addAll(output.warnings);
        return Optional.of(new ScriptResult(passed, messages));
    }
}
