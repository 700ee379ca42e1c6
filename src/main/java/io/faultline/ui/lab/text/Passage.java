package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.console.CommandTraits;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import io.faultline.ui.glossary.TermMarker;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.NoteBlock;
import io.faultline.ui.lab.pane.Prose;
import io.faultline.ui.lab.pane.SimulatorOnly;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The text of a situation or of one task. The component of a block is created when it is first shown.
final class Passage extends Div {
    private final List<Part> parts = new ArrayList<>();
    private final Mode mode;
    private final Bench bench;
    private final TermMarker terms;
    private @Nullable Div retryPlace;
    private boolean inOutcome;
    private boolean achieved = true;

    /// A block, and what is known about it if it is a command.
    static final class Part {
        private final TextBlock block;
        private final int occurrence;
        private final boolean changes;
        private final boolean outcome;
        private boolean run;

        /// Where in the history it last failed, while it is not run; otherwise -1.
        private int failedAt = -1;

        private boolean shown;
        private boolean withheld;
        private boolean reached;
        private @Nullable Component component;
        private @Nullable RunLine button;

        private Part(TextBlock block, int occurrence, boolean outcome) {
            this.outcome = outcome;
            this.block = block;
            this.occurrence = occurrence;
            this.changes = block instanceof TextBlock.Run command && !CommandTraits.isReadOnly(command.line());
        }

        String command() {
            return block instanceof TextBlock.Run command ? command.line() : "";
        }

        boolean changesSomething() {
            return changes;
        }

        boolean isRun() {
            return run;
        }

        int failedAt() {
            return failedAt;
        }

        boolean isWithheld() {
            return withheld;
        }

        /// Returns its button, if that is on the screen.
        Optional<RunLine> button() {
            return Optional.ofNullable(button).filter(_ -> shown);
        }
    }

    Passage(Mode mode, Bench bench, TermMarker terms) {
        this.mode = mode;
        this.bench = bench;
        this.terms = terms;
        addClassName("passage");
    }

    /// Adds a block at the end.
    ///
    /// @param occurrence for a command, how often the lab has asked for it up to here
    void append(TextBlock block, int occurrence) {
        if (block instanceof TextBlock.Outcome(boolean begins)) {
            inOutcome = begins;
        } else {
            parts.add(new Part(block, occurrence, inOutcome));
        }
    }

    Stream<Part> commands() {
        return parts.stream().filter(part -> part.block instanceof TextBlock.Run);
    }

    /// Notes which commands have been run, and which would give away an answer. In an open action, a change is
    /// still to be run if it has failed, or if it was run in vain before a change above it.
    ///
    /// @param mustSucceed whether this is the text of an open action
    void follow(CommandHistory history, OpenChoices choices, boolean mustSucceed) {
        int previousChange = -1;
        for (Part part : commands().toList()) {
            boolean tried = history.contains(part.command(), part.occurrence)
                    && !(mustSucceed && part.changes && history.wasPremature(part.command(), previousChange));
            part.run =
                    tried && (!mustSucceed || !part.changes || history.hasSucceeded(part.command(), part.occurrence));
            part.failedAt = tried && !part.run ? history.lastIndexOf(part.command()) : -1;
            part.withheld = part.changes && choices.areNamedIn(part.command());
            if (part.changes && part.run) {
                previousChange = Math.max(previousChange, history.lastIndexOf(part.command()));
            }
        }
    }

    /// Sets whether the explanations of its outcome are true, and so may be shown.
    void setAchieved(boolean now) {
        achieved = now;
    }

    boolean hasUntriedChange() {
        return commands().anyMatch(part -> part.changes && !part.run && part.failedAt < 0);
    }

    boolean hasFailedChange() {
        return commands().anyMatch(part -> part.failedAt >= 0);
    }

    boolean hasChanges() {
        return commands().anyMatch(Part::changesSomething);
    }

