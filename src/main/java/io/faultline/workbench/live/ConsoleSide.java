package io.faultline.workbench.live;

import io.faultline.console.Confirmation;
import io.faultline.console.Shell;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The console of an attempt: lines that come in, scripts that go on step by step, and what is told of them once it is
/// in the journal.
///
/// @param write appends to the journal, and runs what follows once that is committed
/// @param post  puts a letter into the attempt's mailbox
record ConsoleSide(
        AttemptId attempt,
        GivenLines given,
        ConsoleLog log,
        Showing showing,
        UndoRecorder undo,
        BiConsumer<List<Write>, Runnable> write,
        Consumer<Runnable> post) {

    static final String NOT_CANCELED =
            "The operation continues. Canceling it with Ctrl+C is not supported in this simulator.";

    /// Variables end with the console in which they were set.
    void begin(Run run, List<ConsoleEntry> typed) {
        if (typed.stream().map(ConsoleEntry::typed).anyMatch(Shell::remembers)) {
            String told =
                    "A new console session has started. Variables from the previous session are no longer defined.";
            log.committed(log.add(run.now(), "", new Outcome.Told(told)).number());
        }
    }

    /// Answers a line without carrying it out.
    void tell(Run run, String typed, String text, CompletableFuture<Outcome> result) {
        Outcome told = new Outcome.Told(text);
        log.committed(log.add(run.now(), typed, told).number());
        showing.changed();
        result.complete(told);
    }

    /// @param result completed once what the line did is in the journal; at once when it did nothing
    void carryOut(Run run, String typed, boolean atPrompt, CompletableFuture<Outcome> result) {
        UndoRecorder.Action line = undo.beginLine(run);
        UndoRecorder.Position before = undo.position(run);
        List<Write> writes = new ArrayList<>();
        Outcome outcome = atPrompt ? given.enter(run, typed, writes) : given.carryOut(run, typed, writes);
        boolean waits = !writes.isEmpty();
        writes.addAll(undo.afterStep(line, before, run));
        ConsoleEntry entry = log.add(run.now(), typed, outcome);
        writes.add(new Write.AddTyped(attempt, entry, given.isRunning()));
        if (waits) {
            save(writes, entry, () -> result.complete(outcome), showing::answered);
        } else {
            save(writes, entry, () -> {}, showing::answered);
            result.complete(outcome);
        }
    }

    /// Answers a confirmation, and echoes the answer.
    void reply(Run run, String answer) {
        given.reply(answer);
        String echo = answer.isBlank() && !given.readsLine() ? Confirmation.Choice.YES.key() : answer;
        typed(List.of(), log.add(run.now(), "", new Outcome.Told(echo)));
    }

    /// The next step of a script, when it waits for nothing.
    ///
    /// @return whether there was one
    boolean goOn(Run run) {
        if (!given.isRunning()
                || given.isAwaited(run)
                || given.isAsking()
                || run.isReadOnly()
                || given.isStopPending()) {
            return false;
        }
        answer(run); // the output of the cmdlet that it waited for comes first
        List<Write> writes = new ArrayList<>();
        UndoRecorder.Position before = undo.position(run);
        Outcome outcome = given.goOn(run, writes);
        writes.addAll(undo.afterStep(undo.promptLine(), before, run));
        if (!given.isRunning()) {
            writes.add(new Write.EndTyped(attempt));
        }
        ConsoleEntry entry = log.add(run.now(), "", outcome);
        if (given.isRunning() && !given.isAsking()) {
            // One update per step of a fast loop would flood the browser, so these use the regular update rate.
            save(writes, entry, () -> {}, showing::changed);
        } else {
            typed(writes, entry);
        }
        return true;
    }

    /// Shows what cmdlets that have returned by now have done.
    void answer(Run run) {
        for (Optional<Outcome> next = given.answers(run); next.isPresent(); next = given.answers(run)) {
            typed(List.of(), log.add(run.now(), "", next.get()));
        }
    }

    /// Ends the line that has not come back yet; what it has told the fabric is done all the same.
    void interrupt(Run run) {
        Outcome outcome = given.isBlockedByOperation(run)
                ? new Outcome.Several(List.of(TypedLine.STOPPED, new Outcome.Told(NOT_CANCELED)))
                : TypedLine.STOPPED;
        if (given.interrupt(run)) {
            typed(List.of(new Write.EndTyped(attempt)), log.add(run.now(), "", outcome));
        }
    }

    /// A script or a scheduled task has typed something.
    void typed(List<Write> writes, ConsoleEntry entry) {
        showing.changed();
        save(writes, entry, () -> {}, showing::answered);
    }

    /// Stores the writes of an entry, and then shows it. Output without writes still waits for the commands before it.
    ///
    /// @param acknowledge runs on the committing thread
    /// @param show runs in the attempt's mailbox
    private void save(List<Write> writes, ConsoleEntry entry, Runnable acknowledge, Runnable show) {
        long number = entry.number();
        if (!writes.isEmpty()) {
            log.awaitCommit(number);
        }
        write.accept(writes, () -> {
            acknowledge.run();
            post.accept(() -> {
                log.committed(number);
                show.run();
            });
        });
    }
}
