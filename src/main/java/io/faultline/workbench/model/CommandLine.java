package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A command that was carried out. `number` is what [io.faultline.kernel.Recorded#line] names, so that a chain
/// of causes ends in the line that somebody gave.
///
/// @param byLab the lab gave it by itself: one of its faults
/// @param typed the input that issued it; empty if that is not known, as in an older journal
/// @param prepared whether it led to the state in which a rehearsal opened, so that the user never ran it
public record CommandLine(int number, SimTime at, String text, boolean byLab, String typed, boolean prepared) {
    /// Between a line and the name of the scheduled task that typed it: a comment, so that the line stays one.
    public static final String BY_TASK = " # task ";

    public CommandLine(int number, SimTime at, String text, boolean byLab) {
        this(number, at, text, byLab, "");
    }

    public CommandLine(int number, SimTime at, String text, boolean byLab, String typed) {
        this(number, at, text, byLab, typed, false);
    }

    public CommandLine asPrepared() {
        return new CommandLine(number, at, text, byLab, typed, true);
    }

    /// Returns the command as it was typed, or else its canonical text without the name of a task.
    public String quoted() {
        return typed.isEmpty() ? bare() : typed;
    }

    /// Returns the first command of each input, which can give several.
    public static List<CommandLine> firstOfEachInput(Collection<CommandLine> commands) {
        List<CommandLine> first = new ArrayList<>();
        for (CommandLine line : commands) {
            CommandLine previous = first.isEmpty() ? null : first.getLast();
            if (previous == null
                    || line.typed.isEmpty()
                    || !line.typed.equals(previous.typed)
                    || !line.at.equals(previous.at)) {
                first.add(line);
            }
        }
        return first;
    }

    /// The scheduled task that typed it; none when a person did.
    public Optional<String> task() {
        int at = comment();
        return at == text.length() ? Optional.empty() : Optional.of(text.substring(at + BY_TASK.length()));
    }

    /// Without the name of the task.
    public String bare() {
        return text.substring(0, comment());
    }

    /// Where it begins, if it is one: in quotes it is a part of the line.
    private int comment() {
        int at = text.indexOf(BY_TASK);
        while (at >= 0 && text.substring(0, at).chars().filter(c -> c == '\'').count() % 2 == 1) {
            at = text.indexOf(BY_TASK, at + 1);
        }
        return at < 0 ? text.length() : at;
    }
}
