package io.faultline.ui.lab.text;

import io.faultline.console.CommandTraits;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The lines that the learner has run, from the text, a menu or the console, and which of them have failed.
@NullMarked
final class CommandLog {
    private final List<Line> lines = new ArrayList<>();
    private long lastEntry = -1;

    record Line(String typed, SimTime at, boolean failed) {}

    /// What a view has added.
    ///
    /// @param change whether a line was run that may change something
    record News(boolean change, boolean error) {}

    /// Adds the entries that it has not seen. An error belongs to the last line before it.
    News add(List<ConsoleEntry> entries) {
        boolean change = false;
        boolean error = false;
        for (ConsoleEntry entry : entries) {
            if (entry.number() <= lastEntry) {
                continue;
            }
            lastEntry = entry.number();
            boolean failed = entry.outcome().filter(Outcome::hasError).isPresent();
            if (!entry.typed().isBlank()) {
                lines.add(new Line(entry.typed().strip(), entry.at(), failed));
                change |= !failed && !CommandTraits.isReadOnly(entry.typed());
            } else if (failed && !lines.isEmpty()) {
                Line last = lines.removeLast();
                lines.add(new Line(last.typed(), last.at(), true));
            }
            error |= failed;
        }
        return new News(change, error);
    }

    List<Line> lines() {
        return lines;
    }
}
