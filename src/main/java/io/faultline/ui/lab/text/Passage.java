package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import io.faultline.ui.glossary.TermMarker;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.NoteBlock;
import io.faultline.ui.lab.pane.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The text of a situation or of one task. The component of a block is created when it is first shown.
final class Passage extends Div {

    private final List<Part> parts = new ArrayList<>();
    private final String step;
    private final Mode mode;
    private final Bench bench;
    private final TermMarker terms;
    private @Nullable Div retryPlace;
    private boolean inOutcome;
    private boolean achieved = true;
    private @Nullable Component questions;

    /// A block, and its state on the page.
    private static final class Part {
        private final TextBlock block;
        private final @Nullable TextCommand command;
        private final boolean outcome;
        private boolean reached;
        private @Nullable Component component;

        Part(TextBlock block, @Nullable TextCommand command, boolean outcome) {
            this.block = block;
            this.command = command;
            this.outcome = outcome;
        }

        boolean is(Predicate<TextCommand> kind) {
            return command != null && kind.test(command);
        }
    }

    Passage(String step, Mode mode, Bench bench, TermMarker terms) {
        this.step = step;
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
        } else if (block instanceof TextBlock.Run run) {
            Optional<TextCommand> first = commands()
                    .filter(other -> run.isLeftToLearner() && other.block().isLeftToLearner())
                    .findFirst();
            parts.add(new Part(block, new TextCommand(run, step, occurrence, first), inOutcome));
        } else {
            parts.add(new Part(block, null, inOutcome));
        }
    }

    Stream<TextCommand> commands() {
        return parts.stream().flatMap(part -> Stream.ofNullable(part.command));
    }

    /// Puts questions below the explanations and queries that they need.
    void ask(Component cards) {
        questions = cards;
    }

    /// Returns the index of the part above which questions stand: a change or a heading, or else the closing notes.
    private int questionPosition() {
        int position = 0;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (part.is(TextCommand::changesSomething)
                    || (part.block instanceof TextBlock.Html(String html) && html.contains("<h3"))) {
                break;
            }
            position = part.block instanceof TextBlock.Note ? position : i + 1;
        }
        return position;
    }

    /// Notes which commands have been run, and which would give away an answer.
    ///
    /// @param mustSucceed whether this is the text of an open action
    void follow(CommandHistory history, OpenChoices choices, boolean mustSucceed) {
        int previousChange = -1;
        for (TextCommand command : commands().toList()) {
            command.follow(history, choices, mustSucceed, previousChange, bench);
            if (command.changesSomething() && command.isRun()) {
                previousChange = Math.max(previousChange, history.lastIndexOf(command.block()));
            }
        }
    }

    /// Sets whether the explanations of its outcome are true, and so may be shown.
    void setAchieved(boolean now) {
        achieved = now;
    }

    boolean hasUntriedChange() {
        return commands().anyMatch(TextCommand::isUntriedChange);
    }

    boolean hasFailedChange() {
        return commands().anyMatch(command -> command.failedAt() >= 0);
    }

    boolean hasChanges() {
        return commands().anyMatch(TextCommand::changesSomething);
    }

    /// Returns whether the text says to wait after the last change that was tried, and before any other. Where the
    /// learner finds the commands, whatever is under way is worth waiting for.
    boolean saysToWait() {
        boolean wait = false;
        for (Part part : parts) {
            if (part.is(TextCommand::isUntriedChange)) {
                return wait || part.is(TextCommand::isHidden);
            }
            wait = part.block instanceof TextBlock.Wait || (wait && !part.is(TextCommand::changesSomething));
        }
        return wait;
    }

    boolean hasChangeToRun() {
        return commands().anyMatch(TextCommand::isChangeToRun);
    }

    /// Returns whether the learner has just run one of its commands, and has not run all queries.
    boolean isBeingWorkedThrough(CommandHistory history) {
        return commands().anyMatch(command -> history.endsWith(command.block()))
                && parts.stream().skip(outcomeStart()).anyMatch(part -> part.is(command -> !command.isRun()));
    }

    /// Returns where the text after the action begins. If none of its commands was run, or the learner was to complete
    /// them, the work was done in another way, and none is needed any more.
    private int outcomeStart() {
        boolean anyRun = commands().anyMatch(command -> command.changesSomething() && command.isRun());
        return endOfLast(command -> command.changesSomething()
                && (!anyRun || command.isRun() || command.block().blanks().isPresent()));
    }

    private int endOfLast(Predicate<TextCommand> kind) {
        int end = parts.size();
        while (end > 0 && !parts.get(end - 1).is(kind)) {
            end--;
        }
        return end;
    }

    void showAll() {
        show(0, parts.size());
    }

    /// Shows the text of an open action. What follows its last change describes the outcome, and waits for that change.
    void showInstructions() {
        int end = endOfLast(TextCommand::changesSomething);
        show(0, end == 0 || parts.get(end - 1).is(last -> last.isRun() || last.isWithheld()) ? parts.size() : end);
    }

    void showOutcome() {
        show(outcomeStart(), parts.size());
    }

    void hide() {
        show(0, 0);
    }

    private void show(int start, int end) {
        int position = 0;
        int questionsAt = questions == null ? -1 : questionPosition();
        for (int i = 0; i <= parts.size(); i++) {
            if (i == questionsAt) {
                position = place(questions, position);
            }
            if (i < parts.size()) {
                Part part = parts.get(i);
                boolean shown =
                        i >= start && i < end && !part.is(TextCommand::isWithheld) && (achieved || !part.outcome);
                if (shown && (part.component == null || part.command != null)) {
                    part.component = part.command == null ? create(part.block) : part.command.draw(mode, bench);
                }
                if (part.component != null) {
                    part.component.setVisible(shown);
                }
                position = place(part.component, position);
            }
        }
        setVisible(getChildren().anyMatch(Component::isVisible));
    }

    /// Adds a component that is new, and returns the position after it.
    private int place(@Nullable Component component, int position) {
        if (component != null && component.getParent().isEmpty()) {
            addComponentAtIndex(position, component);
        }
        return component == null ? position : position + 1;
    }

    /// Opens each panel that the learner has now reached for the first time.
    ///
    /// @param finished whether its task is finished, so that no command needs to be run first
    void openPanels(boolean finished) {
        for (Part part : parts) {
            if ((part.is(TextCommand::isChangeToRun) && !finished) || (part.outcome && !achieved)) {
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

    private @Nullable Component create(TextBlock block) {
        return switch (block) {
            case TextBlock.Html(String html) -> {
                var prose = new Prose(html, terms);
                if (!html.contains("<strong>Retry this step</strong>")) {
                    yield prose;
                }
                retryPlace = new Div(prose);
                yield retryPlace;
            }
            case TextBlock.Note note -> new NoteBlock(note, terms);
            case TextBlock.Run _, TextBlock.Task _, TextBlock.Panel _, TextBlock.Outcome _, TextBlock.Wait _ -> null;
        };
    }
}
