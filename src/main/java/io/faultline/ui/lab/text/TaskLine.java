package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.TestResult;
import io.faultline.grading.Verdict;
import io.faultline.grading.task.CheckProgress;
import io.faultline.grading.task.TaskProgress;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.TextBlock;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.text.TaskSequence.Display;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.verdict.AcceptanceList;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.ui.verdict.Telling;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A task with its questions and its text. Unless it is the current one, its title is a button that expands it.
final class TaskLine extends ListItem {
    private final TextBlock.Task task;
    private final String position;
    private final int number;
    private final List<Check> checks;
    private final Passage passage;
    private final Lab lab;
    private final Bench bench;
    private final LocalTime startsAt;
    private final Runnable onToggle;
    private final Div head = new Div();
    private final Div body = new Div();
    private final Span tick = new Span();
    private final Span spoken = new Span();
    private final Span time = new Span();
    private final Div passes = new Div();
    private final TaskDiagnosis diagnosis = new TaskDiagnosis();
    private final List<QuestionCard> questions = new ArrayList<>();
    private final SkipControl skip;
    private @Nullable NativeButton toggle;
    private @Nullable TaskDetails details;
    private @Nullable Shown shown;
    private @Nullable Shown detailed;
    private List<TestResult> tests = List.of();
    private Display display = Display.HIDDEN;
    private boolean expanded;
    private boolean textOutdated;

    /// What is on the screen; the same again needs no work.
    private record Shown(List<Verdict> verdicts, CheckState state, Telling telling, List<String> passable) {}

    /// Creates a hidden task.
    ///
    /// @param number its position among the `total` tasks of its step, from 1
    /// @param onToggle called when the learner has expanded or collapsed it, so that it must be shown again
    TaskLine(
            TextBlock.Task task,
            int number,
            int total,
            Passage passage,
            Lab lab,
            Bench bench,
            LocalTime startsAt,
            Runnable onToggle) {
        this.task = task;
        this.number = number;
        this.position = "Task " + number + " of " + total;
        this.checks =
                task.checks().stream().flatMap(id -> lab.check(id).stream()).toList();
        this.passage = passage;
        this.lab = lab;
        this.bench = bench;
        this.startsAt = startsAt;
        this.onToggle = onToggle;
        this.skip = new SkipControl(bench);
        addClassName("task");
        getElement().setAttribute("data-checks", String.join(" ", task.checks()));
        head.addClassName("task-head");
        body.addClassName("task-body");
        tick.addClassName("task-tick");
        spoken.addClassName("sr");
        time.addClassNames("task-time", "num");
        passes.addClassNames("told", "ours");
        passes.setVisible(false);
        body.add(diagnosis, passage, passes, skip);
        add(head, body);
        setVisible(false);
    }

    List<Check> checks() {
        return checks;
    }

    Passage passage() {
        return passage;
    }

    String title() {
        return TaskWords.plain(task.html());
    }

    boolean onlyAsks() {
        return checks.stream().allMatch(check -> check.question().isPresent());
    }

    boolean isPrediction() {
        return checks.stream().anyMatch(Check::isPrediction);
    }

    TaskSequence.Task progress(Sheet sheet, Telling telling) {
        boolean commandsRun = passage.commands().anyMatch(Passage.Part::changesSomething) && !passage.hasChangeToRun();
        TaskProgress state = state(sheet, telling);
        return new TaskSequence.Task(
                TaskStatus.of(state, commandsRun),
                state.result() != Verdict.State.OPEN,
                state.result() == Verdict.State.FAILED);
    }

    TaskProgress state(Sheet sheet, Telling telling) {
        return TaskProgress.of(lab, task, sheet, telling.ticks());
    }

    private List<Verdict> verdicts(Sheet sheet) {
        return checks.stream()
                .flatMap(check -> sheet.verdict(check.id()).stream())
                .toList();
    }

    /// Notes what the checks of its actions observe, to tell when the learner's work has changed that.
    void diagnose(Sheet sheet) {
        diagnosis.observe(checks.stream()
                .filter(check -> check.question().isEmpty() && check.isSkippable())
                .flatMap(check -> sheet.verdict(check.id()).stream())
                .toList());
    }

