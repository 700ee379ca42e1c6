package io.faultline.ui.lab.text;

import io.faultline.console.CommandTraits;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.UndoPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The lines that the learner has run, from the text, a menu or the console, and which of them have failed.
@NullMarked
final class CommandLog {
    private final List<Line> lines = new ArrayList<>();
    private long lastEntry = -1;

    /// One line.
    ///
    /// @param reachedSimulator false if it is known to have given no command, as with an empty pipeline
    record Line(long entry, String typed, SimTime at, boolean failed, boolean reachedSimulator) {
        boolean hadEffect() {
            return reachedSimulator && !failed;
        }
    }

    /// What a view has added.
    ///
    /// @param change whether a line was run that may change something
    record News(boolean change, boolean error) {}

    /// Adds the entries that it has not seen. Later output belongs to the last line before it.
    News add(List<ConsoleEntry> entries) {
        boolean change = false;
        boolean error = false;
        for (ConsoleEntry entry : entries) {
            if (entry.number() <= lastEntry) {
                continue;
            }
            lastEntry = entry.number();
            boolean failed = entry.outcome().filter(Outcome::hasError).isPresent();
            boolean reached = entry.outcome()
                    .map(outcome -> outcome.all().stream().anyMatch(Outcome.Accepted.class::isInstance))
                    .orElse(true);
            if (!entry.typed().isBlank()) {
                lines.add(new Line(entry.number(), entry.typed().strip(), entry.at(), failed, reached));
                change |= !failed && !CommandTraits.isReadOnly(entry.typed());
            } else if (!lines.isEmpty()) {
                Line last = lines.removeLast();
                lines.add(new Line(
                        last.entry(),
                        last.typed(),
                        last.at(),
                        failed || last.failed(),
                        reached || last.reachedSimulator()));
            }
            error |= failed;
        }
        return new News(change, error);
    }

    /// Returns the line at which an undo point was set; nothing if it was set at a wait.
    Optional<Line> firstChangeAfter(UndoPoint point) {
        return lines.stream()
                .filter(line ->
                        line.entry() > point.lastConsoleEntry() && line.at().equals(point.at()))
                .filter(line -> !CommandTraits.isReadOnly(line.typed()))
                .findFirst();
    }

    List<Line> lines() {
        return lines;
    }
}
