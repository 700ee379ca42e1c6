package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.blueprint.ScriptLine;
import io.faultline.blueprint.Wait;
import io.faultline.lab.Check;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.rehearsal.LearnerCommands;
import io.faultline.testing.Screens;
import io.faultline.ui.lab.commands.BlankCommand;
import io.faultline.ui.lab.commands.CommandControl;
import io.faultline.workbench.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// A beginner who does what the page highlights, has each missing command shown, guesses every answer and accepts every
/// offer of Undo.
@NullMarked
final class ScreenLearner {
    private static final int MAX_ACTIONS = 400;
    private static final int MAX_IDLE_ACTIONS = 25;
    private static final int MAX_UNDOS = 4;

    /// The tasks whose text leaves commands to the learner, by lab and check. There it does what the reference solution
    /// does.
    private static final Set<String> OWN_WORK = Set.of(
            "last-man-standing one-left",
            "compare-quorum-designs witness-added",
            "the-split-that-was-not stands-alone",
            "the-split-that-was-not prevented",
            "the-split-that-was-not whole",
            "last-man-standing all-up",
            "leave-the-old-host nobody-left",
            "set-up-hyper-v-replica broker-online");

    private final GuidedPage page;
    private final Set<TaskLine> workedOn = new HashSet<>();
    private final List<String> trail = new ArrayList<>();
    private final List<Integer> undoneToSteps = new ArrayList<>();

    ScreenLearner(GuidedPage page) {
        this.page = page;
    }

    /// Returns what it has done, for the message of a failure.
    String trail() {
        return String.join("\n", trail.subList(Math.max(0, trail.size() - 10), trail.size()))
                + page.currentTask()
                        .map(task -> "\nAt: "
                                + task.state(page.view()).checks().stream()
                                        .map(check -> check.check().id() + ": " + check.feedback())
                                        .toList())
                        .orElse("");
    }

    /// Returns the index of the step at which it arrived after each Undo.
    List<Integer> undoneToSteps() {
        return undoneToSteps;
    }

    int stepIndex() {
        String id = page.visible(StepText.class)
                .findFirst()
                .orElseThrow()
                .getElement()
                .getAttribute("data-step");
        return page.view().lab().steps().stream().map(Step::id).toList().indexOf(id);
    }

    /// Returns the highlighted command, with the right values in its blanks.
    Optional<String> nextCommand() {
        return page.visible(Component.class)
                .filter(control -> control instanceof CommandControl)
                .filter(control -> Screens.all(control, NativeButton.class).stream()
                        .anyMatch(button -> button.hasClassName("next")))
                .findFirst()
                .map(ScreenLearner::commandOf);
    }

    /// Returns the line of a run button, or of a form that is filled in correctly.
    static String commandOf(Component control) {
        if (!(control instanceof BlankCommand form)) {
            return control.getElement().getChild(2).getTextRecursively();
        }
        var line = new StringBuilder(form.command().texts().getFirst());
        for (int i = 0; i < form.command().blanks().size(); i++) {
            line.append(form.command().blanks().get(i).value())
                    .append(form.command().texts().get(i + 1));
        }
        return line.toString();
    }

    /// Returns **Show the command** of a current task that has no command to fill in.
    Optional<NativeButton> showCommandButton() {
        return page.visible(NativeButton.class)
                .filter(button ->
                        button.hasClassName("show-command") && button.findAncestor(BlankCommand.class) == null)
                .filter(button -> page.currentTask().equals(Optional.of(button.findAncestor(TaskLine.class))))
                .findFirst();
    }

    void run(String command) {
        trail.add(command);
        page.run(command);
        page.latest().newConsole().reversed().stream()
                .takeWhile(entry -> entry.at().equals(page.latest().now()))
                .limit(3)
                .flatMap(entry -> entry.outcome().stream())
                .filter(Outcome::hasError)
                .limit(1)
                .forEach(error -> trail.add("  " + error));
    }

    /// Goes on until the condition holds, and returns false if the page offers no way there.
    boolean goOnUntil(BooleanSupplier reached) {
        int idle = 0;
        for (int action = 0;
                action < MAX_ACTIONS && idle < MAX_IDLE_ACTIONS && undoneToSteps.size() <= MAX_UNDOS;
                action++) {
            if (reached.getAsBoolean()) {
                return true;
            }
            Optional<TaskLine> before = page.currentTask();
            if (!act(idle)) {
                return false;
            }
            idle = page.currentTask().equals(before) ? idle + 1 : 0;
        }
        return false;
    }

    boolean finish() {
        return goOnUntil(() -> page.visible(DeadEndNotice.class).findAny().isEmpty()
                && page.view().openWork().steps().isEmpty()
                && page.button("go-on").isEmpty());
    }

    private boolean act(int idle) {
        Optional<NativeButton> undo = page.visible(DeadEndNotice.class)
                .flatMap(notice -> Screens.all(notice, NativeButton.class).stream())
                .findFirst();
        if (undo.isPresent()) {
            trail.add(Screens.text(page.visible(DeadEndNotice.class).findFirst().orElseThrow())
                    .substring(0, 20));
            click(undo.get());
            undoneToSteps.add(stepIndex());
            return true;
        }
        Optional<Check> question = page.currentTask()
                .flatMap(task -> task.state(page.view()).progress().openQuestions().stream()
                        .findFirst());
        Optional<String> command = nextCommand();
        Optional<Check> ownWork = page.currentTask().stream()
                .filter(task -> question.isEmpty() && !workedOn.contains(task))
                .flatMap(task -> task.checks().stream())
                .filter(check -> OWN_WORK.contains(page.play().lab().id() + " " + check.id()))
                .findFirst();
        if (ownWork.isPresent()) {
            workedOn.add(page.currentTask().orElseThrow());
            followReference(ownWork.get());
        } else if (command.isPresent()) {
            run(command.get());
        } else if (question.isPresent()) {
            answer(question.get());
        } else if (showCommandButton().isPresent()) {
            click(showCommandButton().orElseThrow());
        } else {
            // It tries the plain wait button too, but not for ever.
            Optional<NativeButton> button = page.button("skip-wait", "next")
                    .or(() -> page.button("go-on", "primary"))
                    .or(() -> page.button("skip-wait").filter(_ -> idle < 5))
                    .or(() -> page.visible(HintBar.class)
                            .flatMap(bar -> Screens.all(bar, NativeButton.class).stream())
                            .filter(NativeButton::isVisible)
                            .findFirst())
                    .or(() -> page.button("go-on"));
            button.ifPresent(this::click);
            return button.isPresent();
        }
        return true;
    }

    private void followReference(Check check) {
        for (var move : LearnerCommands.ofReference(page.play(), check.id())) {
            ScriptLine line = move.apply(page.latest().state(), page.latest().now());
            if (line.when() instanceof Wait.For(Duration length)) {
                run("Start-Sleep -Seconds " + length.toSeconds());
            }
            if (!(line.when() instanceof Wait.No)) {
                page.waitForTask(false, () -> {});
                page.update();
            }
            if (line.hasCommand()) {
                run(line.command());
            }
        }
    }

    private void click(NativeButton button) {
        trail.add("[" + button.getText() + " at " + page.latest().now() + "]");
        page.click(button);
    }

    private void answer(Check check) {
        Question question = check.question().orElseThrow();
        trail.add("answer " + check.id());
        page.answer(
                check.id(),
                switch (question.kind()) {
                    case TEXT -> "A sample answer. ".repeat(question.least());
                    case NUMBER -> "0";
                    case CHOICE -> question.options().getFirst().id();
                },
                _ -> {});
        page.update();
    }
}
