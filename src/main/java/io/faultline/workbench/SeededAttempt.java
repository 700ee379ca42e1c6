package io.faultline.workbench;

import io.faultline.account.person.PersonId;
import io.faultline.console.SavedVariables;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.live.Turns;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.store.AttemptLease;
import io.faultline.workbench.store.AttemptLeases.Claim;
import io.faultline.workbench.tries.UndoStack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A new attempt that starts with a history.
///
/// @param run the result of the lines, which the attempt continues without another replay
/// @param variables those of its console
record SeededAttempt(
        Beginning beginning,
        Run run,
        List<JournalLine> lines,
        List<Stretch> stretches,
        List<ConsoleEntry> typed,
        UndoStack undo,
        Optional<SavedVariables> variables,
        Pace pace) {

    /// Creates an attempt with a paused clock and nothing to undo.
    SeededAttempt(
            Beginning beginning, Run run, List<JournalLine> lines, List<Stretch> stretches, List<ConsoleEntry> typed) {
        this(beginning, run, lines, stretches, typed, UndoStack.EMPTY, Optional.empty(), Pace.START.paused());
    }

    /// Stores the attempt in one transaction, and then puts it into memory.
    ///
    /// @param alsoStore runs in that transaction
    AttemptId open(
            PersonId owner,
            Instant openedAt,
            OpenAttempts attempts,
            Surroundings around,
            Consumer<AttemptId> alsoStore) {
        Instant now = around.wall().instant();
        Mark mark = run.mark(1, lines.size(), pace, Mark.Why.PACE, now);
        AttemptLease lease = around.journal().inTransaction(() -> {
            AttemptId added = around.attempts().add(owner, beginning, Optional.empty(), openedAt);
            around.attempts().seen(added, now);
            around.lines().write(writes(added, mark, now));
            alsoStore.accept(added);
            return around.leases().acquire(added, Claim.IF_FREE).orElseThrow();
        });
        AttemptId id = lease.attempt();
        run.keepSnapshot();
        var loaded = new Turns.Loaded(run, new Written(lines, List.of(mark), stretches), typed, undo, variables);
        attempts.adopt(new LiveAttempt(
                around.attempts().find(id).orElseThrow(),
                beginning,
                around,
                Optional.of(new LiveAttempt.Held(lease, loaded))));
        return id;
    }

    private List<Write> writes(AttemptId id, Mark mark, Instant now) {
        List<Write> writes = new ArrayList<>();
        lines.forEach(line -> writes.add(new Write.AddLine(id, line)));
        typed.stream()
                .filter(entry -> !entry.typed().isEmpty())
                .forEach(entry -> writes.add(new Write.AddTyped(id, entry)));
        undo.points().forEach(point -> writes.add(new Write.AddUndoPoint(id, point)));
        stretches.forEach(stretch -> writes.add(new Write.BeginStretch(id, stretch, List.of())));
        writes.add(new Write.AddMark(id, mark));
        beginning
                .play()
                .ifPresent(play -> writes.add(
                        new Write.SaveSheet(id, play.lab(), run.sheet().orElseThrow(), run.now(), now)));
        return writes;
    }
}