    /// Returns whether the text says to wait after the last change that was tried, and before any other.
    boolean saysToWait() {
        boolean wait = false;
        for (Part part : parts) {
            if (part.changes && !part.run && part.failedAt < 0) {
                return wait;
            }
            wait = part.block instanceof TextBlock.Wait || (wait && !part.changes);
        }
        return wait;
    }

    boolean hasChangeToRun() {
        return commands().anyMatch(part -> part.changes && !part.run);
    }

    /// Returns whether the learner has just run one of its commands, and has not run all queries.
    boolean isBeingWorkedThrough(CommandHistory history) {
        return commands().anyMatch(part -> history.endsWith(part.command()))
                && parts.stream()
                        .skip(outcomeStart())
                        .anyMatch(part -> part.block instanceof TextBlock.Run && !part.run);
    }

    /// Returns where the text after the action begins. If none of its commands was run, the work was done in another
    /// way, and none is needed any more.
    private int outcomeStart() {
        boolean anyRun = commands().anyMatch(part -> part.changes && part.run);
        int start = parts.size();
        while (start > 0 && !(parts.get(start - 1).changes && (!anyRun || parts.get(start - 1).run))) {
            start--;
        }
        return start;
    }

    void showAll() {
        show(0, parts.size());
    }

    /// Shows the text of an open action. What follows its last change describes the outcome, and waits for that change.
    void showInstructions() {
        int end = parts.size();
        while (end > 0 && !parts.get(end - 1).changes) {
            end--;
        }
        show(0, end == 0 || parts.get(end - 1).run || parts.get(end - 1).withheld ? parts.size() : end);
    }

    void showOutcome() {
        show(outcomeStart(), parts.size());
    }

    void hide() {
        show(0, 0);
    }

    private void show(int start, int end) {
        int position = 0;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            part.shown = i >= start && i < end && !part.withheld && (achieved || !part.outcome);
            if (part.shown && part.component == null) {
                part.component = create(part);
                if (part.component != null) {
                    addComponentAtIndex(position, part.component);
                }
            }
            if (part.component != null) {
                part.component.setVisible(part.shown);
                position++;
            }
        }
        setVisible(getChildren().anyMatch(Component::isVisible));
    }

    /// Opens each panel that the learner has now reached for the first time.
    ///
    /// @param finished whether its task is finished, so that no command needs to be run first
    void openPanels(boolean finished) {
        for (Part part : parts) {
            if ((part.changes && !part.run && !finished) || (part.outcome && !achieved)) {
                return;
            }
            if (part.block instanceof TextBlock.Panel(var panel) && !part.reached) {
                part.reached = true;
                bench.openPanel(panel);
            }
        }
    }

    /// Returns the place below the paragraph that names **Retry this step**, while that is shown.
    Optional<Div> retryPlace() {
        return Optional.ofNullable(retryPlace).filter(Component::isVisible);
    }

    private @Nullable Component create(Part part) {
        return switch (part.block) {
            case TextBlock.Html(String html) -> {
                var prose = new Prose(html, terms);
                if (!html.contains("<strong>Retry this step</strong>")) {
                    yield prose;
                }
                retryPlace = new Div(prose);
                yield retryPlace;
            }
            case TextBlock.Run command -> command(command, part);
            case TextBlock.Note note -> new NoteBlock(note, terms);
            case TextBlock.Task _, TextBlock.Panel _, TextBlock.Outcome _, TextBlock.Wait _ -> null;
        };
    }

    private Div command(TextBlock.Run command, Part part) {
        Div line = new Div();
        line.addClassName("line");
        if (SimulatorOnly.isUsedIn(command.line())) {
            Span mark = new Span("Simulator only");
            mark.addClassName("run-simulator");
            line.add(mark);
        }
        LineUse use = LineUse.of(command, mode);
        if (use == LineUse.READ) {
            line.add(new ReadLine(command.line()));
        } else {
            part.button = new RunLine(command.line(), use, bench);
            line.add(part.button);
        }
        return line;
    }
}
