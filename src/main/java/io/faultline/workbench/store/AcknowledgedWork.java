package io.faultline.workbench.store;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalGaps;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.model.Written;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// What the database has confirmed of one attempt, kept so that it can be written again after a failover to a
/// standby that lags. The lines are shared with the running attempt. Thread-safe.
public final class AcknowledgedWork {
    /// Limits of the console history that is kept. No replay or grade depends on it.
    private static final int MAX_HISTORY_ENTRIES = 200;

    private static final int MAX_HISTORY_CHARACTERS = 100_000;

    private final AttemptId attempt;
    private final List<JournalLine> lines;
    private final NavigableMap<Long, Mark> marks = new TreeMap<>();
    private final List<Stretch> stretches;
    private final Deque<ConsoleEntry> history = new ArrayDeque<>();
    private int historyCharacters;
    private Optional<Write> sheet = Optional.empty();
    private Optional<Receipt> receipt;

    /// The keys of the newest rows of an attempt, each 0 if there is no such row.
    ///
    /// @param markMicros the virtual time of the newest mark, which is updated in place
    record Position(long attempt, long line, long mark, long markMicros, long typed) {}

    /// Starts with what was loaded from the database.
    public AcknowledgedWork(AttemptId attempt, Written loaded, Optional<Receipt> receipt) {
        this.attempt = attempt;
        this.lines = new ArrayList<>(loaded.lines());
        this.stretches = new ArrayList<>(loaded.stretches());
        this.receipt = receipt;
        loaded.marks().forEach(mark -> marks.put(mark.number(), mark));
    }

    AttemptId attempt() {
        return attempt;
    }

    public synchronized boolean isSubmitted() {
        return receipt.isPresent();
    }

    synchronized Optional<Write> sheet() {
        return sheet;
    }

    /// Records a write that has been committed.
    synchronized void add(Write write) {
        switch (write) {
            case Write.AddLine add -> lines.add(add.line());
            case Write.AddTyped add -> addToHistory(add.entry());
            case Write.EndTyped _, Write.AddUndoPoint _ -> {}
            case Write.SaveSheet save -> sheet = Optional.of(save);
            case Write.HandIn handIn -> receipt = Optional.of(handIn.receipt());
            case Write.AddMark add -> marks.put(add.mark().number(), add.mark());
            case Write.MoveMark move -> marks.replace(move.mark().number(), move.mark());
            case Write.BeginStretch begin -> {
                stretches.add(begin.stretch());
                begin.left().forEach(this::replace);
            }
            case Write.Spoil spoil -> {
                replace(spoil.line());
                marks.values().removeIf(mark -> mark.lines() >= spoil.line().seq());
            }
        }
    }

    private void replace(JournalLine line) {
        lines.set((int) line.seq() - 1, line);
    }

    private void addToHistory(ConsoleEntry entry) {
        history.add(entry);
        historyCharacters += entry.typed().length();
        while (history.size() > MAX_HISTORY_ENTRIES || historyCharacters > MAX_HISTORY_CHARACTERS) {
            historyCharacters -= history.removeFirst().typed().length();
        }
    }

    synchronized Position position() {
        int line = lines.size();
        while (line > 0 && JournalGaps.isPlaceholder(lines.get(line - 1))) {
            line--;
        }
        Optional<Mark> mark = Optional.ofNullable(marks.lastEntry()).map(Map.Entry::getValue);
        return new Position(
                attempt.value(),
                line,
                mark.map(Mark::number).orElse(0L),
                mark.map(last -> last.at().micros()).orElse(0L),
                history.isEmpty() ? 0 : history.getLast().number());
    }

    /// Returns the acknowledged lines that a stored journal lacks.
    public synchronized List<JournalLine> missingFrom(Written stored) {
        return lines.stream()
                .filter(line -> !JournalGaps.isPlaceholder(line))
                .filter(line -> counterpart(line, stored)
                        .filter(other -> other.at().equals(line.at())
                                && other.kind() == line.kind()
                                && other.text().equals(line.text()))
                        .isEmpty())
                .toList();
    }

    /// Returns whether other lines have been stored in place of missing ones, which then cannot be written again.
    public boolean conflictsWith(Written stored) {
        return missingFrom(stored).stream()
                .anyMatch(line -> counterpart(line, stored).isPresent());
    }

    private static Optional<JournalLine> counterpart(JournalLine line, Written stored) {
        return line.seq() > stored.lines().size()
                ? Optional.empty()
                : Optional.of(stored.lines().get((int) line.seq() - 1))
                        .filter(other -> !JournalGaps.isPlaceholder(other));
    }

    /// Returns the writes that complete a stored journal whose marks have been deleted.
    ///
    /// @param lastTyped the number of the newest stored console entry
    synchronized List<Write> writesToComplete(Written stored, long lastTyped) {
        List<Write> writes = new ArrayList<>();
        missingFrom(stored).forEach(line -> writes.add(new Write.AddLine(attempt, line)));
        lines.stream().filter(JournalLine::isSpoiled).forEach(line -> writes.add(new Write.Spoil(attempt, line)));
        stretches.stream()
                .skip(stored.stretches().size())
                .forEach(stretch -> writes.add(new Write.BeginStretch(attempt, stretch, List.of())));
        marks.values().forEach(mark -> writes.add(new Write.AddMark(attempt, mark)));
        history.stream()
                .filter(entry -> entry.number() > lastTyped)
                .forEach(entry -> writes.add(new Write.AddTyped(attempt, entry)));
        sheet.ifPresent(writes::add);
        receipt.ifPresent(submitted -> writes.add(new Write.HandIn(attempt, submitted)));
        return writes;
    }
}
