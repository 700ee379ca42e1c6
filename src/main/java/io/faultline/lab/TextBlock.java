package io.faultline.lab;

import io.faultline.lab.command.CommandBlanks;
import java.util.List;
import java.util.Optional;

/// A piece of a lab's text, in the order in which it is read. All HTML in it is safe to show: it was made from
/// Markdown without raw HTML and went through a sanitizer that keeps text, emphasis, lists, code and https links.
public sealed interface TextBlock {

    /// The block as it is read in one attempt.
    default TextBlock filled(Variant variant) {
        return switch (this) {
            case Html html -> new Html(variant.html(html.html()));
            case Task task -> new Task(task.number(), variant.html(task.html()), task.checks());
            case Run run ->
                new Run(variant.text(run.line()), run.modes(), run.blanks().map(left -> left.map(variant::text)));
            case Note note -> new Note(variant.text(note.title()), note.ledger(), variant.html(note.html()));
            case Panel _, Outcome _, Wait _ -> this;
        };
    }

    /// Headings, paragraphs, lists.
    record Html(String html) implements TextBlock {}

    /// Something to do, with the checks that tick when it is done.
    ///
    /// @param number its number in the list that it stands in, 0 outside of a list
    /// @param html   one line, without a paragraph around it
    /// @param checks ids, at least one
    record Task(int number, String html, List<String> checks) implements TextBlock {}

    /// A line for the console.
    ///
    /// @param line  as it is to be typed
    /// @param modes in which it is of use by a click; in the others it is only read, or not there at all when it is
    ///              for fewer modes than usual: there it is the answer
    /// @param blanks what of `line` is left to the learner until **Show the command** is selected
    record Run(String line, List<Mode> modes, Optional<CommandBlanks> blanks) implements TextBlock {
        public static final List<Mode> USUAL = List.of(Mode.GUIDED, Mode.ASSISTED);

        public Run(String line, List<Mode> modes) {
            this(line, modes, Optional.empty());
        }

        /// Returns whether a typed line is this command, with any values in its blanks.
        public boolean matches(String typed) {
            return line.equals(typed)
                    || blanks.filter(left -> left.matches(typed)).isPresent();
        }

        /// Returns whether the learner has to find the whole command.
        public boolean isLeftToLearner() {
            return blanks.filter(CommandBlanks::hidesAll).isPresent();
        }
    }

    /// An aside, mostly on what is simplified here.
    ///
    /// @param title  plain text
    /// @param ledger id of the fidelity ledger, empty for an aside about something else
    record Note(String title, String ledger, String html) implements TextBlock {}

    /// The place at which a panel of the lab page opens. It has no text.
    record Panel(Step.Panel panel) implements TextBlock {}

    /// The beginning or end of an explanation below the last changing command or wait of a task, which describes the
    /// outcome of that task. It has no text.
    record Outcome(boolean begins) implements TextBlock {}

    /// The place at which the learner waits until the commands above it have taken effect. It has no text.
    record Wait() implements TextBlock {}
}
