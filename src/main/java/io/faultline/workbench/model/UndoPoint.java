package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;

/// The moment just before a command or a wait that changed something.
///
/// @param number increases within an attempt
/// @param lines the number of journal lines before it
/// @param lastConsoleEntry the number of the last console entry before it
public record UndoPoint(long number, long lines, SimTime at, long lastConsoleEntry) {

    /// Returns whether a history of so many lines, which ends at this time, continues past the point.
    public boolean isBefore(long lineCount, SimTime end) {
        return lines <= lineCount && !at.isAfter(end) && (lines < lineCount || end.isAfter(at));
    }

    /// Returns whether the console had an entry at this point. Numbers without a stored entry are used again after a
    /// restart, so the time decides too.
    public boolean includes(ConsoleEntry entry) {
        return entry.number() <= lastConsoleEntry && !entry.at().isAfter(at);
    }

    public RetryPoint toRetryPoint() {
        return new RetryPoint.AfterLines(lines, at);
    }
}
