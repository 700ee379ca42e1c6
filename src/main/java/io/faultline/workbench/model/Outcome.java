package io.faultline.workbench.model;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.Where;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;
import java.util.List;

/// What became of a line that somebody typed, or that a button stands for.
public sealed interface Outcome {
    /// It was carried out, and is in the journal.
    ///
    /// @param events what happened at once; a [Event.CommandRefused] among them is the fabric's no
    /// @param source the command as it was typed, which its errors name
    record Accepted(List<String> canonical, List<Recorded<Event>> events, Where source) implements Outcome {
        public Accepted {
            canonical = List.copyOf(canonical);
            events = List.copyOf(events);
        }

        public List<Event.CommandRefused> refusals() {
            return events.stream()
                    .map(Recorded::event)
                    .filter(Event.CommandRefused.class::isInstance)
                    .map(Event.CommandRefused.class::cast)
                    .toList();
        }
    }

    /// A query with a table for an answer.
    record Answered(Rows rows) implements Outcome {}

    /// Help, or a single value.
    record Told(String text, Kind kind) implements Outcome {

        /// What a text is, for code that follows a script.
        public enum Kind {
            OUTPUT,
            WARNING,
            QUESTION,
            STOPPED
        }

        public Told(String text) {
            this(text, Kind.OUTPUT);
        }
    }

    /// A file for whoever typed the line.
    record Saved(String name, String text) implements Outcome {}

    /// One after the other, as a script gives them.
    record Several(List<Outcome> parts) implements Outcome {
        public Several {
            parts = List.copyOf(parts);
        }
    }

    /// The one that it is, or all that it has.
    default List<Outcome> all() {
        return this instanceof Several(var parts) ? parts : List.of(this);
    }

    /// Returns whether the console shows an error for it.
    default boolean hasError() {
        return switch (this) {
            case Accepted accepted -> !accepted.refusals().isEmpty();
            case Answered(var rows) -> !rows.errors().isEmpty();
            case Several(var parts) -> parts.stream().anyMatch(Outcome::hasError);
            case Failed _, OurFault _ -> true;
            case Told _, Saved _ -> false;
        };
    }

    /// Returns about how many characters it takes to show.
    default long characters() {
        return switch (this) {
            case Accepted accepted ->
                accepted.canonical().stream().mapToLong(String::length).sum()
                        + 100L * accepted.events().size();
            case Answered(var rows) ->
                rows.characters()
                        + rows.errors().stream()
                                .mapToLong(Outcome::reportLength)
                                .sum();
            case Told(var text, var _) -> text.length();
            case Saved(var _, var text) -> text.length();
            case Several(var parts) ->
                parts.stream().mapToLong(Outcome::characters).sum();
            case Failed(var error) -> reportLength(error);
            case OurFault(var report) -> report.length();
        };
    }

    private static long reportLength(ShellError error) {
        return error.text().length() + 2L * error.where().line().length();
    }

    /// Nothing was done: the line cannot be read, or names what is not there or not modelled.
    record Failed(ShellError error) implements Outcome {}

    /// Our own code broke. The fabric is as it was before the line.
    record OurFault(String report) implements Outcome {}
}
