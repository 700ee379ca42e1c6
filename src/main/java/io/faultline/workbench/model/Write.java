package io.faultline.workbench.model;

import io.faultline.grading.Sheet;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import java.time.Instant;
import java.util.List;

/// Something to be written into the journal of an attempt.
public sealed interface Write {
    AttemptId attempt();

    /// Returns the length of the text that it stores, where that can be long.
    default int characters() {
        return this instanceof AddLine add
                ? add.line().text().length()
                : this instanceof AddTyped add ? add.entry().typed().length() : 0;
    }

    record AddLine(AttemptId attempt, JournalLine line) implements Write {}

    /// @param unfinished it is a script that takes its time
    record AddTyped(AttemptId attempt, ConsoleEntry entry, boolean unfinished) implements Write {
        public AddTyped {
            entry = entry.withoutOutcome(); // it is not stored, and may be large
        }

        public AddTyped(AttemptId attempt, ConsoleEntry entry) {
            this(attempt, entry, false);
        }
    }

    /// The scripts of an attempt that took their time are over.
    record EndTyped(AttemptId attempt) implements Write {}

    record AddUndoPoint(AttemptId attempt, UndoPoint point) implements Write {}

    /// How a lab stands.
    record SaveSheet(AttemptId attempt, Lab lab, Sheet sheet, SimTime at, Instant moved) implements Write {}

    /// It was handed in.
    record HandIn(AttemptId attempt, Receipt receipt) implements Write {}

    record AddMark(AttemptId attempt, Mark mark) implements Write {}

    /// The mark with this number again, further on.
    record MoveMark(AttemptId attempt, Mark mark) implements Write {}

    /// The journal goes on from where another model leads it.
    ///
    /// @param left lines that are left out from now on
    record BeginStretch(AttemptId attempt, Stretch stretch, List<JournalLine> left) implements Write {}

    /// A line of the past is skipped from now on. Marks after it tell of a history that no replay leads to any more.
    record Spoil(AttemptId attempt, JournalLine line) implements Write {}
}