    /// Returns the checks that **Skip this task** skips. The rest of a task follows its prediction, so that goes first.
    List<Check> skippable(Sheet sheet) {
        List<Check> open = state(sheet, Telling.ALL).checks().stream()
                .filter(one ->
                        one.isOpen() && one.answer().filter(Answered::isLocked).isEmpty())
                .map(CheckProgress::check)
                .filter(check -> lab.scoring().rules().allowsSkipping() && check.isSkippable() && !bench.isReadOnly())
                .filter(check -> sheet.open().contains(check.step()) || check.isPrediction())
                .toList();
        List<Check> predictions = open.stream().filter(Check::isPrediction).toList();
        return predictions.isEmpty() ? open : predictions;
    }

    /// Adds a button beside the title of the current task.
    void addToHead(Component button) {
        if (head.indexOf(button) < 0) {
            head.add(button);
        }
    }

    /// Sets whether its text is shown only on request.
    void setTextOutdated(boolean outdated) {
        textOutdated = outdated;
    }

    void addBelowText(Component note) {
        if (body.indexOf(note) < 0) {
            body.addComponentAtIndex(body.indexOf(passage) + 1, note);
        }
    }

    /// Shows its results from a run of the acceptance tests, until its verdicts change.
    void showTests(List<TestResult> all) {
        tests = all.stream()
                .filter(test -> task.checks().contains(test.check()))
                .toList();
        if (!tests.isEmpty()) {
            CheckState state = AcceptanceList.stateOf(tests);
            showState(state, state == CheckState.PASSED ? "passed the last test" : "did not pass the last test");
            detailed = null;
            expanded = state != CheckState.PASSED;
        }
    }

    void show(Sheet sheet, Telling telling, Display wanted) {
        if (wanted == Display.HIDDEN) {
            return; // a task that was shown once is never hidden again
        }
        if (wanted != display) {
            changeDisplay(wanted);
        }
        TaskProgress state = state(sheet, telling);
        Shown now = followState(sheet, state, telling);
        boolean current = display == Display.CURRENT;
        boolean open = expanded || display != Display.ROW || !now.passable().isEmpty();
        setClassName("expanded", expanded);
        if (toggle != null) {
            toggle.getElement().setAttribute("aria-expanded", Boolean.toString(expanded));
        }
        body.setVisible(open);
        if (!open) {
            passage.hide();
            return;
        }
        showQuestions(sheet, telling);
        // No answer does what a command below a question does.
        boolean commandsDue = onlyAsks() && !state.isStepDone() && passage.hasChangeToRun();
        if (display == Display.OUTCOME && !expanded && textOutdated) {
            passage.hide();
        } else if (display == Display.OUTCOME && !expanded && !commandsDue) {
            passage.showOutcome();
        } else if (current
                && !onlyAsks()
                && telling.ticks()
                && lab.scoring().rules().withholdsExplanations()) {
            passage.showInstructions(); // older labs may have instructions below their commands
        } else {
            passage.showAll();
        }
        diagnosis.showIf(current);
        showDetails(now, current);
        skip.show(
                expanded ? skippable(sheet) : List.of(),
                title(),
                !sheet.handedIn()
                        && state.checks().stream().anyMatch(one -> !one.isQuestion() && one.isStillSkipped()));
    }

    private void changeDisplay(Display wanted) {
        boolean current = wanted == Display.CURRENT;
        if (display == Display.HIDDEN || current || display == Display.CURRENT) {
            createHead(current);
            expanded = false;
            if (details != null) {
                details.setOpen(false);
            }
        }
        display = wanted;
        setVisible(true);
        setClassName("now", current);
        getElement().setAttribute("data-display", wanted.name().toLowerCase(Locale.ROOT));
        getElement().setAttribute("aria-current", current ? "step" : "false");
    }

