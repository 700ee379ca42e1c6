package io.faultline.ui.lab.text;

import com.vaadin.flow.component.ClickEvent;
import com.vaadin.flow.component.html.Footer;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.verdict.Telling;
import io.faultline.workbench.Attempt;
import java.util.List;
import java.util.Optional;

/// The row below the current task: a hint, and the ways to go on.
final class TaskActions extends Footer {
    private final Attempt attempt;
    private final Bench bench;
    private final HintBar hint;
    private final SkipControl skip;
    private final NativeButton next = new NativeButton();
    private final NativeButton readAhead = new NativeButton();
    private final Span note = new Span();
    private final Runnable showAgain;
    private Runnable onNext = () -> {};

    /// The step that follows the one that is shown.
    record NextStep(Step step, Runnable turnTo) {}

    /// Creates the row.
    ///
    /// @param showAgain shows the column again after the learner has looked past a task
    TaskActions(Lab lab, Attempt attempt, Bench bench, Runnable showAgain) {
        this.attempt = attempt;
        this.bench = bench;
        this.showAgain = showAgain;
        this.hint = new HintBar(lab, bench, attempt);
        this.skip = new SkipControl(bench);
        note.addClassName("step-end");
        next.addClassNames("btn", "go-on");
        readAhead.addClassNames("text-row", "read-ahead");
        readAhead.setVisible(false);
        next.addClickListener(this::goOn);
        readAhead.addClickListener(this::goOn);
        add(note, hint, next, skip);
    }

    /// Returns the row that leads past a task that can be skipped. It belongs below the text, away from the skip
    /// button.
    NativeButton readAheadRow() {
        return readAhead;
    }

    private void goOn(ClickEvent<NativeButton> click) {
        if (click.getClickCount() < 2) { // the second click of a double-click would pass over what has appeared
            getElement().executeJs(ColumnScripts.KEEP_FOCUS);
            onNext.run();
        }
    }

    void show(Lab lab, Step step, StepText text, Optional<NextStep> nextStep, Sheet sheet, Telling telling) {
        Optional<TaskLine> current = text.current();
        List<Check> questions =
                current.map(task -> task.state(sheet, telling).openQuestions()).orElse(List.of());
        List<Check> predictions = questions.stream().filter(Check::isPrediction).toList();
        boolean withholds = text.endsWithCurrent()
                && (step.partial()
                        || nextStep.filter(after -> after.step().hidden()).isPresent());
        // A hint is about the whole step, so it could tell what follows the prediction.
        hint.show(step, sheet, !predictions.isEmpty() && step.partial() && text.hasWorkAfterQuestion());
        List<Check> skippable = current.map(task -> task.skippable(sheet)).orElse(List.of());
        skip.show(skippable, current.map(TaskLine::title).orElse(""), false);

        boolean done = sheet.done().contains(step.id());
        boolean independent = nextStep.filter(after -> !after.step().hidden()
                        && sheet.open().contains(after.step().id()))
                .isPresent();
        boolean answerFirst =
                questions.stream().anyMatch(skippable::contains) && (!independent || !predictions.isEmpty());
        boolean readsAhead = false;
        if (answerFirst) {
            next.setVisible(false);
        } else if (!predictions.isEmpty() && withholds && telling.ticks()) {
            offer("Continue without predicting", false, () -> {
                predictions.forEach(check -> attempt.readPast(check.id()));
                showAgain.run();
            });
        } else if (current.isPresent() && text.hasNextTask()) {
            offer("Next task", !telling.ticks() && questions.isEmpty(), () -> lookPast(text));
        } else if (!skippable.isEmpty() && nextStep.isPresent()) {
            readsAhead = true;
            next.setVisible(false);
            onNext = nextStep.get().turnTo();
            String label = "Read ahead: " + StepList.title(lab, nextStep.get().step());
            if (!label.equals(readAhead.getText())) {
                readAhead.setText(label);
            }
        } else if (nextStep.isPresent()) {
            boolean due = done && current.isEmpty() && !sheet.handedIn();
            offer(
                    due
                            ? "Continue to "
                                    + uncapitalized(
                                            StepList.title(lab, nextStep.get().step()))
                            : "Next step",
                    due,
                    nextStep.get().turnTo());
        } else {
            next.setVisible(false);
        }
        readAhead.setVisible(readsAhead);
        boolean finished = lab.steps().stream().map(Step::id).allMatch(sheet.done()::contains);
        note.setVisible(finished && nextStep.isEmpty() && !bench.isReadOnly());
        note.setText(note.isVisible() ? lastWords(sheet) : "");
    }

    private static String uncapitalized(String title) {
        return Character.toLowerCase(title.charAt(0)) + title.substring(1);
    }

    private void lookPast(StepText text) {
        text.lookPast();
        showAgain.run();
    }

    private void offer(String label, boolean primary, Runnable action) {
        onNext = action;
        next.setVisible(true);
        if (!label.equals(next.getText())) {
            next.setText(label);
        }
        next.setClassName("primary", primary);
        next.setClassName("quiet", !primary);
    }

    private static String lastWords(Sheet sheet) {
        if (sheet.verdicts().stream().anyMatch(Verdict::wasUndone)) {
            return "A task no longer holds. Restore it before you submit the lab.";
        }
        if (!sheet.answers().stream().allMatch(answer -> answer.isGiven() || answer.isLocked())) {
            return "Some questions are not answered yet. Answer them before you submit the lab.";
        }
        return (sheet.skipped().isEmpty() ? "All steps are complete." : "No step is open.")
                + " You can submit the lab.";
    }
}
