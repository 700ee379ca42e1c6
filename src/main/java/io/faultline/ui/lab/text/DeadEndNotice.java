package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Check;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.tries.DeadEndAdvice;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.LearnerView;
import io.faultline.workbench.view.TaskView;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Says that the instructions of a guided lab no longer lead to the goal of the current or a later task, or that a
/// task of the step has failed, and offers Undo. It blocks nothing.
@NullMarked
final class DeadEndNotice extends Div {
    private final Bench bench;
    private final LocalTime startsAt;
    private final CommandLog commands;
    private final Runnable repeat;
    private final Set<String> reportedFailures = new HashSet<>();
    private final Set<String> dismissed = new HashSet<>();
    private Optional<String> action = Optional.empty();
    private Optional<String> subject = Optional.empty();
    private Supplier<List<String>> remaining = List::of;
    private String stepId = "";
    private @Nullable FabricState state;
    private @Nullable FabricState searchedAfterError;
    private long searches;
    private boolean aboutLaterTask;
    private int linesSeen;
    private boolean departed;

    /// Creates the hidden notice.
    ///
    /// @param repeat shows the commands of the current task as not run
    DeadEndNotice(Bench bench, LocalTime startsAt, CommandLog commands, Runnable repeat) {
        this.commands = commands;
        this.repeat = repeat;
        this.bench = bench;
        this.startsAt = startsAt;
        addClassNames("told", "dead-end");
        getElement().setAttribute("role", "status");
        setVisible(false);
    }

    /// Follows the step that is shown.
    void show(LearnerView view, Step step, StepText text, FabricState now) {
        state = now;
        remaining = text::remainingChanges;
        Optional<String> open = text.current().map(task -> task.state(view)).filter(TaskView::isOpenAction).stream()
                .flatMap(task -> task.skippable().isEmpty()
                        ? task.checks().stream().map(CheckView::check)
                        : task.skippable().stream())
                .filter(check -> check.tense().isDeed() && view.step(step.id()).open())
                .map(Check::id)
                .findFirst();
        boolean departs = hasNewOwnChange(step);
        boolean outdated = aboutLaterTask
                ? departs || view.areAllStepsDone()
                : !step.id().equals(stepId) || (subject.equals(action) && !open.equals(action));
        if (bench.isReadOnly() || outdated) {
            withdraw();
        }
        departed |= departs;
        action.filter(check ->
                        departed && !open.equals(action) && view.check(check).hasPassed())
                .ifPresent(this::lookAhead);
        stepId = step.id();
        action = open;
        view.lab().checksOf(step).stream()
                .map(check -> view.check(check.id()))
                .filter(check -> check.hasFailed()
                        && check.question().isEmpty()
                        && !check.hidden()
                        && !check.progress().undone())
                .filter(check -> reportedFailures.add(check.check().id()))
                .reduce((first, _) -> first)
                .ifPresent(check -> search(check.check().id(), "A task of this step has failed. " + check.feedback()));
    }

    /// Returns whether a change was made since the last call that is not a command of the step.
    private boolean hasNewOwnChange(Step step) {
        List<CommandLog.Line> lines = commands.lines();
        boolean found = lines.stream()
                .skip(linesSeen)
                .filter(CommandLog.Line::hadEffect)
                .anyMatch(line -> step.text().stream()
                        .noneMatch(block ->
                                block instanceof TextBlock.Run run && run.line().equals(line.typed())));
        linesSeen = lines.size();
        return found;
    }

    /// A task that was finished in the learner's own way can leave a state that the later instructions do not fit.
    private void lookAhead(String passed) {
        departed = false;
        if (!isVisible()) {
            search(passed, "From here, the remaining commands no longer complete this lab.");
            aboutLaterTask = true;
        }
    }

    /// A new command may have opened a way on. An error that changed nothing needs no second search.
    @SuppressWarnings("ReferenceEquality")
    void follow(CommandLog.News news) {
        if (news.change() && subject.equals(action)) {
            withdraw();
        }
        if (news.error() && state != searchedAfterError) {
            searchedAfterError = state;
            action.filter(check -> !dismissed.contains(check)).ifPresent(_ -> check());
        }
    }

    /// Looks whether the current task can still be done.
    void check() {
        if (!isVisible()) {
            action.ifPresent(check -> search(check, "The commands of this task no longer reach its goal."));
        }
    }

    private void search(String check, String headline) {
        if (bench.isReadOnly()) {
            return;
        }
        long search = ++searches;
        subject = Optional.of(check);
        aboutLaterTask = false;
        bench.findWayBack(check, remaining.get(), advice -> {
            if (search == searches) {
                removeAll();
                switch (advice) {
                    case DeadEndAdvice.Repeat _ -> askToRepeat();
                    case DeadEndAdvice.UndoTo(UndoPoint point) -> offer(check, point, headline);
                }
                setVisible(true);
            }
        });
    }

    private void askToRepeat() {
        add(new Paragraph("Run the commands of this task again, from the first."));
        repeat.run();
    }

    private void offer(String check, UndoPoint point, String headline) {
        var undo = new NativeButton("Undo to " + Moments.timeOfDay(point.at(), startsAt), _ -> bench.undoTo(point));
        undo.addClassNames("btn", "primary");
        var goOn = new NativeButton("Find my own way", _ -> {
            getElement().executeJs(ColumnScripts.KEEP_FOCUS);
            dismissed.add(check);
            withdraw();
        });
        goOn.addClassNames("btn", "quiet");
        var buttons = new Div(undo, goOn);
        buttons.addClassName("act");
        add(new Paragraph(headline), describe(point), buttons);
    }

    /// Names the first command that Undo takes back.
    private Paragraph describe(UndoPoint point) {
        return commands.firstChangeAfter(point)
                .map(line -> new Paragraph(
                        new Span("Undo returns to before "),
                        new Code(line.typed().lines().findFirst().orElseThrow())))
                .orElseGet(() -> new Paragraph("Undo takes back your waits, skipped tasks and commands since then."));
    }

    private void withdraw() {
        searches++;
        subject = Optional.empty();
        aboutLaterTask = false;
        searchedAfterError = null;
        setVisible(false);
    }
}