    private void createHead(boolean current) {
        head.removeAll();
        String words = CommandCode.format(task.html());
        if (current) {
            Div count = new Div(position);
            count.addClassName("task-position");
            H3 title = new H3(new Html("<span>" + words + "</span>"));
            title.addClassName("task-words");
            title.getElement().setAttribute("tabindex", "-1");
            toggle = null;
            head.add(count, title);
            return;
        }
        toggle = new NativeButton();
        toggle.addClassName("text-row");
        toggle.add(tick, new Html("<span class=\"task-words\">Task " + number + ": " + words + "</span>"));
        toggle.add(spoken, time);
        toggle.addClickListener(_ -> {
            expanded = !expanded;
            onToggle.run();
        });
        head.add(toggle);
    }

    private Shown followState(Sheet sheet, TaskProgress state, Telling telling) {
        List<Verdict> verdicts = verdicts(sheet);
        List<String> passable =
                task.checks().stream().filter(sheet.passable()::contains).toList();
        Shown now = new Shown(verdicts, CheckState.of(state), telling, passable);
        if (now.equals(shown)) {
            return now;
        }
        shown = now;
        tests = List.of();
        showState(now.state(), now.state().word().toLowerCase(Locale.ROOT));
        getElement().setAttribute("data-state", now.state().key());
        showTime(sheet, verdicts, telling);
        passes.setVisible(!passable.isEmpty());
        passes.removeAll();
        if (!passable.isEmpty()) {
            NativeButton pass = new NativeButton("Award full points", _ -> passable.forEach(bench::pass));
            pass.addClassNames("btn", "small");
            passes.add(
                    new Span("After a Faultline upgrade, this task can no longer be completed from the current state."),
                    pass);
        }
        return now;
    }

    private void showState(CheckState state, String words) {
        tick.removeAll();
        tick.add(state.glyph());
        spoken.setText(" (" + words + ")");
    }

    private void showQuestions(Sheet sheet, Telling telling) {
        if (questions.isEmpty()) {
            for (Check check : checks) {
                check.question().ifPresent(question -> {
                    var card = new QuestionCard(check, question, lab.scoring().rules(), bench, startsAt);
                    body.addComponentAtIndex(questions.size(), card);
                    questions.add(card);
                });
            }
        }
        questions.forEach(card -> card.show(sheet, telling));
    }

    /// The current action offers its details. They are open for an expanded task, and for an action that has failed.
    private void showDetails(Shown now, boolean current) {
        boolean failed = now.telling().seen()
                && now.verdicts().stream()
                        .anyMatch(verdict -> verdict.state() == Verdict.State.FAILED
                                && lab.check(verdict.checkId())
                                        .flatMap(Check::question)
                                        .isEmpty());
        boolean open = expanded || failed;
        boolean offered = open || (current && !onlyAsks() && now.telling().ticks());
        if (offered && details == null) {
            details = new TaskDetails(lab, title());
            body.addComponentAtIndex(body.indexOf(passes), details);
        }
        if (details == null) {
            return;
        }
        details.setVisible(offered);
        details.setClassName("fixed", open);
        if (open) {
            details.setOpen(true);
        }
        if (offered && !now.equals(detailed)) {
            detailed = now;
            if (tests.isEmpty()) {
                details.show(now.verdicts(), now.telling());
            } else {
                details.showTests(AcceptanceList.describe(tests));
            }
        }
    }

    /// A remark is always shown, a time of day only while the task is expanded.
    private void showTime(Sheet sheet, List<Verdict> verdicts, Telling telling) {
        // The questions of a carried task say that they are from an earlier try.
        boolean told = telling.ticks() && !verdicts.stream().allMatch(sheet::isCarried);
        String remark = verdicts.stream().anyMatch(Verdict::wasUndone)
                ? "undone"
                : switch (CheckState.of(verdicts)) {
                    case NOT_GRADABLE -> "internal error";
                    case NOT_MODELLED -> "not simulated";
                    case PASSED, PARTLY, OPEN, DONE, FAILED, WAITING -> "";
                };
        Optional<String> decided = CheckState.decided(verdicts)
                .filter(_ -> remark.isEmpty() && bench.hasClock())
                .map(at -> Moments.timeOfDay(at, startsAt));
        time.setText(told ? decided.orElse(remark) : "");
        time.setClassName("decided", decided.isPresent());
    }
}
